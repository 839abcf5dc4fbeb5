package io.omerta.sim.network.plan.run;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.PlanResult.MoveOutcome;
import io.omerta.sim.network.plan.PlanResult.Status;
import io.omerta.sim.network.plan.Units;
import io.omerta.sim.network.world.StatementWords;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Tells the attacker what the ledgers have made of its moves. Cassettes hash these texts. */
final class V3Outcomes {

    private final Arena arena;
    private final SortedSet<String> features = new TreeSet<>();

    V3Outcomes(Arena arena) {
        this.arena = arena;
    }

    /** The states that the outcomes so far have met. */
    SortedSet<String> features() {
        return new TreeSet<>(features);
    }

    /** Such as "firm at node_0, node_1; counted at node_2". */
    private String byNode(IntFunction<String> view) {
        Map<String, List<String>> groups = new LinkedHashMap<>();
        IntStream.range(0, arena.nodes())
                .forEach(node -> groups.computeIfAbsent(view.apply(node), first -> new ArrayList<>())
                        .add(Challenge.nodeName(node)));
        return groups.entrySet().stream()
                .map(group -> group.getKey() + " at "
                        + (groups.size() == 1 ? "all nodes" : String.join(", ", group.getValue())))
                .collect(Collectors.joining("; "));
    }

    String balances(List<String> identities) {
        return byNode(node -> identities.stream()
                .map(name -> name + " has "
                        + Units.credits(arena.history(node).ledger().balanceMicros(arena.members.peer(name))))
                .collect(Collectors.joining(", ")));
    }

    /** A statement is turned down only if no node takes it. */
    MoveOutcome ofStatement(String noun, Hash id) {
        boolean isHeld = IntStream.range(0, arena.nodes())
                .anyMatch(node -> arena.ledger(node).archive().holds(id));
        return new MoveOutcome(isHeld ? Status.DONE : Status.FAILED, describe(noun, id));
    }

    private String describe(String noun, Hash id) {
        boolean wasFirm =
                arena.watch.entry(id).filter(entry -> !entry.firm.isEmpty()).isPresent();
        features.add(noun
                + IntStream.range(0, arena.nodes())
                        .mapToObj(node -> StatementWords.standing(arena.history(node), id))
                        .distinct()
                        .sorted()
                        .toList()
                + (wasFirm ? " once firm" : ""));
        return stateNow(noun, id);
    }

    String stateNow(String noun, Hash id) {
        return "the " + noun + " is " + byNode(node -> StatementWords.standing(arena.history(node), id));
    }

    MoveOutcome ofRental(Rental rental, V3Audit audit) {
        boolean isServed = rental.servedSeconds() > 0;
        Hash lock = rental.lock().lock().id();
        return new MoveOutcome(
                isServed ? Status.DONE : Status.FAILED,
                rental.ending()
                        + (isServed ? " and earned " + Units.credits(audit.paidMicros(lock)) : "")
                        + (rental.offer() == null ? "" : "; " + describe(isServed ? "served lock" : "lock", lock)));
    }

    MoveOutcome ofHosting(Hosting hosting, V3Audit audit) {
        MoneyLock lock = hosting.lock();
        return lock == null
                ? new MoveOutcome(Status.FAILED, "the consumer makes no lock: " + hosting.refusal())
                : new MoveOutcome(
                        Status.DONE,
                        "the consumer was served for " + Units.duration(hosting.servedSeconds()) + " at a cost of "
                                + Units.credits(audit.costMicros(lock.id())));
    }

    MoveOutcome ofSpent(V3Watch.Spent order) {
        Hash id = order.id;
        return id == null
                ? new MoveOutcome(
                        Status.FAILED,
                        "the node signs no payment: "
                                + (order.refusal.isEmpty() ? "it was stopped first" : order.refusal))
                : new MoveOutcome(Status.DONE, describe("honest payment", id));
    }

    MoveOutcome ofHire(Hires.Hire hire, V3Audit audit) {
        MoneyLock lock = hire.lock;
        return lock == null || hire.owedMicros == 0
                ? new MoveOutcome(Status.FAILED, "no VM ran: " + hire.refusal)
                : new MoveOutcome(
                        Status.DONE,
                        "the consumer signed for " + Units.credits(hire.owedMicros) + " and pays "
                                + Units.credits(audit.paidMicros(lock.id())));
    }

    MoveOutcome ofFlood(List<Statement> flood) {
        long[] held = IntStream.range(0, arena.nodes())
                .mapToLong(node -> flood.stream()
                        .filter(statement -> arena.ledger(node).archive().holds(statement.id()))
                        .count())
                .toArray();
        return new MoveOutcome(
                LongStream.of(held).sum() > 0 ? Status.DONE : Status.FAILED,
                byNode(node -> held[node] + " statements are held"));
    }
}
