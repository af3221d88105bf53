// SPDX-License-Identifier: GPL-3.0-or-later
//
// Leadership: who notices a master's death, when the claim is gone, when the next one leads.
//
//   kind        claim gone after the death              next leader
//   fixed       law `detect`   at once
//   zookeeper   session timeout (what the server grants) at once
//               since the last ping; pings are sent
//               every third of it
//   kubernetes  lease duration since the last renewal,  the contender's next poll, every
//               every retry period                      retry period
//   none        the job fails
// The phases of pings, renewals and
// polls are uniform draws. A leader that ends in order gives its claim up at that instant. Without
// a standby the next leader exists from death + master.restart on. ZooKeeper and `fixed` tell the
// workers of the loss, one latency later; Kubernetes has no such phase.
#ifndef RECOUP_MODELS_ELECTION_H
#define RECOUP_MODELS_ELECTION_H

#include <stdbool.h>
#include <stdint.h>

struct model_world;

struct model_election {
    uint32_t incarnation;  // that leads or was last to lead, from 1
    bool leading;          // leadership granted and the process alive
    int64_t died_ns;       // of the last death
    int64_t granted_ns;    // of the last grant; the first leader has led for ever
    bool graceful;         // the last leader gave its claim up itself
    int64_t held_until_ns; // its claim cannot be taken before, though it has stepped down
    int64_t back_ns;       // a leader that has stepped down contends again from then on; 0: none
    bool is_stranded;      // no process contends, although the last leader's is alive
    bool is_last_attempt;  // the platform starts no further process
    int64_t down_until_ns; // the service is down: nobody is given leadership, no claim expires
    bool suspended;        // the last leader and the workers lost the service together
    bool node_lost;        // the last leader died with its node
    bool got_sigterm;      // the last leader shuts down because it was told to
    bool is_evicted;       // together with its node's workers
    bool stops_workers;    // the last leader stops the workers as it shuts down
    int64_t *deaths_ns;    // when processes of masters died; grows
    uint32_t deaths, deaths_capacity;
    int64_t backoff_ns; // the platform's pause before it starts the next process
    uint64_t handle;    // of the next LEADERSHIP_LOST or LEADERSHIP_GRANTED
    uint64_t start;     // of the next MASTER_START
    int64_t start_ns;   // its time, unless a storage fault delays it
    uint32_t exits;     // of masters after a storage error, since one last started
};

// The process of a master ended now, and the platform decides whether that counts as a failure.
// Comes before election_leader_gone.
void election_process_ended(struct model_world *w, bool has_crashed);
// Whether the last leader's process runs, but will never lead again.
bool election_is_stranded(const struct model_world *w);
// That process ends now, so the platform starts another one.
void election_stranded_ends(struct model_world *w, bool has_crashed);
// The leader died (killed), or gave its leadership up in an orderly way, now. Schedules
// LEADERSHIP_LOST. HA none, or the platform starts no further master: ends the job as FAILED.
void election_leader_gone(struct model_world *w, bool graceful);

// Events of the same names. Lost: schedules WORKERS_TOLD where the kind of election has such a
// phase, and LEADERSHIP_GRANTED; without a standby and with restart never: the job is SUSPENDED.
// Granted: schedules MASTER_START after master.start.
void election_lost(struct model_world *w);
void election_granted(struct model_world *w);
// Event MASTER_START: the leader starts if it has loaded the job, and exits if that has failed.
void election_job_loaded(struct model_world *w);

// The leader cannot reach the election service for so long. A short break costs nothing; past the
// time for which a leader may go without, it steps down, and its workers with it.
void election_unreachable(struct model_world *w, int64_t lasts_ns);
// Event. A leader that was frozen reaches the service: it releases its claim and contends again.
void election_steps_down(struct model_world *w, uint32_t incarnation, bool was_frozen);
// Whether a leader that is frozen for so long misses Kubernetes' renew deadline, or finds its
// connection to ZooKeeper suspended.
bool election_misses_renewal(struct model_world *w, int64_t lasts_ns);
// Whether nobody notices that a frozen leader's claim has expired: only a contender looks at a
// Kubernetes lease, and without a standby there is none. YARN starts none while the process lives.
bool election_waits_for_leader(const struct model_world *w);
// ZooKeeper restarts: it is down for so long, and the connections of all processes are closed. The
// leader gives its leadership up at once, and takes part in the election again afterwards.
void election_restarts(struct model_world *w, int64_t lasts_ns);
// The leader hangs for longer than its claim holds. Its process takes part again once it wakes up.
void election_hangs(struct model_world *w, int64_t wakes_ns);
// Whether the workers hear from the election that their leader is gone before it takes its leave.
bool election_tells_first(const struct model_world *w);
// How long the present leader's claim would last if it renewed it no more.
int64_t election_claim_left_ns(struct model_world *w);

#endif
