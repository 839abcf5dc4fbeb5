package io.omerta.sim.network.host;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.host.Parcel;
import io.omerta.sim.network.Network;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Messages that are sent again until they have arrived, and given out once, as the mesh of live nodes does. How long it waits
 * follows from earlier round trips on the same path (RFC 6298), and doubles with each try.
 */
final class Repetition {
    private static final long FIRST_NANOS = TimeUnit.MILLISECONDS.toNanos(300);
    private static final long LONGEST_NANOS = TimeUnit.SECONDS.toNanos(4);
    private static final long LIFETIME_NANOS = TimeUnit.SECONDS.toNanos(60);

    /** What travels, in every copy. */
    static final class Sent {
        private final long number;
        private final Path path;
        private final Parcel payload;
        private final long begunNanos;
        private int tries;
        private long timer;
        private boolean hasArrived;

        private Sent(long number, Path path, Parcel payload, long begunNanos) {
            this.number = number;
            this.path = path;
            this.payload = payload;
            this.begunNanos = begunNanos;
        }

        Parcel payload() {
            return payload;
        }
    }

    /** One direction between two nodes, with its round trips so far. */
    private static final class Path {
        private final int from;
        private final int to;
        private boolean isMeasured;
        private long smoothedNanos;
        private long variationNanos;

        private Path(int from, int to) {
            this.from = from;
            this.to = to;
        }

        private void measured(long nanos) {
            if (isMeasured) {
                variationNanos += (Math.abs(smoothedNanos - nanos) - variationNanos) / 4;
                smoothedNanos += (nanos - smoothedNanos) / 8;
            } else {
                isMeasured = true;
                smoothedNanos = nanos;
                variationNanos = nanos / 2;
            }
        }

        private long patienceNanos() {
            return isMeasured ? smoothedNanos + 4 * variationNanos : FIRST_NANOS;
        }
    }

    /** Sends a message over the network. */
    interface Transmission {
        void transmit(int from, int to, Parcel payload, Sent body);
    }

    private final Network network;
    private final Transmission transmission;
    private final int timerKind;
    private final Map<Long, Path> paths = new LinkedHashMap<>();
    private long numbers;

    Repetition(Network network, String kind, Transmission transmission) {
        this.network = network;
        this.transmission = transmission;
        this.timerKind = network.timerKindWithBody(
                kind + ": repetition", (node, number, body) -> repeat((Sent) requireNonNull(body)));
    }

    void send(int from, int to, Parcel payload) {
        Path path = paths.computeIfAbsent((long) from * network.nodes() + to, unused -> new Path(from, to));
        transmit(new Sent(numbers++, path, payload, network.kernel().now()));
    }

    private void transmit(Sent message) {
        Path path = message.path;
        transmission.transmit(path.from, path.to, message.payload, message);
        long wait = Math.min(LONGEST_NANOS, path.patienceNanos() << Math.min(message.tries++, Byte.SIZE));
        message.timer = network.startTimer(path.from, timerKind, wait, message.number, message);
    }

    private void repeat(Sent message) {
        if (!message.hasArrived && network.kernel().now() - message.begunNanos < LIFETIME_NANOS) {
            transmit(message);
        }
    }

    /** Whether a copy brings a message that has not arrived before, even if its sender has given up meanwhile. */
    boolean isNew(Sent message) {
        if (message.hasArrived) {
            return false;
        }
        message.hasArrived = true;
        network.cancelTimer(message.timer);
        if (message.tries == 1) {
            // The receipt takes as long; of a repeated message nobody knows which copy has arrived.
            message.path.measured(2 * (network.kernel().now() - message.begunNanos));
        }
        return true;
    }
}
