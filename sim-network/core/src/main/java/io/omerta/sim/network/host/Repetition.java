package io.omerta.sim.network.host;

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
        private final int from;
        private final int to;
        private final Parcel payload;
        private final long begunNanos;
        private int tries;
        private long timer;
        private boolean hasArrived;

        private Sent(long number, int from, int to, Parcel payload, long begunNanos) {
            this.number = number;
            this.from = from;
            this.to = to;
            this.payload = payload;
            this.begunNanos = begunNanos;
        }

        Parcel payload() {
            return payload;
        }

        private long path() {
            return (long) from << 32 | to;
        }
    }

    private record RoundTrip(long smoothedNanos, long variationNanos) {
        private RoundTrip with(long nanos) {
            return new RoundTrip(
                    smoothedNanos + (nanos - smoothedNanos) / 8,
                    variationNanos + (Math.abs(smoothedNanos - nanos) - variationNanos) / 4);
        }
    }

    /** Sends a message over the network. */
    interface Transmission {
        void transmit(int from, int to, Parcel payload, Sent body);
    }

    private final Network network;
    private final Transmission transmission;
    private final int timerKind;
    private final Map<Long, Sent> underWay = new LinkedHashMap<>();
    private final Map<Long, RoundTrip> roundTrips = new LinkedHashMap<>();
    private long numbers;

    Repetition(Network network, String kind, Transmission transmission) {
        this.network = network;
        this.transmission = transmission;
        this.timerKind = network.timerKind(kind + ": repetition", (node, number) -> repeat(number));
    }

    void send(int from, int to, Parcel payload) {
        Sent message = new Sent(numbers++, from, to, payload, network.kernel().now());
        underWay.put(message.number, message);
        transmit(message);
    }

    private void transmit(Sent message) {
        transmission.transmit(message.from, message.to, message.payload, message);
        RoundTrip known = roundTrips.get(message.path());
        long patience = known == null ? FIRST_NANOS : known.smoothedNanos() + 4 * known.variationNanos();
        long wait = Math.min(LONGEST_NANOS, patience << Math.min(message.tries++, Byte.SIZE));
        message.timer = network.startTimer(message.from, timerKind, wait, message.number);
    }

    private void repeat(long number) {
        Sent message = underWay.get(number);
        if (message != null && network.kernel().now() - message.begunNanos < LIFETIME_NANOS) {
            transmit(message);
        } else {
            underWay.remove(number);
        }
    }

    /** Whether a copy brings a message that has not arrived before, even if its sender has given up meanwhile. */
    boolean isNew(Sent message) {
        if (message.hasArrived) {
            return false;
        }
        message.hasArrived = true;
        underWay.remove(message.number);
        network.cancelTimer(message.timer);
        if (message.tries == 1) {
            // The receipt takes as long; of a repeated message nobody knows which copy has arrived.
            long nanos = 2 * (network.kernel().now() - message.begunNanos);
            roundTrips.merge(message.path(), new RoundTrip(nanos, nanos / 2), (known, first) -> known.with(nanos));
        }
        return true;
    }
}
