// SPDX-License-Identifier: GPL-3.0-or-later
//
// What a number measures. The model states it for each metric, and util/ formats by it.
#ifndef RECOUP_SIM_QUANTITY_H
#define RECOUP_SIM_QUANTITY_H

enum results_quantity {
    RESULTS_QUANTITY_DURATION, // ns
    RESULTS_QUANTITY_SIZE,     // bytes
    RESULTS_QUANTITY_COUNT,
    RESULTS_QUANTITY_PRICE,    // nano-USD
    RESULTS_QUANTITY_PLAIN,    // a number without a unit
    RESULTS_QUANTITY_SLOT_TIME // ns, shown in slot-hours
};

#endif
