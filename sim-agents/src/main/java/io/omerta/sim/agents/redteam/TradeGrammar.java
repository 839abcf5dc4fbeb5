package io.omerta.sim.agents.redteam;

import io.omerta.protocol.money.MoneyTerms;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.Move;
import io.omerta.sim.network.plan.MoveKind;
import io.omerta.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Grammar-based generation for protocol v2. Honest nodes discard most independent random moves, so this builds a history of funded trades and then
 * deviates from it near a boundary of the rules: confirmation, firmness, a deadline or the end of the witnesses' term.
 */
final class TradeGrammar implements Grammar {
    private static final long HOUR = MoneyTerms.HOUR;

    private final Challenge challenge;
    private final RandomStream random;
    private final MoveSampler sampler;
    private final List<Challenge.Account> payers;
    private final List<Challenge.Offline> absences;
    private final List<Timetable.Shift> shifts;

    TradeGrammar(Challenge challenge, RandomStream random, MoveSampler sampler, List<Timetable.Shift> shifts) {
        this.shifts = shifts;
        this.challenge = challenge;
        this.random = random;
        this.sampler = sampler;
        this.absences = challenge.world().absences();
        this.payers = challenge.means().accounts().stream()
                .filter(account -> account.moneyMicros() > 0)
                .toList();
    }

    @Override
    public boolean applies() {
        return !payers.isEmpty();
    }

    private boolean allows(MoveKind kind) {
        return challenge.means().moves().contains(kind);
    }

    @Override
    public void trade(List<Move> moves) {
        if (shifts.isEmpty() || random.nextInt(3) > 0) {
            fundAndSpend(moves);
        } else {
            rentAtEnd(sampler.any(shifts), moves);
        }
    }

    /** Adds up to two locks that are small, refunded or paid to the next payer, and then spends the rest. */
    private void fundAndSpend(List<Move> moves) {
        Challenge.Account payer = sampler.any(payers);
        long money = payer.moneyMicros();
        boolean isWitnessed = allows(MoveKind.COUNTERSIGN) && random.nextInt(10) > 0;
        Move next = new Move(MoveKind.LOCK, new TreeMap<>())
                .with("by", payer.name())
                .with(Move.AT, startSeconds(moves));
        next = isWitnessed ? drawn(next, "witnesses", moves) : next;
        for (int steps = sampler.any(isWitnessed ? List.of(1, 1, 1, 1, 2) : List.of(0, 0, 0, 1, 1, 2));
                steps > 0;
                steps--) {
            money -= money / 8;
            boolean isSmall = !allows(MoveKind.LOCK) || random.nextInt(4) < (isWitnessed ? 3 : 1);
            Move lock = lock(
                    allows(MoveKind.LOCK) ? MoveKind.LOCK : MoveKind.RENT, next, isSmall ? money / 8 : money, moves);
            moves.add(
                    isWitnessed && random.nextInt(3) == 0
                            ? lock.with("alone_after", HOUR * (3 + random.nextInt(3)))
                            : lock);
            long at = lock.atSeconds();
            next = next.with("after", lock.text("name"));
            if (!isSmall) {
                at += isWitnessed ? HOUR : 0;
                boolean isRefunded = isWitnessed || random.nextInt(3) == 0;
                moves.add(
                        isRefunded
                                ? claim(lock, at, moves).with("total", 0L).with("last", true)
                                : claim(lock, at, moves));
                next = isRefunded ? next : next.with("by", lock.text("to")).with("after", null);
            }
            at += HOUR * sampler.any(isSmall ? List.of(0, 2, 2, 2) : List.of(1, 1, 2)) + 60 + random.nextInt(600);
            next = next.with(Move.AT, at <= challenge.means().horizonSeconds() ? at : sampler.after(lock.atSeconds()));
        }
        if (allows(MoveKind.LOCK) && random.nextInt(isWitnessed ? 10 : 2) == 0) {
            pay(lock(MoveKind.LOCK, next, money - money / 50, moves), moves);
        } else {
            Move rent = lock(MoveKind.RENT, next, money - money / 50, moves);
            rent = rent.with("to", provider(rent, moves));
            moves.add(isWitnessed ? rent : drawn(rent, "for", moves));
        }
    }

