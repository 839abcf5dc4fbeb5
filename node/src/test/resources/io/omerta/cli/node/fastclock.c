/* An LD_PRELOAD library that gives unchanged JVMs one clock whose rate can change. FastClock.java writes the file $FASTCLOCK. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <unistd.h>

#define SECOND 1000000000L
#define LONGEST_WAIT (SECOND / 2)    /* so that waiting threads notice a new rate */
#define SHORTEST_WAIT (SECOND / 250) /* so that polling threads do not spin */
#define YEAR_2017 1500000000L        /* an earlier deadline is on the monotonic clock */

struct pace {
    int64_t gained_ns, since_monotonic_ns, rate;
};

/* The writer fills the unused pace, then switches to it. */
static volatile struct {
    int64_t current;
    struct pace paces[2];
} *shared;

static int (*real_clock_gettime)(clockid_t, struct timespec *);

__attribute__((constructor)) static void init(void) {
    if (shared) return;
    real_clock_gettime = dlsym(RTLD_NEXT, "clock_gettime");
    int file = syscall(SYS_openat, AT_FDCWD, getenv("FASTCLOCK"), O_RDONLY);
    shared = mmap(NULL, sizeof *shared, PROT_READ, MAP_SHARED, file, 0);
    if (shared == MAP_FAILED) {
        perror("FASTCLOCK");
        abort();
    }
    close(file);
}

static struct pace pace(void) {
    init();
    return shared->paces[shared->current];
}

static int64_t real_ns(clockid_t clock) {
    struct timespec now;
    real_clock_gettime(clock, &now);
    return now.tv_sec * SECOND + now.tv_nsec;
}

static int64_t fast_ns(clockid_t clock) {
    struct pace now = pace();
    return real_ns(clock) + now.gained_ns + (real_ns(CLOCK_MONOTONIC) - now.since_monotonic_ns) * (now.rate - 1);
}

static struct timespec timespec_of(int64_t ns) {
    return (struct timespec){ns / SECOND, ns % SECOND};
}

int clock_gettime(clockid_t clock, struct timespec *time) {
    init();
    if (clock != CLOCK_REALTIME && clock != CLOCK_MONOTONIC) return real_clock_gettime(clock, time);
    *time = timespec_of(fast_ns(clock));
    return 0;
}

int gettimeofday(struct timeval *time, void *zone) {
    (void)zone;
    int64_t ns = fast_ns(CLOCK_REALTIME);
    *time = (struct timeval){ns / SECOND, ns % SECOND / 1000};
    return 0;
}

int pthread_cond_timedwait(pthread_cond_t *condition, pthread_mutex_t *mutex, const struct timespec *deadline) {
    clockid_t clock = deadline->tv_sec > YEAR_2017 ? CLOCK_REALTIME : CLOCK_MONOTONIC;
    int64_t rate = pace().rate;
    int64_t left = (deadline->tv_sec * SECOND + deadline->tv_nsec - fast_ns(clock)) / rate;
    int64_t wait = left > LONGEST_WAIT ? LONGEST_WAIT : left < 0 ? 0 : left;
    if (rate > 1 && wait > 0 && wait < SHORTEST_WAIT) wait = SHORTEST_WAIT;
    struct timespec until = timespec_of(real_ns(CLOCK_MONOTONIC) + wait);
    int result = pthread_cond_clockwait(condition, mutex, CLOCK_MONOTONIC, &until);
    return result == ETIMEDOUT && left > LONGEST_WAIT ? 0 : result;
}

int epoll_wait(int epoll, struct epoll_event *events, int most, int millis) {
    int64_t rate = pace().rate;
    return epoll_pwait(epoll, events, most, millis <= 0 ? millis : (millis + rate - 1) / rate, NULL);
}

/* A node compares its clocks with /proc/uptime to detect a suspend. */
int open64(const char *path, int flags, ...) {
    if (strcmp(path, "/proc/uptime") == 0) {
        int file = memfd_create("uptime", 0);
        long hundredths = fast_ns(CLOCK_BOOTTIME) / (SECOND / 100);
        dprintf(file, "%ld.%02ld 0.00\n", hundredths / 100, hundredths % 100);
        lseek(file, 0, SEEK_SET);
        return file;
    }
    va_list rest;
    va_start(rest, flags);
    int mode = flags & O_CREAT ? va_arg(rest, int) : 0;
    va_end(rest);
    return syscall(SYS_openat, AT_FDCWD, path, flags, mode);
}
