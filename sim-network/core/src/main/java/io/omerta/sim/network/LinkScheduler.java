package io.omerta.sim.network;

import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.network.Hop.State;
import io.omerta.sim.network.fault.Conditions;
import io.omerta.sim.network.fault.NodeControl.PathTest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Moves messages through the queues of their uplink, the edges of their path and their downlink.
 *
 * <p>A message takes one turn on each link, at that link's full rate. Transmission is cut-through, so the turns overlap: a message
 * joins a queue when its first bit gets there or, behind a slower link, just in time to end with its last bit. Each link tells the
 * next when the bytes will come. If a fault or an unforeseen wait changes that, the later links plan the remaining bytes again.
 *
 * <p>A message whose downlink looks free reserves its turn there, which saves an event. Reservations are {@linkplain #settle settled}
 * before anything else happens to that link.
 *
 * <p>Whoever hears of a drop may send again, so drops are reported last, when all queues are consistent.
 */
final class LinkScheduler {
    /** A turn that is too early by no more than this rounding error keeps its place. */
    private static final long SLACK_NANOS = 100;

    private final EventKernel kernel;
    private final Conditions conditions;
    private final Links links;
    private final LinkQueues queues;
    private final long bufferNanos;

    private final LiveTransits live;
    private final Deque<LinkQueue> stale = new ArrayDeque<>();
    private long longestWaitNanos;

    // Declared at first use, because a declaration is part of the trace.
    private int departureType = -1;
    private int edgeType = -1;

    LinkScheduler(EventKernel kernel, Conditions conditions, Links links, long bufferNanos) {
        this.kernel = kernel;
        this.conditions = conditions;
        this.links = links;
        this.queues = new LinkQueues(links);
        this.bufferNanos = bufferNanos;
        this.live = new LiveTransits(links.nodes());
    }

    /**
     * Queues a message at its uplink.
     *
     * @param loss why it is lost once it has used the uplink; null if it is not
     */
    void send(Transit transit, long readyNanos, @Nullable DropReason loss) {
        LinkQueue link = queues.uplink(transit.from);
        if (link.isFull(readyNanos, bufferNanos)) {
            transit.onDropped(DropReason.QUEUE_FULL);
            return;
        }
        Hop hop = new Hop(transit, link, 0, 0);
        hop.head = readyNanos;
        transit.uplink = hop;
        admit(hop, readyNanos);
        if (loss != null) {
            transit.onDropped(loss);
            return;
        }
        live.add(transit);
        // Without faults and edges, nothing that happens while it waits can matter, which saves an event.
        if (hop.start == kernel.now() || (!conditions.expectsFaults() && links.routes() == null)) {
            transit.depart();
        } else {
            hop.state = State.WAITING;
            scheduleDeparture(hop);
        }
    }

    private void admit(Hop hop, long atNanos) {
        hop.link.release(kernel.now());
        hop.link.book(hop, atNanos);
        hop.state = State.BOOKED;
        hop.admitted = true;
        longestWaitNanos = Math.max(longestWaitNanos, hop.link.bufferNanos(hop.start - atNanos));
    }

    private void scheduleDeparture(Hop hop) {
        if (departureType < 0) {
            departureType = kernel.eventType("leaves uplink", (to, source, a, b, c, body) -> {
                Hop leaving = (Hop) Objects.requireNonNull(body);
                leaving.event = 0;
                leaving.state = State.BOOKED;
                leaving.transit.depart();
            });
        }
        cancel(hop);
        hop.event = schedule(hop.start, departureType, hop);
    }

    private long scheduleEdge(long atNanos, Hop hop) {
        if (edgeType < 0) {
            edgeType = kernel.eventType(
                    "at edge", (to, source, a, b, c, body) -> enter((Hop) Objects.requireNonNull(body)));
        }
        return schedule(atNanos, edgeType, hop);
    }

    private long schedule(long atNanos, int type, Hop hop) {
        Transit transit = hop.transit;
        return kernel.schedule(atNanos, transit.from + 1, type, transit.to, transit.sizeBytes, hop.index, 0, hop);
    }

    private void cancel(Hop hop) {
        if (hop.event != 0) {
            kernel.cancel(hop.event);
            hop.event = 0;
        }
    }

    /** Sends a departing message on, with this propagation delay for its whole path. */
    void launch(Transit transit, long delayNanos) {
        Hop uplink = Objects.requireNonNull(transit.uplink);
        transit.onward = queues.path(transit, delayNanos);
        feed(transit.onward, uplink.start, uplink.end, kernel.now());
    }

    /** A duplicate arises beyond the uplink, so it leaves with its original. */
    void launchDuplicate(Transit original, Transit duplicate, long delayNanos) {
        original.duplicate = duplicate;
        duplicate.uplink = original.uplink;
        live.add(duplicate);
        launch(duplicate, delayNanos);
    }

    /**
     * Tells a hop that its remaining bytes leave the link before it between {@code head} and {@code tail}.
     *
     * @param since until then they have left as it was told before
     */
    private void feed(@Nullable Hop hop, long head, long tail, long since) {
        if (hop == null || hop.state == State.OVER) {
            return;
        }
        boolean shortened = false;
        if (hop.state != State.UNPLANNED) {
            settle(hop.link);
            shortened = hop.countTrickled(kernel.now());
            hop.bytesToCome = hop.bytesToComeAfter(since + hop.delay);
        }
        hop.head = Math.max(head, since) + hop.delay;
        hop.tail = tail + hop.delay;
        if (hop.state == State.UNPLANNED) {
            hop.markCounted(kernel.now());
            hop.transit.keepOrder(hop);
        }
        if (hop.bytesToCome >= hop.bytesLeft) {
            hop.firstByte = hop.head;
        }
        if (hop.state != State.BOOKED) {
            expect(hop, since + hop.delay);
        } else if (shortened || hop.end < hop.earliestEnd()) {
            markStale(hop.link, hop.ticket);
        }
    }

    /** Schedules the time at which a hop joins its queue. */
    private void expect(Hop hop, long since) {
        long duration = hop.duration();
        long entry = Math.max(kernel.now(), hop.earliestEnd() - duration);
        if (hop.state == State.UNPLANNED && links.routes() == null && hop.link.reserve(hop, entry, entry + duration)) {
            hop.event = hop.transit.scheduleArrival(hop.end);
            return;
        }
        cancel(hop);
        hop.state = State.EXPECTED;
        Hop next = hop.next;
        if (next == null) {
            hop.event = hop.transit.scheduleDownlink(entry, hop);
            return;
        }
        hop.event = scheduleEdge(entry, hop);
        // Bytes that trickle through before its turn may be needed by a slower link further on.
        long firstOut = Math.max(hop.head, hop.link.freeNanos());
        if (firstOut < entry || next.state != State.UNPLANNED) {
            hop.end = Math.max(entry, hop.link.freeNanos()) + duration;
            feed(next, firstOut, hop.end, since);
        }
    }

    /** A reserved turn that has begun joins the queue as of its start; a later one will join it when it gets there. */
    private void settle(LinkQueue link) {
        for (Hop hop = link.reserved(); hop != null; hop = link.reserved()) {
            link.unreserve(hop);
            if (hop.start <= kernel.now()) {
                admit(hop, hop.start);
            } else {
                cancel(hop);
                hop.state = State.EXPECTED;
                hop.event = hop.transit.scheduleDownlink(hop.start, hop);
            }
        }
    }

    /** A hop joins the queue of an edge or a downlink. */
    void enter(Hop hop) {
        hop.event = 0;
        settle(hop.link);
        if (!hop.admitted && hop.link.isFull(kernel.now(), bufferNanos)) {
            abandon(hop);
            boolean wasLive = live.remove(hop.transit);
            rebookStale();
            if (wasLive) {
                hop.transit.onDropped(DropReason.QUEUE_FULL);
            }
            return;
        }
        long forecast = hop.end;
        admit(hop, kernel.now());
        if (hop.next == null || hop.next.state == State.UNPLANNED || hop.end != forecast) {
            passOn(hop);
            rebookStale();
        }
    }

    /** Schedules what follows from the times of a turn. */
    private void passOn(Hop hop) {
        Transit transit = hop.transit;
        if (hop.state == State.WAITING) {
            scheduleDeparture(hop);
        } else if (hop.index == 0) {
            for (Transit each = transit; each != null; each = each.duplicate) {
                feed(each.onward, hop.start, hop.end, kernel.now());
            }
        } else if (hop.next != null) {
            feed(hop.next, hop.start, hop.end, kernel.now());
        } else {
            cancel(hop);
            hop.event = transit.scheduleArrival(hop.end);
        }
    }

    /** A message has arrived in full. */
    void complete(Transit transit) {
        live.remove(transit);
        queues.uplink(transit.from).release(kernel.now());
        for (Hop hop = transit.onward; hop != null; hop = hop.next) {
            if (hop.state == State.RESERVED) {
                hop.link.unreserve(hop);
                hop.link.charge(hop.end - hop.start);
                hop.state = State.OVER;
            }
            hop.link.release(kernel.now());
        }
    }

    private void markStale(LinkQueue link, long ticket) {
        if (link.markStale(ticket)) {
            stale.add(link);
        }
    }

    private void rebookStale() {
        for (LinkQueue link = stale.poll(); link != null; link = stale.poll()) {
            settle(link);
            for (Hop hop : link.removeStale(kernel.now())) {
                if (hop.isQueued()) {
                    rebook(hop);
                }
            }
        }
    }

    private void rebook(Hop hop) {
        long now = kernel.now();
        hop.countServed(now);
        if (hop.index > 0 && Math.max(now, hop.link.freeNanos()) + hop.duration() + SLACK_NANOS < hop.earliestEnd()) {
            expect(hop, now); // it would hold the link while it waits for its bytes
            return;
        }
        long start = hop.start;
        long end = hop.end;
        hop.link.book(hop, hop.index == 0 ? Math.max(now, hop.head) : now);
        if (hop.start != start || hop.end != end) {
            passOn(hop);
        }
    }

    void setRates(int node, double factor) {
        long now = kernel.now();
        settle(queues.downlink(node));
        List<Hop> inbound = new ArrayList<>();
        for (Transit transit : live.boundFor(node)) {
            Hop hop = transit.downlink();
            if (hop != null && (hop.state == State.EXPECTED || hop.state == State.BOOKED)) {
                hop.countTrickled(now);
                hop.bytesToCome = hop.bytesToComeAfter(now);
                hop.head = Math.max(hop.head, now);
                inbound.add(hop);
            }
        }
        queues.setRates(node, factor, now);
        for (Hop hop : inbound) {
            hop.markCounted(now);
            if (hop.state == State.EXPECTED) {
                expect(hop, now);
            }
        }
        markStale(queues.uplink(node), LinkQueue.ALL);
        markStale(queues.downlink(node), LinkQueue.ALL);
        rebookStale();
    }

    /** Drops what has not left a node in full. */
    void emptyUplink(int node) {
        List<Transit> lost = new ArrayList<>();
        queues.uplink(node).removeFrom(LinkQueue.ALL, kernel.now()).forEach(hop -> addWithDuplicate(hop.transit, lost));
        drop(lost, DropReason.SENDER_DOWN);
    }

    /** Drops the messages whose first bytes a restarted node has missed or forgotten. */
    void dropPartlyReceived(int node) {
        List<Transit> lost = live.boundFor(node);
        lost.removeIf(transit -> {
            Hop downlink = transit.downlink();
            return downlink == null || !downlink.hasBegun(kernel.now());
        });
        drop(lost, DropReason.RECEIVER_DOWN);
    }

    /** Drops what is leaving its sender on a path that was cut. What still waits is judged when it departs. */
    void cut(PathTest cut) {
        List<Transit> lost = new ArrayList<>();
        for (int node = 0; node < links.nodes(); node++) {
            for (Hop hop = queues.uplink(node).current(kernel.now());
                    hop != null && hop.state != State.WAITING;
                    hop = hop.behind) {
                if (cut.covers(node, hop.transit.to)) {
                    addWithDuplicate(hop.transit, lost);
                }
            }
        }
        drop(lost, DropReason.PARTITION);
    }

    private static void addWithDuplicate(Transit transit, List<Transit> list) {
        for (Transit each = transit; each != null; each = each.duplicate) {
            list.add(each);
        }
    }

    /** Drops messages. They keep their turns on the uplink, since their senders do not know. */
    void drop(List<Transit> transits, DropReason reason) {
        for (Transit transit : transits) {
            Hop uplink = Objects.requireNonNull(transit.uplink);
            if (uplink.state == State.WAITING) {
                cancel(uplink);
                uplink.state = State.BOOKED;
            }
            abandon(transit.onward);
            transit.doomed = true;
        }
        rebookStale();
        for (Transit transit : transits) {
            if (live.remove(transit)) {
                transit.onDropped(reason);
            }
        }
    }

    /** Gives up a hop and those after it. */
    private void abandon(@Nullable Hop first) {
        for (Hop hop = first; hop != null; hop = hop.next) {
            if (hop.state == State.BOOKED && hop.end > kernel.now()) {
                markStale(hop.link, hop.ticket);
            } else if (hop.state == State.RESERVED) {
                hop.link.unreserve(hop);
            }
            cancel(hop);
            hop.state = State.OVER;
        }
    }

    List<Transit> live(Predicate<Transit> test) {
        return live.matching(test);
    }

    long uplinkFreeNanos(int node) {
        return queues.uplink(node).freeNanos();
    }

    long longestWaitNanos() {
        return longestWaitNanos;
    }
}
