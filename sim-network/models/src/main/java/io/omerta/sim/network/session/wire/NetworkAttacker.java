package io.omerta.sim.network.session.wire;

import io.omerta.protocol.wire.Value;
import io.omerta.sim.network.host.Eavesdropper;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.stats.Observation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Sends tampered messages beside those of honest nodes, which still arrive: whoever stops them too is a lossy network, and
 * that is a fault. Has no key, so that whatever it changes keeps the signature that it had.
 */
@API(status = API.Status.STABLE)
public final class NetworkAttacker implements Eavesdropper {
    private static final int REMEMBERED = 512;
    private static final int EXTENSION_BYTES_MAX = 64;
    private static final int NOISE_BYTES_MAX = 2048;

    /** Above the sequence numbers that machines use. */
    private static final long FRESH_SEQUENCE = 1L << 20;

    /**
     * What an attacker does.
     *
     * @param ways each as often as the others; one that is named twice, twice as often
     * @param share of the messages that it adds one to
     */
    public record Plan(List<Tampering> ways, double share) {
        /** No attacker. */
        public static final Plan NONE = new Plan(List.of(), 0);

        public Plan {
            ways = List.copyOf(ways);
        }

        public boolean isNone() {
            return ways.isEmpty();
        }
    }

    private final Plan plan;
    private final int frameBytes;
    private final RandomStream stream;
    private final List<Datagram> heard = new ArrayList<>();
    private final long[] sent = new long[Tampering.values().length];
    private long heardEver;

    /** @param frameBytes that come before the envelope in what nodes send */
    public NetworkAttacker(Plan plan, int frameBytes, RandomStream stream) {
        this.plan = plan;
        this.frameBytes = frameBytes;
        this.stream = stream;
    }

    @Override
    public List<Datagram> hears(int from, int to, byte[] payload) {
        Datagram latest = new Datagram(from, to, payload);
        List<Datagram> added = List.of();
        if (stream.nextBernoulli(plan.share()) && !heard.isEmpty()) {
            Tampering way = plan.ways().get(stream.nextInt(plan.ways().size()));
            Datagram datagram = tampered(way, heard.get(stream.nextInt(heard.size())), latest);
            if (datagram != null) {
                sent[way.ordinal()]++;
                added = List.of(datagram);
            }
        }
        remember(latest);
        return added;
    }

    private void remember(Datagram datagram) {
        if (heard.size() < REMEMBERED) {
            heard.add(datagram);
        } else {
            heard.set((int) (heardEver % REMEMBERED), datagram);
        }
        heardEver++;
    }

    /** What is sent, or null if a message that was heard does not lend itself to it. */
    private @Nullable Datagram tampered(Tampering way, Datagram old, Datagram latest) {
        byte[] payload = latest.payload();
        return switch (way) {
            case REPLAY -> old;
            case REDIRECT -> new Datagram(old.from(), latest.to(), old.payload());
            case RENUMBER -> spliced(old, EnvelopeSplice.SEQUENCE, new Value.Int(FRESH_SEQUENCE + heardEver));
            case TRANSPLANT -> spliced(old, EnvelopeSplice.SESSION, field(latest, EnvelopeSplice.SESSION));
            case ALTER -> {
                byte[] altered = payload.clone();
                altered[stream.nextInt(altered.length)] ^= (byte) (1 << stream.nextInt(Byte.SIZE));
                yield new Datagram(latest.from(), latest.to(), altered);
            }
            case TRUNCATE -> new Datagram(
                    latest.from(), latest.to(), Arrays.copyOf(payload, stream.nextInt(payload.length)));
            case EXTEND -> {
                byte[] extended = Arrays.copyOf(payload, payload.length + 1 + stream.nextInt(EXTENSION_BYTES_MAX));
                yield new Datagram(latest.from(), latest.to(), noise(extended, payload.length));
            }
            case NOISE -> new Datagram(
                    latest.from(), latest.to(), noise(new byte[1 + stream.nextInt(NOISE_BYTES_MAX)], 0));
        };
    }

    private byte[] noise(byte[] bytes, int from) {
        for (int i = from; i < bytes.length; i++) {
            bytes[i] = (byte) stream.nextInt();
        }
        return bytes;
    }

    private byte[] envelope(Datagram datagram) {
        return Arrays.copyOfRange(datagram.payload(), frameBytes, datagram.payload().length);
    }

    private @Nullable Value field(Datagram datagram, int place) {
        return EnvelopeSplice.field(envelope(datagram), place);
    }

    private @Nullable Datagram spliced(Datagram datagram, int place, @Nullable Value value) {
        Value known = field(datagram, place);
        if (value == null || known == null || known.equals(value)) {
            return null;
        }
        byte[] envelope = EnvelopeSplice.with(envelope(datagram), place, value);
        byte[] payload = Arrays.copyOf(datagram.payload(), frameBytes + envelope.length);
        System.arraycopy(envelope, 0, payload, frameBytes, envelope.length);
        return new Datagram(datagram.from(), datagram.to(), payload);
    }

    /** How often it did what. */
    public List<Observation> observations() {
        List<Observation> observations = new ArrayList<>();
        observations.add(new Observation(
                "wire.messages",
                "messages injected by the network attacker",
                "",
                Arrays.stream(sent).sum()));
        for (Tampering way : new LinkedHashSet<>(plan.ways())) {
            observations.add(new Observation(
                    "wire." + way.name().toLowerCase(Locale.ROOT), way.label(), "", sent[way.ordinal()]));
        }
        return observations;
    }
}
