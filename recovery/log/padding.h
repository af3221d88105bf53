// SPDX-License-Identifier: Apache-2.0
//
// Padding behind the bodies of records, for simulated logs alone: see recovery/padding.h. It takes
// no memory. An APPEND of a padded log holds in `data` not the bytes themselves but a struct
// recoup__padded, which says where among its `size` bytes the zeros stand.
#ifndef RECOUP_RECOVERY_LOG_PADDING_H
#define RECOUP_RECOVERY_LOG_PADDING_H

#include "recovery/log/record.h"

#define RECOUP__PADDING_MIN 256u  // a record that lacks fewer bytes is left as it is
// Of a padded payload. It leaves room for the frame in the 2 GiB that Flink's records can have.
#define RECOUP__PADDED_SIZE_MAX 0x7fffff00u

struct recoup__padding {
    void *context;
    // How many bytes the payload (what stands behind type and length) of a FINISHED, RESET,
    // INITIALIZED or SNAPSHOT record is to take. 0, or about as many as it has: it stays
    // as it is. At most RECOUP__PADDED_SIZE_MAX. `record` is borrowed for the call.
    uint32_t (*length)(void *context, const struct recoup__record *record);
};

struct recoup__run {
    uint32_t bytes;  // of recoup__padded.bytes
    uint32_t zeros;  // behind them
};

// Valid as long as the data of any APPEND. The runs add up to its `size`.
struct recoup__padded {
    const uint8_t *bytes;  // of all runs, one behind the other
    const struct recoup__run *runs;
    uint32_t n_runs;
};

#endif
