// SPDX-License-Identifier: GPL-3.0-or-later
//
// Random damages of logs that several hardened masters have written: flipped bits and cuts. No
// finish is ever lost in silence, neither by a new master nor by the tool that verifies, and what
// is called intact gives back everything.
//
//     format_damages STORES N [SEED]     N damages, over all folders STORES/hardened* of more than
//                                        one master and with checksums
//
// Left out is what no reader can tell from a shorter log: a newest file that is cut at the end of
// one of its records, and a master's first file that is cut to nothing.
#define _XOPEN_SOURCE 700
#include "tools/store/recover.h"
#include "tools/store/verify.h"

#include <dirent.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { FILES_MAX = 16, ENDS_MAX = 512, STAGES = 3, SUBTASKS = 8 };

struct file {
    char name[32];
    uint8_t *bytes;
    size_t size;
};

struct store {
    char name[256];
    struct file files[FILES_MAX];
    uint32_t n_files;
    uint32_t newest;         // with any byte
    uint64_t ends[ENDS_MAX]; // of its records
    uint32_t n_ends;
};

struct outcome {
    uint64_t finished[STAGES][SUBTASKS]; // attempts; 0: not finished
    bool intact;                         // says the tool
    bool told;                           // says the master
};

static void require(bool condition, const char *what)
{
    if (!condition) {
        (void)fprintf(stderr, "format_damages: %s\n", what);
        exit(1);
    }
}

static uint64_t draw(uint64_t *seed) // SplitMix64
{
    uint64_t z = *seed += UINT64_C(0x9e3779b97f4a7c15);

    z = (z ^ z >> 30) * UINT64_C(0xbf58476d1ce4e5b9);
    z = (z ^ z >> 27) * UINT64_C(0x94d049bb133111eb);
    return z ^ z >> 31;
}

static void write_file(const char *folder, const struct file *file)
{
    char path[1024];
    FILE *stream;

    (void)snprintf(path, sizeof path, "%s/%s", folder, file->name);
    stream = fopen(path, "wb");
    require(stream != NULL, path);
    require(fwrite(file->bytes, 1, file->size, stream) == file->size, path);
    require(fclose(stream) == 0, path);
}

static void read_file(const char *folder, struct file *file)
{
    char path[1024];
    struct stat state;
    FILE *stream;

    (void)snprintf(path, sizeof path, "%s/%s", folder, file->name);
    require(stat(path, &state) == 0, path);
    file->size = (size_t)state.st_size;
    file->bytes = malloc(file->size + 1);
    stream = fopen(path, "rb");
    require(stream != NULL && file->bytes != NULL, path);
    require(fread(file->bytes, 1, file->size, stream) == file->size, path);
    require(fclose(stream) == 0, path);
}

// --- a store, whole -----------------------------------------------------------------------------

static void find_ends(struct store *store, const struct store_files *files)
{
    struct store_scan scan;
    enum store_step step = STORE_FILE;

    store_scan_init(&scan, files, NULL);
    while (step < STORE_DONE) {
        step = store_scan_next(&scan);
        if (step == STORE_RECORD &&
            strcmp(scan.file->name, store->files[store->newest].name) == 0) {
            require(store->n_ends < ENDS_MAX, "too many records");
            store->ends[store->n_ends++] = scan.frame.end;
        }
    }
    store_scan_release(&scan);
}

static void load(struct store *store, const char *folder)
{
    struct store_files files;
    struct util_text message;

    util_text_init(&message);
    require(store_files_open(&files, folder, STORE_AUTO, &message) == 0, folder);
    require(files.n_files <= FILES_MAX, "too many files");
    for (uint32_t i = 0; i < files.n_files; i++) {
        struct file *file = &store->files[store->n_files++];

        memcpy(file->name, files.files[i].name, sizeof file->name);
        read_file(folder, file);
        store->newest = file->size > 0 ? i : store->newest;
    }
    find_ends(store, &files);
    store_files_release(&files);
    util_text_release(&message);
}

static void release(struct store *store)
{
    for (uint32_t i = 0; i < store->n_files; i++) {
        free(store->files[i].bytes);
    }
    store->n_files = 0;
}

static uint32_t masters(const struct store *store)
{
    uint32_t n = 0;

    for (uint32_t i = 0; i < store->n_files; i++) {
        n += i == 0 || strncmp(store->files[i].name, store->files[i - 1].name, 23) != 0 ? 1 : 0;
    }
    return n;
}

// --- what a new master and the tool say ---------------------------------------------------------

static void recover(const struct store_files *files, struct outcome *outcome)
{
    struct store_recovery recovery = {
        .files = files, .profile = RECOUP_PROFILE_HARDENED, .workers_report = true};
    struct util_text message;

    util_text_init(&message);
    require(store_recover(&recovery, &message) == STORE_INTACT, "no recovery");
    outcome->told = recovery.records_lost || recovery.error != 0;
    for (uint32_t s = 0; recovery.recovered && s < STAGES; s++) {
        struct recoup_stage stage;

        if (s < recovery.graph.graph.n_stages) {
            recoup_stage(recovery.job, s, &stage);
        } else {
            stage.parallelism = 0;
        }
        for (uint32_t i = 0; i < stage.parallelism && i < SUBTASKS; i++) {
            struct recoup_subtask subtask;

            recoup_subtask(recovery.job, s, i, &subtask);
            outcome->finished[s][i] = subtask.finished ? subtask.attempt : 0;
        }
    }
    store_recovery_release(&recovery);
    util_text_release(&message);
}

