// SPDX-License-Identifier: GPL-3.0-or-later
//
// How much memory a run of a campaign may take.
#ifndef RECOUP_CAMPAIGNS_MEMORY_H
#define RECOUP_CAMPAIGNS_MEMORY_H

#include "util/memory_limit.h"

static inline uint64_t campaign_memory_share(uint32_t workers)
{
    return results_memory_share(workers);
}

#endif
