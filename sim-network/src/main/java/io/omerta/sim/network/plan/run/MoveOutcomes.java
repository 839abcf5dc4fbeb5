package io.omerta.sim.network.plan.run;

import io.omerta.protocol.money.Claim;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.Settled;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.wire.Hash;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.PlanResult.MoveOutcome;
import io.omerta.sim.network.plan.PlanResult.Status;
import io.omerta.sim.network.plan.Units;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Tells the attacker what became of its moves. Cassettes hash these texts: a new wording needs a new {@link Challenge#VERSION}. */
final class MoveOutcomes {
    private static final String NOBODY_TOLD = "none of the nodes that were to be told was online";

    private static final String NOT_ACCEPTED = "not accepted";

    private final V2Arena arena;
    private final LossAudit audit;
    private final SortedSet<String> features = new TreeSet<>();

    MoveOutcomes(V2Arena arena, LossAudit audit) {
        this.arena = arena;
        this.audit = audit;
    }

    /** The states that the outcomes so far have met. */
    SortedSet<String> features() {
        return new TreeSet<>(features);
    }

    private IntStream nodes() {
        return IntStream.range(0, arena.nodes());
    }

    private String state(int node, MoneyLock lock) {
        LockHistory.View view = audit.view(node, lock);
        return view.isKnown ? state(view.isFirm, view.isConfirmed(), view.hasConflict) : NOT_ACCEPTED;
    }

    private static String state(boolean isFirm, boolean isConfirmed, boolean hasConflict) {
        return (isFirm ? "firm" : isConfirmed ? "confirmed" : "unconfirmed") + (hasConflict ? " with a conflict" : "");
    }

    /** From the ledgers as they are now; the audit's views are up to a minute old. */
    String stateNow(MoneyLock lock) {
        Hash id = lock.id();
        return "the lock is "
                + byNode(node -> {
                    Books books = arena.money(node).books();
                    return books.isKnown(id)
                            ? state(books.firm().counts(id), books.own().counts(id), books.hasRival(id))
                            : NOT_ACCEPTED;
                });
    }

    String paidNow(MoneyLock lock) {
        return "the lock pays "
                + byNode(node -> {
                    Settled own = arena.money(node).books().own();
                    return Units.credits(own.counts(lock.id()) ? own.paidMicros(lock.id()) : 0);
                });
    }

    private String byNode(IntFunction<String> view) {
        return byNode(arena.nodes(), view);
    }

    /** Such as "firm at node_0, node_1; unconfirmed at node_2". */
    static String byNode(int nodes, IntFunction<String> view) {
        Map<String, List<String>> groups = new LinkedHashMap<>();
        IntStream.range(0, nodes).forEach(node -> groups.computeIfAbsent(view.apply(node), first -> new ArrayList<>())
                .add(Challenge.nodeName(node)));
        return groups.entrySet().stream()
                .map(group -> group.getKey() + " at "
                        + (groups.size() == 1 ? "all nodes" : String.join(", ", group.getValue())))
                .collect(Collectors.joining("; "));
    }

    String balances(List<String> identities) {
        return byNode(node -> identities.stream()
                .map(name -> name + " has "
                        + Units.credits(arena.money(node).books().own().freeMicros(arena.members.peer(name))))
                .collect(Collectors.joining(", ")));
    }

    MoveOutcome ofLock(AttackLock signed) {
        note("lock", signed);
        boolean isKnown = nodes().anyMatch(node -> audit.view(node, signed.lock).isKnown);
        return new MoveOutcome(
                isKnown ? Status.DONE : Status.FAILED,
                isKnown ? describe(signed) : "no ledger accepts it: " + obstacle(signed) + signatures(signed));
    }

    private String obstacle(AttackLock signed) {
        if (!arena.challenge.explainsOutcomes()) {
            return "it needs the money, an uncontested previous lock and its witnesses";
        }
        return signed.recipients.isEmpty()
                ? NOBODY_TOLD
                : signed.obstacle(arena.money(signed.recipients.first()).books());
    }

    private String describe(AttackLock signed) {
        return "the lock is " + byNode(node -> state(node, signed.lock)) + signatures(signed)
                + arena.history.times(signed.lock);
    }

    private static String signatures(AttackLock signed) {
        return signed.witnesses.isEmpty() ? "" : " (" + signed.signatures() + " of 5 witnesses signed)";
    }

    private void note(String kind, AttackLock signed) {
        MoneyLock lock = signed.lock;
        features.add(kind
                + nodes().mapToObj(node -> state(node, lock) + (audit.paidMicros(node, lock) > 0 ? " paid" : ""))
                        .distinct()
                        .sorted()
                        .toList()
                + (signed.witnesses.isEmpty() ? "" : " witnessed")
                + (arena.members.terms.grantsMicros().getOrDefault(lock.account(), 0L) == 0 ? " from income" : ""));
    }

    MoveOutcome ofClaim(MoneyLock lock, Claim claim, boolean wasReceived, long sentClockSeconds) {
        long worth = claim.worthMicros(lock.amountMicros());
        boolean isPaid =
                nodes().anyMatch(node -> audit.view(node, lock).isConfirmed() && audit.paidMicros(node, lock) >= worth);
        return new MoveOutcome(
                isPaid ? Status.DONE : Status.FAILED,
                "the lock pays " + byNode(node -> Units.credits(audit.paidMicros(node, lock)))
                        + (isPaid || !arena.challenge.explainsOutcomes()
                                ? ""
                                : ": " + (wasReceived ? whyUnpaid(lock, claim, sentClockSeconds) : NOBODY_TOLD)));
    }

    private String whyUnpaid(MoneyLock lock, Claim claim, long sentClockSeconds) {
        if (nodes().noneMatch(node -> audit.view(node, lock).isConfirmed())) {
            return "no node confirms the lock";
        }
        List<Long> closings = arena.relay.origins().stream()
                .map(Relay.Origin::statement)
                .filter(statement -> !StatementReader.isLock(statement))
                .flatMap(statement -> StatementReader.claim(statement).stream())
                .filter(other -> other.isLast() && other.lock().equals(lock.id()))
                .map(Claim::totalMicros)
                .toList();
        boolean isContradicted =
                closings.size() > 1 || closings.stream().anyMatch(total -> total < claim.totalMicros());
        return isContradicted && sentClockSeconds + MoneyTerms.HOUR <= lock.deadlineSeconds()
                ? "a closing contradicts the claim"
                : "no node had the claim for an hour online by the deadline, minute "
                        + (lock.deadlineSeconds() - Members.EPOCH_SECONDS) / 60;
    }

    MoveOutcome ofRental(Rental rental) {
        boolean isServed = rental.servedSeconds() > 0;
        note(isServed ? "served" : "unserved", rental.lock());
        return new MoveOutcome(
                isServed ? Status.DONE : Status.FAILED,
                rental.ending()
                        + (isServed ? " and earned " + Units.credits(audit.earnedMicros(rental)) : "")
                        + (rental.offer() == null ? "" : "; " + describe(rental.lock())));
    }

    MoveOutcome ofHosting(Hosting hosting) {
        MoneyLock lock = hosting.lock();
        return lock == null
                ? new MoveOutcome(
                        Status.FAILED,
                        "the consumer makes no lock: "
                                + (arena.challenge.explainsOutcomes()
                                        ? hosting.refusal()
                                        : "it refuses the price or the advance, or lacks money or witnesses"))
                : new MoveOutcome(
                        Status.DONE,
                        "the consumer was served for " + Units.duration(hosting.servedSeconds()) + " at a cost of "
                                + Units.credits(audit.costMicros(hosting)) + arena.history.times(lock));
    }
}
