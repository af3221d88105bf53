// SPDX-License-Identifier: Apache-2.0
//
// What stored files need to know about the table of policies.
#ifndef RECOUP_RECOVERY_POLICY_H
#define RECOUP_RECOVERY_POLICY_H

#include <stdint.h>

// The number of policies that every recording and every scenario's key contains. It never changes.
// Later policies are omitted at their default, so that adding one keeps stored files valid.
uint32_t recoup__policies_always_stored(void);

#endif
