package io.omerta.protocol.money.node;

import static io.omerta.protocol.money.node.FuzzedNetwork.number;
import static io.omerta.protocol.money.node.FuzzedNetwork.peer;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.omerta.protocol.money.node.MoneyMesh.Node;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Episodes without an attacker. Each stays within the guarantees, so it must cost nobody anything. */
final class FuzzedMishaps {

    private final FuzzedNetwork network;
    private final FuzzedTrade trade;

    FuzzedMishaps(FuzzedNetwork network, FuzzedTrade trade) {
        this.network = network;
        this.trade = trade;
    }

    void trade() {
        for (int left = network.any(1, 2, 4); left > 0; left--) {
            trade.rentAtRandom();
            network.pass(network.any(0, 10, 65));
        }
    }

    /** Not the first founder, which may be the only juror of the others. */
    private Node absentee() {
        return network.anyOf(network.members.subList(network.areAllFounders ? 0 : 1, network.members.size()));
    }

    void night() {
        Node away = absentee();
        trade.rentAtRandom();
        if (network.graceDays == 0) {
            network.audit.excuse(away);
        }
        away.isAsleep = true;
        trade();
        network.pass(network.any(10, 200, 600));
    }

    void partition() {
        if (network.graceDays > 0) {
            network.members.forEach(node -> node.side = network.random.nextInt(2));
            trade();
            network.pass(network.any(10, 200));
        }
    }

    /** One member gathers from another what a third has signed. */
    void audit() {
        trade.rentMany(trade.richest());
        Node auditor = network.anyOf(network.members);
        Node holder = network.anyOf(network.reachedBy(auditor));
        auditor.money.nextAudit();
        for (Node subject : network.members) {
            Value[] held = Stream.of("held_locks", "held_closings", "held_totals")
                    .map(name -> network.call(holder, MoneyMesh.OFFER, name, peer(subject), number(16)))
                    .toArray(Value[]::new);
            network.call(auditor, MoneyMesh.OFFER, "hear_held", held);
            ValueList proofs = (ValueList) network.call(auditor, MoneyMesh.OFFER, "contradictions", peer(subject));
            for (Struct proof : proofs.elements(Struct.class)) {
                assertFalse(
                        ((ValueList) proof.get("culprits")).elements().contains(peer(subject)),
                        "an audit accuses an honest member");
            }
        }
    }

    void quietDays() {
        network.passDays(network.any(1, 2, network.graceDays + 3, network.graceDays + 32));
    }

    void longAbsence() {
        Node away = absentee();
        trade.rentAtRandom();
        Node second = network.members.size() > 3 && network.oneIn(2) ? absentee() : away;
        for (Node node : List.of(away, second)) {
            node.isAsleep = true;
            network.audit.excuse(node);
            trade();
        }
        network.passDays(network.graceDays + network.any(1, 3, 3, 16));
        whileOthersTrade(() -> arrive(away));
    }

    private void whileOthersTrade(Runnable arrival) {
        if (network.graceDays > 0 && network.oneIn(2)) {
            trade.rentAround(arrival);
        } else {
            if (network.oneIn(2)) {
                trade();
            }
            arrival.run();
        }
    }

    void newcomer() {
        if (network.members.size() < network.mesh.nodes.size()) {
            Node newcomer = network.mesh.nodes.get(network.members.size());
            trade();
            network.passDays(network.any(0, network.graceDays + 3));
            whileOthersTrade(() -> {
                network.members.add(newcomer);
                network.audit.excuse(newcomer);
                newcomer.journal.clear();
                newcomer.start();
                arrive(newcomer);
            });
        } else {
            longAbsence();
        }
    }

    private void arrive(Node node) {
        node.isAsleep = false;
        for (Node other : network.reachedBy(node)) {
            other.money.leave(peer(node));
            other.join(peer(node));
        }
        network.pass(network.any(2, 7, 30, 100));
        network.mayRestart(node);
    }

    /** A node that is alone, or whose clock is wrong, could miss a conflict or a deadline. */
    void isolation() {
        if (network.graceDays > 0 && network.areAllFounders && network.members.size() > 3) {
            Node node = absentee();
            trade.rentAtRandom();
            node.clockAheadMillis = 60_000L * network.any(0, -10, -3, 3, 10);
            node.side = node.clockAheadMillis == 0 ? 1 : 0;
            network.pass(30);
            assertFalse(node.money.isAwake(), "a node counts as online although it is alone, or its clock is wrong");
        }
    }

    void lostDisk() {
        Node node = absentee();
        List<byte[]> backup = List.copyOf(node.journal);
        trade();
        trade.rentMany(node);
        network.passDays(network.any(0, 0, network.graceDays + 3));
        network.audit.excuse(node);
        node.journal = new ArrayList<>(network.oneIn(2) ? backup : List.of());
        node.start();
        List<Node> others = network.reachedBy(node);
        node.journal.addAll(RestoredAccount.journal(
                node.clockMillis(),
                node.clockMillis(),
                network.oneIn(2),
                others.stream().map(FuzzedNetwork::peer).toList()));
        node.start();
        for (Node other : others) {
            assertEquals(
                    Value.Absent.INSTANCE,
                    network.call(node, MoneyMesh.OFFER, "next_lock"),
                    "a restored node pays before all have answered");
            RestoredAccount account = RestoredAccount.of(node.money);
            other.money.signedBy(peer(node)).forEach(account::recall);
            account.answered(peer(other));
            account.conclude();
            network.mayRestart(node);
            closeAgain(node);
        }
        RestoredAccount account = RestoredAccount.of(node.money);
        if (!account.silent().isEmpty()
                && others.stream().map(FuzzedNetwork::peer).noneMatch(account.silent()::contains)) {
            account.confirm(); // strangers that it has paid never answer
        }
        if (network.oneIn(2)) {
            trade.rentMany(node);
        }
    }

    /** Consumers ask a restored provider for closings that it may have forgotten. */
    private void closeAgain(Node provider) {
        for (TrueBalances.Entry entry : network.truth.entries) {
            Hash id = entry.lock.id();
            if (entry.paid == entry.cap
                    && entry.lock.provider().equals(peer(provider))
                    && network.call(provider, id, "own_closing", id, number(0)) instanceof Struct closing) {
                provider.hear(closing);
            }
        }
    }
}
