package io.omerta.sim.network.transport;

import io.omerta.sim.network.transport.MessageStream.Segment;
import io.omerta.sim.network.transport.Wire.Failure;
import java.util.ArrayDeque;

/**
 * One direction of a connection: the sender and its receiver. The sender learns what has arrived only from acknowledgements. Each packet is acknowledged at once, and each acknowledgement covers all packets that have arrived before.
 */
final class Flow {
    private static final int HEADER_BYTES = 40;

    /** A packet counts as lost once a packet sent this many later is acknowledged. */
    private static final int REORDERING_MAX = 3;

    private static final int MESSAGES_MAX = 100_000;

    private enum State {
        /** Shakes hands or sends data. */
        ACTIVE,
        /** The sender has crashed; what it sent may still arrive. */
        DRAINING,
        /** Its messages are dropped and its packets ignored. */
        CLOSED
    }

    /** One transmission of a segment. */
    private static final class Packet {
        final Segment segment;
        final long number;
        long leftNanos;
        boolean inFlight = true;

        Packet(Segment segment, long number) {
            this.segment = segment;
            this.number = number;
        }
    }

    final int from;
    final int to;
    private final ReliableTransport transport;
    private final TransportOptions options;
    private final Wire.Path forward;
    private final Wire.Path backward;
    private final MessageStream stream = new MessageStream();
    private final CongestionWindow window;
    private final RetransmissionTimeout timeout;
    private final ArrayDeque<Packet> outstanding = new ArrayDeque<>(1);
    private final ArrayDeque<Segment> lost = new ArrayDeque<>(1);

    /** Arrivals of which the sender does not know yet. An acknowledgement says how many there have been. */
    private final ArrayDeque<Packet> unreported = new ArrayDeque<>(1);

    private State state = State.ACTIVE;

    /** Whether messages were on their way when the sender crashed. */
    private boolean isAwaited;

    private int handshakesLeft;
    private int inFlight;
    private long lastSent = -1;
    private long lastAcknowledged = -1;
    private long reported;
    private long acknowledgedBytes;
    private long lastSentNanos;
    private long waitingSinceNanos;
    private boolean timerRuns;
    private long timer;
    private long timerFromNanos;

    Flow(ReliableTransport transport, int from, int to, int handshakes) {
        this.transport = transport;
        this.options = transport.options();
        this.from = from;
        this.to = to;
        this.forward = transport.wire().path(from, to);
        this.backward = transport.wire().path(to, from);
        this.window = new CongestionWindow(options.initialWindow());
        this.timeout = new RetransmissionTimeout(options.timeoutMinNanos());
        this.handshakesLeft = handshakes;
    }

    boolean isEstablished() {
        return handshakesLeft == 0;
    }

    boolean isFull() {
        return stream.undeliveredCount() >= MESSAGES_MAX;
    }

    void write(Wire.Message message) {
        stream.write(message);
        if (message.readyNanos() > transport.now()) {
            transport.schedule(message.readyNanos(), this, this::wake);
        } else {
            wake();
        }
    }

    private void wake() {
        if (state != State.ACTIVE) {
            return;
        }
        if (isEstablished()) {
            if (!timerRuns && options.slowStartAfterIdle() && transport.now() - lastSentNanos > timeout.nanos()) {
                window.onIdle();
            }
            sendData();
            if (!timerRuns) {
                awaitAcknowledgement();
            }
        } else if (!timerRuns) {
            waitingSinceNanos = transport.now();
            sendHandshake();
        }
    }

    private void sendHandshake() {
        int round = handshakesLeft;
        long sentNanos = transport.now();
        startTimer(forward.send(HEADER_BYTES, -round, () -> {
            if (isAccepted()) {
                backward.send(HEADER_BYTES, -round, () -> onHandshakeReply(round, sentNanos));
            }
        }));
    }

    private void onHandshakeReply(int round, long sentNanos) {
        if (state == State.ACTIVE && round == handshakesLeft) {
            timeout.onRoundTrip(transport.now() - sentNanos);
            handshakesLeft--;
            stopTimer();
            wake();
        }
    }

    /** A node that is down refuses the connection. */
    private boolean isAccepted() {
        if (!transport.wire().isUp(to)) {
            close(Failure.RECEIVER_DOWN);
        }
        return state != State.CLOSED;
    }

