package io.omerta.sim.agents.adversary;

import io.omerta.protocol.envelope.Envelope;
import io.omerta.protocol.host.Effects;
import io.omerta.protocol.host.ForwardedEffects;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.Machine;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.sim.network.session.behaviour.NodeParts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * A node under several names, each with a machine and a chain of its own. Whoever writes to one of them is answered by it,
 * unless its owner has left it. The owner's commands go to the name that began their session; one that begins a session
 * goes to the next name, or to the one that the owner has now. Nothing is journalled: such a node that crashes begins anew.
 */
public final class RenamingMachine implements Machine {
    /** The commands by which an owner begins a session. */
    public static final List<String> BEGINNINGS = List.of("lock", "pay");

    private static final long SELVES_MAX = 1 << 10;

    private record Self(NodeParts parts, Machine machine) {}

    private final Function<NodeParts, Machine> machines;
    private final Departure departure;
    private final List<Self> selves = new ArrayList<>();
    private final Map<Hash, Integer> selfOfSession = new TreeMap<>();

    /** What every identity is told when it begins. */
    private final List<Input> introduction = new ArrayList<>();

    private long startedNanos;
    private int begun;

    /**
     * @param parts of the node's first identity
     * @param machines makes the machine of an identity
     * @param departure {@link Departure.Multiply} or {@link Departure.Whitewash}
     */
    public RenamingMachine(NodeParts parts, Function<NodeParts, Machine> machines, Departure departure) {
        this.machines = machines;
        this.departure = departure;
        selves.add(new Self(parts, machines.apply(parts)));
    }

    @Override
    public void on(long nowNanos, Input input, Effects effects) {
        if (input instanceof Input.Start) {
            startedNanos = nowNanos;
        }
        while (selves.size() < wanted(nowNanos)) {
            NodeParts renamed = selves.get(0).parts().renamed(selves.size());
            selves.add(new Self(renamed, machines.apply(renamed)));
            introduction.forEach(each -> give(selves.size() - 1, nowNanos, each, effects));
        }
        if (input instanceof Input.TimerFired fired) {
            int self = (int) Math.floorMod(fired.timer(), SELVES_MAX);
            give(self, nowNanos, new Input.TimerFired(Math.floorDiv(fired.timer(), SELVES_MAX)), effects);
        } else if (input instanceof Input.MessageReceived message) {
            give(recipient(message), nowNanos, input, effects);
        } else if (input instanceof Input.Command command
                && SessionCommand.of(command) instanceof SessionCommand.Trigger trigger) {
            obey(nowNanos, trigger, effects);
        } else {
            introduction.add(input);
            for (int self = 0; self < selves.size(); self++) {
                give(self, nowNanos, input, effects);
            }
        }
    }

    private int wanted(long nowNanos) {
        if (departure instanceof Departure.Multiply many) {
            return 1 + many.identities();
        }
        long everyNanos = departure instanceof Departure.Whitewash whitewash ? whitewash.everyNanos() : Long.MAX_VALUE;
        return (int) Math.min(SELVES_MAX, 1 + (nowNanos - startedNanos) / everyNanos);
    }

    /** The identity that a message is for; what is for none is for the one that the node has now. */
    private int recipient(Input.MessageReceived message) {
        Envelope envelope = selves.get(0).parts().envelope(message.payload());
        for (int self = 0; envelope != null && self < selves.size(); self++) {
            if (selves.get(self).parts().peer().equals(envelope.header().recipient())) {
                selfOfSession.putIfAbsent(envelope.header().session(), self);
                return self;
            }
        }
        return departure instanceof Departure.Whitewash ? selves.size() - 1 : 0;
    }

    private void obey(long nowNanos, SessionCommand.Trigger trigger, Effects effects) {
        SessionKey key = trigger.session();
        if (!BEGINNINGS.contains(trigger.trigger()) || !(trigger.arguments().get(0) instanceof ByteString salt)) {
            give(selfOfSession.getOrDefault(key.session(), 0), nowNanos, trigger.toInput(), effects);
            return;
        }
        int self = departure instanceof Departure.Whitewash ? selves.size() - 1 : begun++ % selves.size();
        Hash session = selves.get(self).parts().session(salt);
        selfOfSession.put(session, self);
        SessionKey own = new SessionKey(key.transaction(), session, key.role());
        give(
                self,
                nowNanos,
                new SessionCommand.Trigger(own, trigger.trigger(), trigger.arguments()).toInput(),
                effects);
    }

    private void give(int self, long nowNanos, Input input, Effects effects) {
        if (!(departure instanceof Departure.Whitewash) || self == selves.size() - 1) {
            selves.get(self).machine().on(nowNanos, input, new SelfEffects(effects, self));
        }
    }

    /** The effects of one identity, whose timers are told from those of the others. */
    private static final class SelfEffects extends ForwardedEffects {
        private final int self;

        SelfEffects(Effects effects, int self) {
            super(effects);
            this.self = self;
        }

        @Override
        public void startTimer(long timer, long delayNanos) {
            super.startTimer(timer * SELVES_MAX + self, delayNanos);
        }

        @Override
        public void cancelTimer(long timer) {
            super.cancelTimer(timer * SELVES_MAX + self);
        }

        @Override
        public void append(byte[] entry) {}

        @Override
        public boolean keepsEntries() {
            return false;
        }
    }
}
