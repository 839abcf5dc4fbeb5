/*
 * A link emulator for kernels without netem. Run it in a network namespace of its own.
 *
 * "link N" creates N links, each a pair of tun devices a<i> and b<i>. Each direction has a rate, a drop-tail queue, a delay,
 * random loss and reordering. It answers each line of its input with one line, and ends when the input does:
 *
 *   set LINK MBIT RTT_MS QUEUE_MS LOSS REORDER LATE_MS
 *   get LINK    prints and resets, from a to b: packets, queue drops, mean queueing delay in ms
 */
#define _DEFAULT_SOURCE
#include <fcntl.h>
#include <linux/if.h>
#include <linux/if_tun.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <time.h>
#include <unistd.h>

enum { LINKS_MAX = 8, PACKET_BYTES_MAX = 2048 };

typedef struct Packet {
    struct Packet *next;
    double due_ms;
    size_t length;
    char bytes[];
} Packet;

typedef struct {
    Packet *first, *last;
} Queue;

typedef struct {
    double mbit, rtt_ms, queue_ms, loss, reorder, late_ms;
} Link;

typedef struct {
    int device;
    double busy_until_ms, waited_ms;
    long packets, drops;
    Queue in_order, late;
} Direction;

static Link links[LINKS_MAX];
static Direction directions[2 * LINKS_MAX];

static void fail(const char *what) {
    perror(what);
    exit(1);
}

static double now_ms(void) {
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return now.tv_sec * 1e3 + now.tv_nsec / 1e6;
}

static void enqueue(const Link *link, Direction *direction, const char *bytes, size_t length, double now) {
    if (link->mbit <= 0 || drand48() < link->loss) return;
    direction->packets++;
    if (direction->busy_until_ms < now) direction->busy_until_ms = now;
    if (direction->busy_until_ms - now > link->queue_ms) {
        direction->drops++;
        return;
    }
    direction->waited_ms += direction->busy_until_ms - now;
    direction->busy_until_ms += length * 8 / (link->mbit * 1e3);

    int is_late = drand48() < link->reorder;
    Packet *packet = malloc(sizeof *packet + length);
    if (!packet) fail("malloc");
    *packet = (Packet){.due_ms = direction->busy_until_ms + link->rtt_ms / 2 + is_late * link->late_ms, .length = length};
    memcpy(packet->bytes, bytes, length);
    Queue *queue = is_late ? &direction->late : &direction->in_order;
    *(queue->first ? &queue->last->next : &queue->first) = packet;
    queue->last = packet;
}

/* Returns whether packets are left. */
static int deliver(Queue *queue, int device, double now) {
    for (Packet *packet; (packet = queue->first) && packet->due_ms <= now; free(packet)) {
        queue->first = packet->next;
        if (write(device, packet->bytes, packet->length) < 0) continue; /* the device is down */
    }
    return queue->first != NULL;
}

static void command(unsigned count) {
    char line[200];
    unsigned i;
    Link l;
    if (!fgets(line, sizeof line, stdin)) exit(0);
    if (sscanf(line, "set %u %lf %lf %lf %lf %lf %lf", &i, &l.mbit, &l.rtt_ms, &l.queue_ms, &l.loss, &l.reorder, &l.late_ms) == 7
        && i < count) {
        links[i] = l;
        puts("ok");
    } else if (sscanf(line, "get %u", &i) == 1 && i < count) {
        Direction *up = &directions[2 * i];
        printf("%ld %ld %.1f\n", up->packets, up->drops, up->waited_ms / (up->packets - up->drops + 1e-9));
        up->waited_ms = up->packets = up->drops = 0;
    } else {
        fprintf(stderr, "link: not a command: %s", line);
        exit(2);
    }
    fflush(stdout);
}

int main(int argc, char **argv) {
    int count = argc == 2 ? atoi(argv[1]) : 0;
    if (count < 1 || count > LINKS_MAX) {
        fprintf(stderr, "usage: link N, with N from 1 to %d\n", LINKS_MAX);
        return 2;
    }
    setbuf(stdin, NULL); /* poll cannot see buffered lines */
    struct pollfd polled[1 + 2 * LINKS_MAX] = {{.fd = STDIN_FILENO, .events = POLLIN}};
    for (int d = 0; d < 2 * count; d++) {
        struct ifreq request = {.ifr_flags = IFF_TUN | IFF_NO_PI};
        snprintf(request.ifr_name, IFNAMSIZ, "%c%d", "ab"[d % 2], d / 2);
        directions[d].device = open("/dev/net/tun", O_RDWR | O_NONBLOCK);
        if (directions[d].device < 0 || ioctl(directions[d].device, TUNSETIFF, &request)) fail("/dev/net/tun");
        polled[1 + d] = (struct pollfd){.fd = directions[d].device, .events = POLLIN};
    }
    for (int pending = 0;; usleep(1000)) {
        poll(polled, 1 + 2 * count, pending ? 0 : -1);
        if (polled[0].revents) command(count);
        double now = now_ms();
        pending = 0;
        for (int d = 0; d < 2 * count; d++) {
            char bytes[PACKET_BYTES_MAX];
            for (ssize_t length; polled[1 + d].revents && (length = read(directions[d].device, bytes, sizeof bytes)) > 0;) {
                enqueue(&links[d / 2], &directions[d], bytes, length, now);
            }
            pending |= deliver(&directions[d].in_order, directions[d ^ 1].device, now);
            pending |= deliver(&directions[d].late, directions[d ^ 1].device, now);
        }
    }
}
