package io.omerta.sim.network.world;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.Fact.Addition;
import io.omerta.protocol.v3.ledger.Fact.Admission;
import io.omerta.protocol.v3.ledger.Fact.Candidate;
import io.omerta.protocol.v3.ledger.Fact.Entry;
import io.omerta.protocol.v3.ledger.Fact.Lock;
import io.omerta.protocol.v3.ledger.Fact.Outcome;
import io.omerta.protocol.v3.ledger.Fact.Payment;
import io.omerta.protocol.v3.ledger.Fact.TopUp;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Judge;
import io.omerta.protocol.v3.ledger.Judge.Cause;
import io.omerta.protocol.v3.ledger.Ledger;
import io.omerta.protocol.v3.ledger.Obstacle;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.stats.Observation;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What the {@link Judge} has found in a run's {@link Dossier}.
 *
 * @param end has every statement
 * @param possible the causes whose assumptions the run has broken
 * @param isCopyLost whether a statement has survived on no disk that stays
 * @param waits of each winner and act that is not decided
 */
public record Ruling(
        History end,
        List<Overturned> overturned,
        List<Cause> possible,
        boolean isCopyLost,
        long forcedTerms,
        List<Obstacle> waits) {
    public static final String NO_COPY = "no copy of a statement has survived";

    /** @param isPossible whether the run has broken the assumption that rules its cause out */
    public record Overturned(Fact fact, Cause cause, boolean isPossible) {}

    /** In words, each decision that was overturned within the assumptions or without a cause. */
    public List<String> violations() {
        return overturned.stream()
                .filter(decision -> !decision.isPossible())
                .map(decision -> "a decision was overturned"
                        + (decision.cause() == Cause.NONE ? ", and " : " within the assumptions: ")
                        + inWords(decision.cause()))
                .toList();
    }

    /** The cause, outside the assumptions, of the loss of a firm payment. */
    public Optional<Cause> causeOf(FirmPayment lost) {
        PeerId payer = ((Entry) requireNonNull(end.fact(lost.id()))).account();
        // Only a payment that still has its place can be waiting for others' money.
        Set<PeerId> behind =
                end.ledger().isOnChain(lost.id()) ? accountsBehind(payer, end.ledger()) : Collections.singleton(payer);
        List<Overturned> found = overturned.stream()
                .filter(decision -> behind.contains(accountOf(decision.fact())))
                .toList();
        return found.stream().allMatch(Overturned::isPossible)
                ? found.stream().map(Overturned::cause).findFirst()
                : Optional.empty();
    }

    /** Why a firm payment could be lost: its {@link #causeOf cause}, or that it would count if every statement had survived. */
    public Optional<String> explain(FirmPayment lost) {
        return causeOf(lost)
                .map(Ruling::inWords)
                .or(() -> Optional.of(NO_COPY).filter(reason -> isCopyLost && !lost.isLostIn(end.ledger())));
    }

    /** Whether a payer's entries can be less than firm because of what waits to be decided. */
    public boolean waitsFor(PeerId payer, History agreed) {
        Set<PeerId> behind = accountsBehind(payer, agreed.firm());
        return Obstacle.all(agreed).keySet().stream().anyMatch(waiting -> behind.contains(accountOf(waiting)));
    }

    /** A payer, all that a ledger makes pay it less than was signed, and so on. */
    private Set<PeerId> accountsBehind(PeerId payer, Ledger ledger) {
        Map<PeerId, Set<PeerId>> debtors = new LinkedHashMap<>();
        end.forEach(fact -> {
            if (fact instanceof Payment payment && ledger.paidMicros(payment.id()) < payment.amountMicros()) {
                debtors.computeIfAbsent(payment.payee(), first -> new LinkedHashSet<>())
                        .add(payment.account());
            } else if (unpaidLock(fact, ledger) instanceof Lock lock) {
                debtors.computeIfAbsent(lock.payee(), first -> new LinkedHashSet<>())
                        .add(lock.account());
            }
        });
        Set<PeerId> accounts = new LinkedHashSet<>();
        Deque<PeerId> open = new ArrayDeque<>(List.of(payer));
        while (!open.isEmpty()) {
            PeerId next = open.remove();
            if (accounts.add(next)) {
                open.addAll(debtors.getOrDefault(next, Collections.emptySet()));
            }
        }
        return accounts;
    }

    private @Nullable Fact unpaidLock(Fact claim, Ledger ledger) {
        return switch (claim) {
            case Outcome outcome when ledger.paidMicros(outcome.lock().id()) < outcome.totalMicros() -> outcome.lock();
            case TopUp topUp when ledger.paidMicros(topUp.lock()) < topUp.totalMicros() -> end.fact(topUp.lock());
            default -> null;
        };
    }

    private static @Nullable PeerId accountOf(Fact fact) {
        return switch (fact) {
            case Candidate candidate -> candidate.slot().account();
            case Admission admission -> admission.member();
            case Addition addition -> addition.member();
            default -> null;
        };
    }

    public static String inWords(Cause cause) {
        return switch (cause) {
            case NONE -> "no statement shows why";
            case FORCED -> "a term was forced";
            case STEWARD -> "the steward was dishonest";
            case WITNESSES -> "over a third of the witnesses lied or were restored";
        };
    }

    /** What still waits, and the way out of the worst wait. */
    public Optional<String> waitsInWords(Function<PeerId, String> name) {
        return waits.stream().max(Comparator.comparing(Obstacle::kind)).map(worst -> {
            String missing = worst.missing().stream().map(name).collect(Collectors.joining(", "));
            String why = switch (worst.kind()) {
                case TESTIMONY -> "testimony is missing from " + missing;
                case SIGN_OFFS -> "sign-offs for the next term are missing from " + missing;
                case SPLIT -> "the witnesses are split between rivals";
                case DIVIDED -> "the witnesses have signed off for different terms";
            };
            return waits.size() + (waits.size() == 1 ? " statement still waits" : " statements still wait")
                    + " to be decided: " + why
                    + (worst.needsForce()
                            ? "; only a forced term ends that"
                            : "; if they never sign, only a forced term ends that");
        });
    }

    /** @param ruling null if the run ended before it was judged */
    public static List<Observation> observations(String prefix, @Nullable Ruling ruling) {
        return List.of(
                count(
                        prefix + ".overturned_by_witnesses",
                        "decisions that witnesses overturned",
                        ruling,
                        each -> each.count(Cause.WITNESSES)),
                count(
                        prefix + ".overturned_by_force",
                        "decisions that a forced term overturned",
                        ruling,
                        each -> each.count(Cause.FORCED)),
                count(
                        prefix + ".overturned_by_steward",
                        "decisions that a steward overturned",
                        ruling,
                        each -> each.count(Cause.STEWARD)),
                count(prefix + ".forced_terms", "forced terms", ruling, Ruling::forcedTerms),
                count(
                        prefix + ".waiting",
                        "statements that are not decided in the end",
                        ruling,
                        each -> each.waits().size()));
    }

    private static Observation count(String name, String label, @Nullable Ruling ruling, ToLongFunction<Ruling> which) {
        return Observation.count(name, label, ruling == null ? Double.NaN : (double) which.applyAsLong(ruling));
    }

    private long count(Cause cause) {
        return overturned.stream().filter(decision -> decision.cause() == cause).count();
    }
}
