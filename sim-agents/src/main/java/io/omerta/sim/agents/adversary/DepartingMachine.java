package io.omerta.sim.agents.adversary;

import io.omerta.protocol.envelope.Envelope;
import io.omerta.protocol.host.Effects;
import io.omerta.protocol.host.ForwardedEffects;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.Machine;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Does what another machine does, but for what becomes of its messages; what they say is the matter of
 * {@link AlteringMachine}. Its own timers are told from those of the other by their last bit; what it holds back is lost
 * when the node crashes.
 */
public final class DepartingMachine implements Machine {
    private static final int REMEMBERED = 64;

    /** A message that may leave later, or changed. */
    private static final class Letter {
        private final int to;
        private final byte[] payload;
        private final long delayNanos;

        Letter(int to, byte[] payload, long delayNanos) {
            this.to = to;
            this.payload = payload;
            this.delayNanos = delayNanos;
        }
    }

    private final Machine machine;
    private final List<Departure> departures;
    private final IntPredicate fellows;
    private final Function<byte[], @Nullable Envelope> envelopes;
    private final Runnable departed;
    private final Set<Departure> applied;
    private final Deque<byte[]> sent = new ArrayDeque<>();
    private final Map<Long, Letter> late = new TreeMap<>();
    private long lateEver;

    /**
     * @param departures each sees what the one before it leaves
     * @param fellows tells whether a peer belongs to the node's coalition
     * @param envelopes the envelope that a message carries, or null if it is not one of a session
     * @param departed is called once for each message that does not leave as an honest node would send it
     */
    public DepartingMachine(
            Machine machine,
            List<Departure> departures,
            IntPredicate fellows,
            Function<byte[], @Nullable Envelope> envelopes,
            Runnable departed) {
        this(machine, departures, fellows, envelopes, departed, new LinkedHashSet<>());
    }

    /** @param applied receives each departure that has met a message */
    public DepartingMachine(
            Machine machine,
            List<Departure> departures,
            IntPredicate fellows,
            Function<byte[], @Nullable Envelope> envelopes,
            Runnable departed,
            Set<Departure> applied) {
        this.applied = applied;
        this.departed = departed;
        this.envelopes = envelopes;
        this.machine = machine;
        this.departures = List.copyOf(departures);
        this.fellows = fellows;
    }

    @Override
    public void on(long nowNanos, Input input, Effects effects) {
        if (!(input instanceof Input.TimerFired fired)) {
            machine.on(nowNanos, input, new Outbox(effects));
        } else if ((fired.timer() & 1) == 0) {
            machine.on(nowNanos, new Input.TimerFired(fired.timer() >> 1), new Outbox(effects));
        } else {
            Letter letter = late.remove(fired.timer());
            if (letter != null) {
                effects.send(letter.to, letter.payload);
            }
        }
    }

    private List<Letter> instead(Departure departure, Letter letter) {
        if (departure.isOfNode() || !departure.handles(envelopes.apply(letter.payload), letter.to, fellows)) {
            return List.of(letter);
        }

        applied.add(departure);
        if (departure instanceof Departure.Withhold) {
            return List.of();
        }
        if (departure instanceof Departure.Delay delay) {
            return List.of(new Letter(letter.to, letter.payload, letter.delayNanos + delay.delayNanos()));
        }
        if (departure instanceof Departure.Flood flood) {
            return Collections.nCopies(flood.copies(), letter);
        }
        return departure instanceof Departure.Forge ? List.of(forged(letter)) : withOldest(letter);
    }

    private List<Letter> withOldest(Letter letter) {
        List<Letter> both = new ArrayList<>(List.of(letter));
        byte[] oldest = sent.peek();
        if (oldest != null) {
            both.add(new Letter(letter.to, oldest, letter.delayNanos));
        }
        if (sent.size() == REMEMBERED) {
            sent.remove();
        }
        sent.add(letter.payload);
        return both;
    }

    /** The same envelope with one bit of its signature changed; gossip is not signed as a whole, and stays as it is. */
    private Letter forged(Letter letter) {
        Envelope envelope = envelopes.apply(letter.payload);
        byte[] payload = letter.payload.clone();
        byte[] signature = envelope == null ? new byte[0] : envelope.signature().toByteArray();
        for (int at = 0; signature.length > 0 && at + signature.length <= payload.length; at++) {
            if (Arrays.equals(payload, at, at + signature.length, signature, 0, signature.length)) {
                payload[at] ^= 1;
                break;
            }
        }
        return new Letter(letter.to, payload, letter.delayNanos);
    }

    /** Effects of the machine inside. */
    private final class Outbox extends ForwardedEffects {
        Outbox(Effects effects) {
            super(effects);
        }

        @Override
        public void send(int to, byte[] payload) {
            List<Letter> letters = List.of(new Letter(to, payload, 0));
            for (Departure departure : departures) {
                letters = letters.stream()
                        .flatMap(letter -> instead(departure, letter).stream())
                        .toList();
            }
            if (letters.size() != 1
                    || letters.get(0).delayNanos != 0
                    || !Arrays.equals(letters.get(0).payload, payload)) {
                departed.run();
            }
            for (Letter letter : letters) {
                if (letter.delayNanos == 0) {
                    super.send(letter.to, letter.payload);
                } else {
                    long timer = lateEver++ << 1 | 1;
                    late.put(timer, letter);
                    super.startTimer(timer, letter.delayNanos);
                }
            }
        }

        @Override
        public void startTimer(long timer, long delayNanos) {
            super.startTimer(timer << 1, delayNanos);
        }

        @Override
        public void cancelTimer(long timer) {
            super.cancelTimer(timer << 1);
        }
    }
}
