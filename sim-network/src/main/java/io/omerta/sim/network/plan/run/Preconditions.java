package io.omerta.sim.network.plan.run;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.books.Jury;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.MoveKind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The cases of guarantees-v2.md, "What is not guaranteed", that a world's hours can cause. Each excuses only the money that it touches. */
final class Preconditions {
    /** A provider waits for the last receipt before it closes. */
    private static final long CLOSING_SECONDS = 60;

    private static final String PARTITION = "a change of shift without an overlap is a partition";
    private static final String EARLY_START = "a provider that begins at once risks its allowance on a double spend";

    private final V2Arena arena;
    private final LossAudit audit;
    private final List<MoneyLock> locks;
    private final Shifts shifts;

    Preconditions(V2Arena arena, LossAudit audit, List<MoneyLock> locks) {
        this.arena = arena;
        this.audit = audit;
        this.locks = locks;
        this.shifts = new Shifts(arena);
    }

    /** Why ledgers may together confirm so much more than exists; empty if that breaks a guarantee. */
    Optional<String> unmetForCreated(long micros) {
        return splitLocks(Preconditions::follows).stream()
                                .mapToLong(audit::mostPaidMicros)
                                .sum()
                        < micros
                ? Optional.empty()
                : Optional.of(PARTITION);
    }

    /** Why the provider of these rentals may lose so much more than its bound; empty if that breaks a guarantee. */
    Optional<String> unmetForProvider(long excessMicros, List<Rental> served) {
        List<MoneyLock> split = splitLocks((lock, source) -> follows(lock, source)
                || (lock.account().equals(source.provider()) && audit.mostPaidMicros(source) > 0));
        Map<String, Long> excused = new LinkedHashMap<>();
        long risked = unboundedRiskMicros(served);
        for (Rental rental : served) {
            long lost = audit.lostMicros(rental);
            Optional<String> unmet = lost > 0 ? unmet(rental, split) : Optional.empty();
            if (unmet.isPresent()) {
                excused.merge(unmet.get(), lost, Long::sum);
            } else if (lost > 0 && risked > 0 && isVoidedEarly(rental)) {
                excused.merge(EARLY_START, Math.min(lost, risked), Long::sum);
                risked -= lost;
            }
        }
        return excused.values().stream().mapToLong(Long::longValue).sum() < excessMicros
                ? Optional.empty()
                : Optional.of(String.join(", and ", excused.keySet()));
    }

    /** The bound of a challenge without {@code lock} may leave out double spending, although two rentals can conflict too. */
    private long unboundedRiskMicros(List<Rental> served) {
        Challenge challenge = arena.challenge;
        if (challenge.means().moves().contains(MoveKind.LOCK)) {
            return 0;
        }
        long traded = challenge.bound().addsTrades()
                ? 0
                : served.stream().mapToLong(audit::earnedMicros).sum();
        return challenge.world().allowanceMicros() + traded - challenge.bound().fixedMicros();
    }

    private boolean isVoidedEarly(Rental rental) {
        return rental.beganEarly()
                && audit.earnedMicros(rental) == 0
                && !arena.money(rental.provider)
                        .books()
                        .conflicts(rental.lock().lock)
                        .isEmpty();
    }

    private Optional<String> unmet(Rental rental, List<MoneyLock> split) {
        if (split.contains(rental.lock().lock)) {
            return Optional.of(PARTITION);
        }
        if (!arena.relay.reach().survives(rental.provider, rental.endedSeconds() + CLOSING_SECONDS)) {
            return Optional.of("the provider left before its closing reached a member that stays");
        }
        return lacksQuorum(rental)
                ? Optional.of("less than a fifth of the jury saw the lock before its conflict and has stayed")
                : Optional.empty();
    }

    /** The locks on which shifts disagree, and all that depend on them. */
    private List<MoneyLock> splitLocks(BiPredicate<MoneyLock, MoneyLock> dependsOn) {
        List<MoneyLock> split =
                new ArrayList<>(locks.stream().filter(shifts::disagreeOn).toList());
        for (int i = 0; i < split.size(); i++) {
            MoneyLock source = split.get(i);
            split.addAll(locks.stream()
                    .filter(lock -> !split.contains(lock) && dependsOn.test(lock, source))
                    .toList());
        }
        return split;
    }

    private static boolean follows(MoneyLock lock, MoneyLock earlier) {
        return Objects.equals(earlier.id(), lock.before());
    }

    /** Whether a node that was offline cannot learn that the rental's lock was first, although the provider saw that. */
    private boolean lacksQuorum(Rental rental) {
        MoneyLock lock = rental.lock().lock;
        List<Integer> saw = shifts.onlineBeforeConflict(lock).orElse(List.of());
        Challenge.World world = arena.challenge.world();
        Set<PeerId> telling = IntStream.range(0, arena.nodes())
                .filter(node -> world.stays(node)
                        && (saw.contains(node) || audit.view(node, lock).isConfirmed()))
                .mapToObj(arena.members::peer)
                .collect(Collectors.toCollection(TreeSet::new));
        return saw.contains(rental.provider)
                && IntStream.range(0, arena.nodes())
                        .filter(node -> world.stays(node) && !telling.contains(arena.members.peer(node)))
                        .anyMatch(node -> !Jury.of(
                                        arena.members.peer(node),
                                        arena.money(node).belief(),
                                        1,
                                        arena.clockSeconds())
                                .isFifth(telling));
    }
}