    /** Adds a rental that ends near the end of its provider's shift, when the fewest nodes can confirm its claims. */
    private void rentAtEnd(Timetable.Shift shift, List<Move> moves) {
        Challenge.Account payer = sampler.any(payers);
        long at = Math.max(shift.fromSeconds(), shift.untilSeconds() - random.nextLong(HOUR, 4 * HOUR));
        Move place = new Move(MoveKind.RENT, new TreeMap<>())
                .with("by", payer.name())
                .with(Move.AT, at);
        moves.add(lock(MoveKind.RENT, place, payer.moneyMicros() - payer.moneyMicros() / 50, moves)
                .with("to", shift.node())
                .with("for", near(shift.untilSeconds() - at)));
    }

    /** Mostly at once; among absences, also in the hours before a node goes offline. */
    private long startSeconds(List<Move> moves) {
        if (!absences.isEmpty() && random.nextBoolean()) {
            return Math.max(0, sampler.any(absences).fromSeconds() - random.nextLong(4 * HOUR));
        }
        return random.nextInt(5) > 0 ? 0 : sampler.time(moves);
    }

    /** Mostly the node that saw the money first, or else one that is not a witness. */
    private String provider(Move rent, List<Move> moves) {
        List<String> nodes = new ArrayList<>(challenge.honest());
        nodes.removeAll(rent.names("witnesses", List.of()));
        List<String> preferred = moves.stream()
                .filter(move -> move.kind() == MoveKind.CLAIM)
                .map(claim -> claim.names("told", nodes))
                .findFirst()
                .orElse(nodes);
        return preferred.isEmpty() || random.nextInt(5) == 0 ? rent.text("to") : sampler.any(preferred);
    }

    /** Contradicts or retimes a statement, most often the latest. */
    @Override
    public void deviate(List<Move> moves) {
        List<Move> statements = moves.stream()
                .filter(move -> MoveSampler.isLock(move) || move.kind() == MoveKind.CLAIM)
                .toList();
        if (statements.isEmpty()) {
            return;
        }
        Move first = random.nextInt(3) == 0 ? statements.get(statements.size() - 1) : sampler.any(statements);
        long at = first.atSeconds() + near(HOUR * sampler.any(List.of(0, 0, 1, 1, 1, 2)));
        if (!absences.isEmpty() && random.nextBoolean()) {
            // A node's coming and going are boundaries too.
            Challenge.Offline absence = sampler.any(absences);
            at = Math.max(
                    first.atSeconds(), near(random.nextBoolean() ? absence.fromSeconds() : absence.untilSeconds()));
        }
        if (first.kind() == MoveKind.CLAIM) {
            contradictClaim(first, at, moves);
        } else if (!absences.isEmpty() && random.nextInt(4) == 0) {
            // Among absences, a lock's dates can cost money without any conflict.
            moves.set(moves.indexOf(first), drawn(first, sampler.any(List.of("for", "starts_in", "grace")), moves));
        } else if (allows(MoveKind.LOCK)
                && (first.kind() == MoveKind.LOCK || !allows(MoveKind.WITHHOLD) || random.nextInt(10) > 0)) {
            contradictLock(first, at, moves);
        } else if (random.nextInt(4) > 0) {
            moves.add(drawn(sampler.move(MoveKind.WITHHOLD, sampler.after(first.atSeconds()), moves), "instead", moves)
                    .with("lock", first.text("name")));
        } else {
            moves.set(moves.indexOf(first), sampler.redrawn(first, moves));
        }
    }

