package io.omerta.sim.network.session.behaviour;

import io.omerta.protocol.envelope.Mail;
import io.omerta.protocol.host.Effects;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.Machine;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Two machines with a chain each, under one identity. The sessions that the owner begins go to them in turn, so that each
 * chain shows only every other lock.
 */
public final class Forked implements Machine {
    private final List<Machine> twins;
    private final Map<Hash, Integer> twinOfSession = new TreeMap<>();

    private final Function<Parcel, @Nullable Mail> envelopes;

    private final boolean discreet;

    /** The peers that hear of the second chain, if it is discreet. */
    private IntPredicate confidants = peer -> peer % 2 == 1;

    /** Null if sessions go to the two in turn. Otherwise each goes to the one that its provider hears of. */
    private @Nullable ToIntFunction<PeerId> addresses;

    /**
     * @param envelopes the envelope that a message carries, or null if it is not one of a session
     * @param discreet whether the first tells of itself only to peers of even number, and the second to the others
     */
    Forked(Machine first, Machine second, Function<Parcel, @Nullable Mail> envelopes, boolean discreet) {
        this.twins = List.of(first, second);
        this.envelopes = envelopes;
        this.discreet = discreet;
    }

    /** A two-headed consumer that has a chain for some peers, such as one side of a partition, and a chain for the others. */
    public static Conduct towards(IntPredicate confidants) {
        return parts -> {
            Forked forked = new Forked(parts.honest(), parts.honest(), parts::mail, true);
            forked.confidants = confidants;
            forked.addresses = parts::address;
            return forked;
        };
    }

    @Override
    public void on(long nowNanos, Input input, Effects effects) {
        if (input instanceof Input.TimerFired fired) {
            int twin = TwinEffects.twinOf(fired.timer());
            give(twin, nowNanos, new Input.TimerFired(TwinEffects.nameOf(fired.timer())), effects);
        } else if (input instanceof Input.Start || discreet && isOfPeers(input)) {
            give(0, nowNanos, input, effects);
            give(1, nowNanos, input, effects);
        } else {
            give(twin(input), nowNanos, input, effects);
        }
    }

    private int twin(Input input) {
        if (input instanceof Input.Command command
                && SessionCommand.of(command) instanceof SessionCommand.Trigger trigger) {
            Hash session = trigger.session().session();
            Integer known = twinOfSession.get(session);
            int twin = known == null ? nextTwin(trigger) : known;
            twinOfSession.put(session, twin);
            return twin;
        }
        if (input instanceof Input.MessageReceived message) {
            Mail envelope = envelopes.apply(message.parcel());
            return envelope == null ? confidant(message.from()) : twinOfSession.getOrDefault(envelope.session(), 0);
        }
        return 0;
    }

    private int nextTwin(SessionCommand.Trigger first) {
        return addresses != null
                        && first.arguments().size() > 1
                        && first.arguments().get(1) instanceof PeerId provider
                ? confidant(addresses.applyAsInt(provider))
                : twinOfSession.size() % 2;
    }

    /** Whether it is about the peers that the node is connected with, and not about a session. */
    private static boolean isOfPeers(Input input) {
        return input instanceof Input.Command command && SessionCommand.of(command) == null;
    }

    /** Whom of the two a peer hears of. */
    private int confidant(int peer) {
        return discreet && confidants.test(peer) ? 1 : 0;
    }

    private boolean leaves(int twin, int to, Parcel payload) {
        return !discreet || confidant(to) == twin || envelopes.apply(payload) != null;
    }

    private void give(int twin, long nowNanos, Input input, Effects effects) {
        twins.get(twin).on(nowNanos, input, new TwinEffects(effects, twin, (to, payload) -> leaves(twin, to, payload)));
    }
}