static void judge(const char *folder, struct outcome *outcome)
{
    struct store_files files;
    struct store_verification verification;
    struct util_text message;

    memset(outcome, 0, sizeof *outcome);
    util_text_init(&message);
    require(store_files_open(&files, folder, STORE_AUTO, &message) == 0, folder);
    outcome->intact = store_verify(&verification, &files, NULL, &message) == STORE_INTACT;
    store_verification_release(&verification);
    recover(&files, outcome);
    store_files_release(&files);
    util_text_release(&message);
}

// --- damages ------------------------------------------------------------------------------------

static bool unnoticeable(const struct store *store, uint32_t file, size_t size)
{
    for (uint32_t i = 0; file == store->newest && i < store->n_ends; i++) {
        if (store->ends[i] == size) {
            return true;
        }
    }
    return file == store->newest && size == 0;
}

// Changes files[file]; says how in `what`.
static void damage(const struct store *store, uint32_t file, uint64_t *seed, char what[128])
{
    struct file *at = &((struct store *)(uintptr_t)store)->files[file];
    uint64_t bits = 1 + draw(seed) % 3;
    size_t size = at->size;

    if (draw(seed) % 3 == 0) {
        while (unnoticeable(store, file, size) || size == at->size) {
            size = (size_t)(draw(seed) % at->size);
        }
        (void)snprintf(what, 128, "%s cut to %zu", at->name, size);
        at->size = size;
        return;
    }
    (void)snprintf(what, 128, "%s flipped", at->name);
    for (uint64_t i = 0; i < bits; i++) {
        uint64_t bit = draw(seed) % (at->size * 8);
        size_t length = strlen(what);

        at->bytes[bit / 8] ^= (uint8_t)(1u << bit % 8);
        (void)snprintf(what + length, 128 - length, " %" PRIu64 ".%" PRIu64, bit / 8, bit % 8);
    }
}

// True if the damaged log holds everything, or it is said that it does not.
static bool honest(const struct outcome *whole, const struct outcome *damaged, const char *name,
                   const char *what)
{
    uint32_t lost = 0;

    for (uint32_t s = 0; s < STAGES; s++) {
        for (uint32_t i = 0; i < SUBTASKS; i++) {
            lost += whole->finished[s][i] != 0 && damaged->finished[s][i] != whole->finished[s][i]
                        ? 1
                        : 0;
        }
    }
    if (lost > 0 && (damaged->intact || !damaged->told)) {
        (void)fprintf(stderr, "%s, %s: %u finishes are gone, and %s\n", name, what, lost,
                      damaged->intact ? "the log is called intact" : "the engine is not told");
        return false;
    }
    return true;
}

static uint32_t try_store(struct store *store, const char *folder, uint32_t n, uint64_t *seed,
                          uint32_t *costly)
{
    struct outcome whole;
    uint32_t wrong = 0;

    if (store->n_files == 0) {
        return n; // no damage can be judged right
    }
    for (uint32_t i = 0; i < store->n_files; i++) {
        write_file(folder, &store->files[i]);
    }
    judge(folder, &whole);
    for (uint32_t i = 0; i < n; i++) {
        uint32_t file = (uint32_t)(draw(seed) % store->n_files);
        struct file before = store->files[file];
        struct outcome damaged;
        char what[128];

        if (before.size == 0) {
            continue;
        }
        store->files[file].bytes = malloc(before.size);
        require(store->files[file].bytes != NULL, "out of memory");
        memcpy(store->files[file].bytes, before.bytes, before.size);
        damage(store, file, seed, what);
        write_file(folder, &store->files[file]);
        judge(folder, &damaged);
        wrong += honest(&whole, &damaged, store->name, what) ? 0 : 1;
        *costly += memcmp(whole.finished, damaged.finished, sizeof whole.finished) != 0 ? 1 : 0;
        free(store->files[file].bytes);
        store->files[file] = before;
        write_file(folder, &before);
    }
    return wrong;
}

int main(int argc, char **argv)
{
    static struct store stores[FILES_MAX];
    uint64_t seed = argc > 3 ? strtoull(argv[3], NULL, 0) : 1;
    uint32_t n = argc > 2 ? (uint32_t)strtoul(argv[2], NULL, 10) : 0;
    uint32_t n_stores = 0, wrong = 0, costly = 0;
    struct dirent *entry;
    char folder[512];
    DIR *stream = argc > 2 ? opendir(argv[1]) : NULL;

    require(stream != NULL && n > 0, "usage: format_damages STORES N [SEED]");
    while ((entry = readdir(stream)) != NULL) {
        struct store *store = &stores[n_stores];

        if (strncmp(entry->d_name, "hardened", 8) != 0 ||
            strcmp(entry->d_name, "hardened-unchecked") == 0) {
            continue;
        }
        (void)snprintf(folder, sizeof folder, "%s/%s", argv[1], entry->d_name);
        (void)snprintf(store->name, sizeof store->name, "%s", entry->d_name);
        memset(store->files, 0, sizeof store->files);
        store->n_files = store->n_ends = store->newest = 0;
        load(store, folder);
        if (masters(store) >= 2) {
            n_stores++;
        } else {
            release(store);
        }
    }
    (void)closedir(stream);
    require(n_stores >= 5, "there are fewer stores of several masters than expected");
    for (uint32_t i = 0; i < n_stores; i++) {
        (void)snprintf(folder, sizeof folder, "%s/damaged-%u", argv[1], i);
        require(mkdir(folder, 0777) == 0, folder);
        wrong += try_store(&stores[i], folder, (n + n_stores - 1) / n_stores, &seed, &costly);
        release(&stores[i]);
    }
    (void)printf("%u stores, %u damages, %u of them cost finishes, %u in silence\n", n_stores, n,
                 costly, wrong);
    return wrong == 0 && costly > 0 ? 0 : 1;
}