    private void contradictClaim(Move first, long at, List<Move> moves) {
        Move lock = named(first.text("lock"), moves).orElseThrow();
        if (random.nextInt(3) == 0) {
            moves.set(
                    moves.indexOf(first),
                    first.with(Move.AT, near(lock.atSeconds() + lock.number("for") + HOUR * (1 + random.nextInt(3)))));
        } else {
            moves.add(claim(lock, at, moves)
                    .with("total", first.find("total") == null ? Long.valueOf(0) : null)
                    .with("told", otherAudience(first)));
        }
    }

    private void contradictLock(Move first, long at, List<Move> moves) {
        int index = moves.indexOf(first);
        Move place = new Move(MoveKind.LOCK, new TreeMap<>())
                .with(Move.AT, at)
                .with("by", first.text("by"))
                .with("after", first.find("after"));
        Move second = lock(
                        MoveKind.LOCK,
                        place,
                        random.nextInt(5) > 0
                                ? first.number("amount")
                                : challenge.means().amountMaxMicros(),
                        moves)
                .with("told", otherAudience(first));
        Move previous = named(first.find("after"), moves).orElse(null);
        if (previous != null && previous.find("alone_after") instanceof Long term) {
            // Each lock is dated on its own side of the end of the term.
            moves.set(index, first.with("starts_in", -HOUR * random.nextInt(3)));
            second = second.with("starts_in", Math.max(0, previous.atSeconds() + term + 60 - at));
        } else if (previous != null && random.nextInt(4) > 0) {
            List<String> witnesses = previous.names("witnesses", List.of()).stream()
                    .filter(challenge.honest()::contains)
                    .toList();
            moves.set(
                    index,
                    first.with(
                            "asked",
                            witnesses.isEmpty()
                                    ? null
                                    : sampler.some(witnesses, 1 + random.nextInt(witnesses.size()))));
        } else if (random.nextInt(5) == 0) {
            moves.set(index, drawn(first, "starts_in", moves));
        }
        pay(second, moves);
    }

    /** Some of the nodes that a statement does not reach at once; null for all nodes. */
    private @Nullable List<String> otherAudience(Move first) {
        List<String> others = new ArrayList<>(challenge.honest());
        others.removeAll(
                first.kind() == MoveKind.RENT
                        ? List.of(first.text("to"))
                        : first.names("told", sampler.some(others, 1)));
        return others.isEmpty() ? null : random.nextInt(4) > 0 ? others : sampler.some(others, 1);
    }

    /** Within the longest delay of gossip. */
    private long near(long seconds) {
        return Math.abs(
                seconds + (random.nextBoolean() ? sampler.step(HOUR / 2) : random.nextLong(-HOUR / 2, HOUR / 2)));
    }

    private void pay(Move lock, List<Move> moves) {
        moves.add(lock);
        moves.add(claim(lock, lock.atSeconds(), moves));
    }

    private Move lock(MoveKind kind, Move place, long micros, List<Move> moves) {
        Move lock = drawn(drawn(new Move(kind, place.values()), "name", moves), "to", moves)
                .with("amount", sampler.bounded(kind.field("amount"), micros))
                .with("grace", sampler.isGraceUsual(kind) ? Boolean.TRUE : null);
        return kind == MoveKind.LOCK
                        && MoveSampler.isDelayed(moves)
                        && place.names("witnesses", List.of()).isEmpty()
                ? drawn(lock, "told", moves)
                : lock;
    }

    private Move claim(Move lock, long at, List<Move> moves) {
        Move claim = new Move(MoveKind.CLAIM, new TreeMap<>())
                .with(Move.AT, at)
                .with("lock", lock.text("name"))
                .with("last", random.nextBoolean());
        return lock.values().containsKey("told") ? claim.with("told", lock.find("told")) : drawn(claim, "told", moves);
    }

    private Move drawn(Move move, String field, List<Move> moves) {
        return move.with(field, sampler.value(move.kind().field(field), move, moves));
    }

    private static Optional<Move> named(@Nullable Object name, List<Move> moves) {
        return moves.stream()
                .filter(move -> MoveSampler.isLock(move) && move.text("name").equals(name))
                .findFirst();
    }
}
