// SPDX-License-Identifier: GPL-3.0-or-later
//
// The version of the model, which is not that of the program: the commit that changes what a run
// gives (any layer of its fingerprint, any metric) raises it by one. Results are known by it: a
// sweep goes on, and a baseline holds, as long as it is the same, whatever the program's version.
#ifndef RECOUP_MODELS_VERSION_H
#define RECOUP_MODELS_VERSION_H

#define MODEL_VERSION 20

#endif
