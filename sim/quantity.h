// SPDX-License-Identifier: GPL-3.0-or-later
//
// What a number measures. The model states it for each metric, and util/ formats by it.
#ifndef RECOUP_SIM_QUANTITY_H
#define RECOUP_SIM_QUANTITY_H

enum model_quantity {
    MODEL_QUANTITY_DURATION, // ns
    MODEL_QUANTITY_SIZE,     // bytes
    MODEL_QUANTITY_COUNT,
    MODEL_QUANTITY_PRICE,    // nano-USD
    MODEL_QUANTITY_PLAIN,    // a number without a unit
    MODEL_QUANTITY_SLOT_TIME // ns, shown in slot-hours
};

#endif
