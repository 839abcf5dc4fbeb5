package io.omerta.sim.network.plan.run;

import io.omerta.protocol.money.node.MoneyNode;
import io.omerta.protocol.money.node.MoneySetup;
import io.omerta.protocol.session.NativeCall;
import io.omerta.protocol.session.NativeLibrary;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The ledger of one honest node, called through the native functions that its state machines would call. */
final class LedgerPeer {
    final MoneyNode money;

    private final V2Arena arena;
    private final PeerId self;
    private final NativeLibrary natives;
    private final Map<String, NativeLibrary.Function> functions = new LinkedHashMap<>();

    /** Without neighbours the node counts as online whenever it ticks. */
    LedgerPeer(V2Arena arena, int node, boolean hasNeighbours) {
        Members members = arena.members;
        this.arena = arena;
        this.self = members.peer(node);
        MoneySetup usual = members.setup(node);
        MoneySetup setup = hasNeighbours
                ? usual
                : new MoneySetup(
                        usual.terms(),
                        usual.introducedMicros(),
                        0,
                        usual.rateMicros(),
                        false,
                        usual.fromMillis(),
                        usual.carried(),
                        usual.provenSeconds(),
                        usual.choices());
        this.money = new MoneyNode(members.identity(self), setup, arena.relay.observer(node));
        this.natives = money.natives().added(NativeLibrary.empty());
        money.start(List.of(), 1000 * arena.clockSeconds());
        members.preload(money);
        if (hasNeighbours) {
            members.neighbours(node).forEach(neighbour -> money.join(neighbour, 1000 * arena.clockSeconds()));
        }
    }

    /** Calls a function of {@code shared/money.omt} that does not depend on the session. */
    Value call(String name, Value... arguments) {
        return callIn(Hash.ofWords(0, 0, 0, 0), name, arguments);
    }

    /** The same within the session of a lock, whose id stands for the session's. */
    @SuppressWarnings("NullAway") // these functions read no chains
    Value callIn(Hash lock, String name, Value... arguments) {
        if (!functions.containsKey(name)) {
            natives.changed("omerta.money", name, function -> functions.computeIfAbsent(name, first -> function));
        }
        long millis = 1000 * arena.clockSeconds();
        money.advance(millis);
        return functions.get(name).call(new NativeCall(self, lock, millis, null, null), List.of(arguments));
    }

    boolean holds(String name, Value... arguments) {
        return call(name, arguments).equals(Value.Bool.TRUE);
    }
}
