package io.omerta.protocol.money.node;

import io.omerta.protocol.money.MoneyChoices;
import io.omerta.protocol.money.node.MoneyMesh.Node;
import io.omerta.protocol.session.NativeCall;
import io.omerta.protocol.session.NativeLibrary;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** The members of one history of {@link LedgerFuzzer}. While time passes, they restart at random and are audited. */
final class FuzzedNetwork {
    static final long CREDIT = 1_000_000;
    static final long RATE = 2 * CREDIT;

    final SplittableRandom random;
    final MoneyMesh mesh;
    final TrueBalances truth;
    final FuzzerAudit audit;
    final int graceDays;
    final boolean areAllFounders;

    /** Those that have joined. */
    final List<Node> members;

    private final int restartOdds;

    FuzzedNetwork(long seed) {
        random = new SplittableRandom(seed);
        int size = any(3, 4, 4, 5, 5, 7, 8);
        int founders = any(1, 2, size, size);
        areAllFounders = founders == size;
        graceDays = any(0, 2, 3, 9, 14);
        restartOdds = any(2, 10, 1_000);
        mesh = MoneyMesh.ofLiveNodes(seed, size, founders, graceDays).listed();
        mesh.choices = new MoneyChoices(any(MoneyChoices.Witnesses.values()), 10);
        mesh.checksEachInput = false;
        mesh.jury = new FuzzedJury(this)::ask;
        mesh.nodes.forEach(node -> node.isLazy = !oneIn(4));
        mesh.withGrace(graceDays);
        members = new ArrayList<>(mesh.nodes);
        if (!areAllFounders && size > 3) {
            members.remove(size - 1).isAsleep = true;
        }
        truth = new TrueBalances(mesh.peer(0));
        audit = new FuzzerAudit(this);
        mesh.runMinutes(5);
    }

    long nowSeconds() {
        return mesh.nowMillis / 1000;
    }

    boolean oneIn(int odds) {
        return random.nextInt(odds) == 0;
    }

    @SafeVarargs
    final <T> T any(T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    <T> T anyOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    List<Node> running() {
        return members.stream().filter(node -> !node.isAsleep).toList();
    }

    List<Node> reachedBy(Node node) {
        return running().stream()
                .filter(other -> other != node && other.side == node.side)
                .toList();
    }

    static PeerId peer(Node node) {
        return node.identity.peerId();
    }

    static Value number(long value) {
        return new Value.Int(value);
    }

    static long number(Value value) {
        return ((Value.Int) value).value();
    }

    /** Calls a native function, as the state machine of a session does. */
    Value call(Node node, Hash session, String name, Value... arguments) {
        List<Value> result = new ArrayList<>();
        node.money.advance(node.clockMillis());
        node.money.natives().added(NativeLibrary.empty()).changed("omerta.money", name, function -> {
            result.add(function.call(
                    new NativeCall(peer(node), session, node.clockMillis(), null, null), List.of(arguments)));
            return function;
        });
        node.announceSoon();
        return result.get(0);
    }

    boolean accepts(Node node, Hash session, String name, Value... arguments) {
        return call(node, session, name, arguments).equals(Value.Bool.TRUE);
    }

    /** Whether a provider starts or continues a VM now. If so, it books the risk. */
    boolean serves(Node provider, Hash lock) {
        Value beginning = call(provider, lock, "begins", lock);
        return Stream.of("SOON", "AT_ONCE").map(Value.EnumMember::new).anyMatch(beginning::equals)
                && accepts(provider, lock, "book_risk", lock);
    }

    void pass(long minutes) {
        for (long left = minutes; left > 0; left -= 15) {
            mesh.runMinutes(Math.min(left, 15));
            running().forEach(audit::requireSafe);
        }
    }

    /** Without a grace period, the hour that a restart costs could be a claim's last. */
    void mayRestart(Node node) {
        if (graceDays > 0 && oneIn(restartOdds)) {
            audit.restart(node);
            mesh.runMinutes(3);
        }
    }

    /** The running members are online together for a part of each day. */
    void passDays(int days) {
        List<Node> present = running();
        for (int day = 0; day < days; day++) {
            int minutes = days <= 4 ? any(200, 200, 200, 1_440) : day == 0 ? 200 : any(10, 10, 80);
            pass(minutes);
            present.forEach(node -> node.isAsleep = true);
            mesh.runMinutes(1_440 - minutes);
            for (Node node : present) {
                node.isAsleep = false;
                node.money.forgetOld(Collections::emptySet);
            }
            mayRestart(anyOf(present));
        }
        pass(5);
    }

    /** Ends all faults, and waits until the ledgers are true. */
    void settle() {
        for (Node node : members) {
            node.isAsleep = false;
            node.side = 0;
            node.clockAheadMillis = 0;
        }
        audit.awaitTrueLedgers();
    }
}
