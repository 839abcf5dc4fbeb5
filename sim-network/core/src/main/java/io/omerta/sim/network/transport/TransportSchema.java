package io.omerta.sim.network.transport;

import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.schema.BooleanSchema;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.EitherSchema;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.UnionSchema;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Declares {@code network.transport}. */
public final class TransportSchema {
    private static final int SEGMENT_BYTES_MIN = 100;
    private static final int SEGMENT_BYTES_MAX = 65_000;

    private enum Type {
        DATAGRAM,
        RELIABLE
    }

    private static final Key<Long> HANDSHAKE = Key.withDefault(
            "handshake_round_trips",
            new IntegerSchema(0, 10),
            "1",
            "Round trips before a new connection carries data: 0 if connections are already open, 1 for TCP, 2 with TLS 1.3.");
    private static final Key<Long> SEGMENT = Key.withDefault(
            "segment_size",
            QuantitySchema.size(),
            "1460 B",
            "Maximum payload of a packet. Each packet also has 40 bytes of headers.");
    private static final Key<Long> INITIAL_WINDOW = Key.withDefault(
            "initial_window",
            new IntegerSchema(1, 10_000),
            "10",
            "Congestion window of a new connection, in segments.");
    private static final Key<Long> RECEIVE_WINDOW = Key.withDefault(
            "receive_window", QuantitySchema.size(), "4 MB", "Maximum data beyond the first unacknowledged byte.");
    private static final Key<Boolean> RESTART = Key.withDefault(
            "slow_start_after_idle",
            new BooleanSchema(),
            "true",
            "Whether an idle connection returns to the initial window.");
    private static final Key<Long> TIMEOUT = Key.withDefault(
            "min_timeout",
            QuantitySchema.durationAtLeast(VirtualTime.MILLISECOND),
            "200 ms",
            "Minimum margin of the retransmission timeout above the smoothed round-trip time.");
    private static final Key<Long> GIVE_UP = Key.withDefault(
            "give_up_after",
            QuantitySchema.durationAtLeast(VirtualTime.SECOND),
            "15 min",
            "Time without an acknowledgement after which a connection drops its messages.");

    private static final UnionSchema<Optional<TransportOptions>> WITH_SETTINGS = UnionSchema.of(
            "a transport",
            "type",
            List.of(
                    new UnionSchema.Kind<>(
                            "reliable",
                            "TCP-like connections: handshake, slow start, retransmission and delivery in order.",
                            ObjectSchema.of(
                                            "reliable",
                                            List.of(
                                                    HANDSHAKE,
                                                    SEGMENT,
                                                    INITIAL_WINDOW,
                                                    RECEIVE_WINDOW,
                                                    RESTART,
                                                    TIMEOUT,
                                                    GIVE_UP),
                                            TransportSchema::options)
                                    .checking(TransportSchema::check)),
                    UnionSchema.Kind.of(
                            "datagram",
                            "Each message travels alone, and may be lost or overtaken.",
                            List.of(),
                            fields -> Optional.<TransportOptions>empty())));

    /** Its value is empty for datagrams. */
    public static final Key<Optional<TransportOptions>> KEY = Key.optional(
            "transport",
            new EitherSchema<Optional<TransportOptions>>(List.of(
                    new EitherSchema.Form<>(
                            EitherSchema.Shape.TEXT,
                            ChoiceSchema.of(Type.class)
                                    .map(type -> type == Type.RELIABLE
                                            ? Optional.of(TransportOptions.DEFAULT)
                                            : Optional.<TransportOptions>empty())),
                    new EitherSchema.Form<>(EitherSchema.Shape.MAPPING, WITH_SETTINGS))),
            "datagram",
            "How messages travel. datagram: each alone, and may be lost or overtaken. reliable: over TCP-like connections, where loss applies to each packet and costs time.");

    private TransportSchema() {}

    /** The reliable transport that a network with {@link #KEY} asks for; null for datagrams. */
    public static @Nullable TransportOptions of(Fields network) {
        return Objects.requireNonNullElse(network.find(KEY), Optional.<TransportOptions>empty())
                .orElse(null);
    }

    private static Optional<TransportOptions> options(Fields fields) {
        return Optional.of(new TransportOptions(
                fields.get(HANDSHAKE).intValue(),
                fields.get(SEGMENT).intValue(),
                fields.get(INITIAL_WINDOW).intValue(),
                fields.get(RECEIVE_WINDOW),
                fields.get(RESTART),
                fields.get(TIMEOUT),
                fields.get(GIVE_UP)));
    }

    private static void check(Fields fields) {
        Long segment = fields.find(SEGMENT);
        Long window = fields.find(RECEIVE_WINDOW);
        if (segment != null && (segment < SEGMENT_BYTES_MIN || segment > SEGMENT_BYTES_MAX)) {
            fields.problem(
                    SEGMENT,
                    "segment_size must be from 100 B to 65 kB; this is " + segment + " B",
                    "Ethernet carries 1460 B");
        } else if (segment != null && window != null && window < segment) {
            fields.problem(
                    RECEIVE_WINDOW, "receive_window is smaller than one segment", "give at least " + segment + " B");
        }
    }
}