    private void sendData() {
        long now = transport.now();
        while (window.allows(inFlight)) {
            boolean again = !lost.isEmpty();
            Segment segment = again
                    ? lost.remove()
                    : stream.cut(now, options.segmentBytes(), acknowledgedBytes + options.receiveWindowBytes());
            if (segment == null) {
                return;
            }
            if (!segment.acknowledged) {
                Packet packet = new Packet(segment, ++lastSent);
                packet.leftNanos = forward.send(HEADER_BYTES + segment.bytes, packet.number, () -> onData(packet, now));
                outstanding.add(packet);
                window.onSent(packet.number, ++inFlight);
                lastSentNanos = now;
                transport.countSegment(again);
            }
        }
    }

    private void onData(Packet packet, long sentNanos) {
        if (isAccepted()) {
            long bytes = stream.receive(packet.segment, transport::deliver);
            unreported.add(packet);
            long arrivals = reported + unreported.size();
            backward.send(HEADER_BYTES, packet.number, () -> onAcknowledgement(arrivals, bytes, sentNanos));
        }
    }

    private void onAcknowledgement(long arrivals, long bytes, long echoedNanos) {
        if (state != State.ACTIVE || arrivals <= reported) {
            return;
        }
        timeout.onRoundTrip(transport.now() - echoedNanos);
        acknowledgedBytes = bytes;
        for (; reported < arrivals; reported++) {
            Packet packet = unreported.remove();
            packet.segment.acknowledged = true;
            lastAcknowledged = Math.max(lastAcknowledged, packet.number);
            if (leaveFlight(packet)) {
                window.onAcknowledged(packet.number);
            }
        }
        while (!outstanding.isEmpty()
                && (!outstanding.element().inFlight
                        || outstanding.element().number <= lastAcknowledged - REORDERING_MAX)) {
            Packet packet = outstanding.remove();
            if (leaveFlight(packet)) {
                lost.add(packet.segment);
                window.onLost(packet.number, lastSent);
            }
        }
        sendData();
        awaitAcknowledgement();
    }

    /** Whether the packet counted as in flight until now. */
    private boolean leaveFlight(Packet packet) {
        if (!packet.inFlight) {
            return false;
        }
        packet.inFlight = false;
        inFlight--;
        return true;
    }

    /** Time in the sender's own queue does not count as waiting. */
    private void awaitAcknowledgement() {
        stopTimer();
        if (!outstanding.isEmpty()) {
            waitingSinceNanos = Math.max(transport.now(), outstanding.element().leftNanos);
            startTimer(waitingSinceNanos);
        }
    }

    private void onTimeout() {
        timerRuns = false;
        transport.countTimeout();
        if (transport.now() - waitingSinceNanos >= options.giveUpNanos()) {
            close(Failure.TIMED_OUT);
            return;
        }
        timeout.backOff();
        if (!isEstablished()) {
            sendHandshake();
            return;
        }
        for (Packet packet = outstanding.pollLast(); packet != null; packet = outstanding.pollLast()) {
            if (leaveFlight(packet)) {
                lost.addFirst(packet.segment);
            }
        }
        window.onTimeout(lastSent);
        sendData();
        if (!outstanding.isEmpty()) {
            startTimer(outstanding.element().leftNanos);
        }
    }

    private void startTimer(long fromNanos) {
        timer = transport.schedule(fromNanos + timeout.nanos(), this, this::onTimeout);
        timerFromNanos = fromNanos;
        timerRuns = true;
    }

    private void stopTimer() {
        if (timerRuns) {
            transport.cancel(timer);
            timerRuns = false;
        }
    }

    void onSenderCrash() {
        state = State.DRAINING;
        stopTimer();
        if (stream.undeliveredCount() > 0) {
            isAwaited = true;
            transport.wire().onDraining(to, from, true);
            closeWhenDrained();
        }
    }

    private void closeWhenDrained() {
        transport.schedule(Math.max(transport.now(), forward.drainedNanos()) + 1, this, () -> {
            if (forward.drainedNanos() > transport.now()) {
                closeWhenDrained();
            } else {
                close(Failure.SENDER_DOWN);
            }
        });
    }

    void onRatesChanged() {
        long latest = Math.max(transport.now(), forward.leftNanos());
        outstanding.forEach(packet -> packet.leftNanos = Math.min(packet.leftNanos, latest));
        waitingSinceNanos = Math.min(waitingSinceNanos, latest);
        if (timerRuns && timerFromNanos > latest) {
            stopTimer();
            startTimer(latest);
        }
    }

    void close(Failure failure) {
        if (state != State.CLOSED) {
            state = State.CLOSED;
            stopTimer();
            transport.onClosed(this, stream.undelivered(), failure);
            if (isAwaited) {
                transport.wire().onDraining(to, from, false);
            }
        }
    }
}
