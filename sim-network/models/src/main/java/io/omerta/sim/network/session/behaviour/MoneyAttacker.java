package io.omerta.sim.network.session.behaviour;

import io.omerta.protocol.host.Effects;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.Machine;
import io.omerta.protocol.peer.Frame;
import io.omerta.protocol.peer.PeerCommand;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.CanonicalEncoder;
import io.omerta.protocol.wire.Struct;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntPredicate;

/**
 * A peer that takes part in sessions like everybody, and tells its neighbours statements of money besides that no honest one
 * would sign.
 */
final class MoneyAttacker implements Machine {
    /** What it states, and when. */
    interface Plot {
        /** Its own books have heard a statement: of a lock of its own, or of others. */
        void heard(Struct statement, Desk desk);

        /** Whether a neighbour hears nothing of what its own books know. */
        default boolean isKeptInTheDark(int neighbour) {
            return false;
        }
    }

    /** Where a plot gets things done. */
    interface Desk {
        long nowSeconds();

        /** Tells statements to those neighbours that are chosen, after some time. */
        void tell(long delaySeconds, IntPredicate neighbours, List<Struct> statements);
    }

    private record Telling(IntPredicate neighbours, List<Struct> statements) {}

    private final Machine peer;
    private final List<Struct> heard;
    private final Plot plot;
    private final NodeParts parts;
    private final TreeSet<Integer> neighbours = new TreeSet<>();

    /** Whom it tells as long as nobody has greeted it. */
    private final TreeSet<Integer> joined = new TreeSet<>();

    private final Map<Long, Telling> planned = new LinkedHashMap<>();
    private int seen;
    private long plans;

    private MoneyAttacker(Machine peer, List<Struct> heard, Plot plot, NodeParts parts) {
        this.parts = parts;
        this.peer = peer;
        this.heard = heard;
        this.plot = plot;
    }

    /** @param plot is made of what the attacker can sign */
    static Machine of(NodeParts parts, Function<WrittenStatements, Plot> plot) {
        return new MoneyAttacker(parts.honest(), parts.heard(), plot.apply(new WrittenStatements(parts)), parts);
    }

    @Override
    public void on(long nowNanos, Input input, Effects effects) {
        Effects ofPeer =
                new TwinEffects(effects, 0, (to, payload) -> !plot.isKeptInTheDark(to) || !Frame.isMoney(payload));
        if (input instanceof Input.TimerFired fired) {
            if (TwinEffects.twinOf(fired.timer()) == 1) {
                Telling telling = planned.remove(TwinEffects.nameOf(fired.timer()));
                if (telling != null) {
                    tell(telling, effects);
                }
            } else {
                peer.on(nowNanos, new Input.TimerFired(TwinEffects.nameOf(fired.timer())), ofPeer);
            }
        } else {
            if (input instanceof Input.MessageReceived message && Frame.isMoney(message.parcel())) {
                neighbours.add(message.from());
            } else if (input instanceof Input.Command command
                    && PeerCommand.of(command) instanceof PeerCommand.NeighbourJoined neighbour) {
                joined.add(parts.address(neighbour.peer()));
            }
            peer.on(nowNanos, input, ofPeer);
        }
        Desk desk = desk(nowNanos, effects);
        while (seen < heard.size()) {
            plot.heard(heard.get(seen++), desk);
        }
    }

    private Desk desk(long nowNanos, Effects effects) {
        return new Desk() {
            @Override
            public long nowSeconds() {
                return TimeUnit.NANOSECONDS.toSeconds(nowNanos);
            }

            @Override
            public void tell(long delaySeconds, IntPredicate chosen, List<Struct> statements) {
                planned.put(++plans, new Telling(chosen, statements));
                effects.startTimer(plans << 1 | 1, TimeUnit.SECONDS.toNanos(delaySeconds));
            }
        };
    }

    private void tell(Telling telling, Effects effects) {
        parts.deviated();
        byte[] message = Frame.telling(
                        parts.peer(),
                        telling.statements().stream()
                                .map(statement -> ByteString.of(CanonicalEncoder.encode(statement)))
                                .toList())
                .bytes();
        (neighbours.isEmpty() ? joined : neighbours)
                .stream()
                        .filter(neighbour -> telling.neighbours().test(neighbour))
                        .forEach(neighbour -> effects.send(neighbour, message));
    }
}
