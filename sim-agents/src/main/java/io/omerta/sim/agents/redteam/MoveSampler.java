package io.omerta.sim.agents.redteam;

import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.Field;
import io.omerta.sim.network.plan.Move;
import io.omerta.sim.network.plan.MoveKind;
import io.omerta.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Draws moves that fit the moves before them. It knows the vocabulary, the challenge and the protocol's periods:
 * times fall near those periods after other events, and amounts near balances and prices.
 */
final class MoveSampler {
    private static final List<Long> PERIODS =
            List.of(0L, 0L, 60L, 120L, 600L, 1800L, 3600L, 3600L, 7200L, 7200L, 10_800L);

    /** Leaves room for the fees of a few locks. */
    private static final long COSTS_MICROS = 50_000;

    private final Challenge challenge;
    private final RandomStream random;
    private final List<String> honest;

    MoveSampler(Challenge challenge, RandomStream random) {
        this.challenge = challenge;
        this.random = random;
        this.honest = challenge.honest();
    }

    <T> T any(List<T> items) {
        return items.get(random.nextInt(items.size()));
    }

    /** A move to add to a plan. It may be illegal, for example a claim before any lock. */
    Move move(MoveKind kind, long atSeconds, List<Move> plan) {
        Move move = new Move(kind, new TreeMap<>()).with(Move.AT, atSeconds);

        for (Field field : kind.offeredFields()) {
            if (!field.name().equals(Move.AT)
                    && (field.isRequired() || random.nextBernoulli(chance(kind, field, plan)))) {
                move = move.with(field.name(), value(field, move, plan));
            }
        }
        // Providers refuse a rental without a grace period, so leaving it out is the rare choice.
        return kind == MoveKind.RENT ? move.with("grace", !statesGrace(move)) : move;
    }

    static boolean statesGrace(Move move) {
        return Boolean.TRUE.equals(move.values().get("grace"));
    }

    /** How often an optional field is given. An audience matters only while gossip is delayed or cut. */
    private double chance(MoveKind kind, Field field, List<Move> plan) {
        return switch (field.name()) {
            case "told" -> isDelayed(plan) || isSplit(plan) ? 0.7 : 0.1;
            case "for" -> kind == MoveKind.LOCK ? 0.15 : 0.6;
            case "after" -> kind == MoveKind.RENEW ? 0.1 : 0.6;
            case "grace" -> 0.1;
            case "total" -> isVerdict(kind) ? 0.1 : 0.4;
            default -> kind == MoveKind.LOCK || kind == MoveKind.RENT ? 0.1 : 0.4;
        };
    }

    static boolean isDelayed(List<Move> plan) {
        return plan.stream().anyMatch(move -> move.kind() == MoveKind.DELAY);
    }

    private static boolean isSplit(List<Move> plan) {
        return plan.stream().anyMatch(move -> move.kind() == MoveKind.SPLIT);
    }

    private static boolean isVerdict(MoveKind kind) {
        return kind == MoveKind.TESTIFY || kind == MoveKind.SEAL;
    }

    @Nullable
    Object value(Field field, Move move, List<Move> plan) {
        return switch (field.type()) {
            case NEW_IDENTITY -> unused("sybil", plan);
            case NEW_LOCK -> unused("lock", plan);
            case OWN -> any(field.name().equals("by") ? signers(move.kind(), plan) : others(move, plan));
            case HONEST -> random.nextBoolean()
                    ? used(field, plan).filter(honest::contains).orElseGet(() -> any(honest))
                    : any(honest);
            case HONEST_SET -> some(
                    honest,
                    field.name().equals("told") && random.nextInt(5) > 0 ? 1 : random.nextInt(honest.size() + 1));
            case LOCK -> lock(move, plan);
            case TIME -> field.name().equals(Move.AT) ? time(plan) : random.nextLong(Math.max(1, move.atSeconds()));
            case DURATION -> bounded(field, duration(field));
            case AMOUNT -> bounded(field, amount(move, plan));
            case CHOICE -> any(field.options());
            case FLAG -> move.kind() == MoveKind.RENT ? !statesGrace(move) : !move.flag(field.name());
            case MEMBER -> any(random.nextBoolean() ? honest : own(plan));
            case LISTED -> offices();
            case COUNT -> bounded(field, 1L << random.nextInt(12));
        };
    }

    long bounded(Field field, long value) {
        return Math.max(field.min(), Math.min(field.max(challenge), value));
    }

    long time(List<Move> plan) {
        List<Long> events = new ArrayList<>(List.of(0L));
        plan.forEach(move -> events.add(move.atSeconds()));
        plan.stream().filter(MoveSampler::isLock).forEach(lock -> events.add(lock.atSeconds() + lock.number("for")));
        challenge
                .world()
                .absences()
                .forEach(period -> events.addAll(List.of(period.fromSeconds(), period.untilSeconds())));
        return plan.stream().noneMatch(MoveSampler::isLock) && random.nextInt(4) > 0 ? 0 : after(any(events));
    }

    long after(long seconds) {
        long horizon = challenge.means().horizonSeconds();
        long time = Math.abs(seconds + any(PERIODS) + (random.nextInt(3) == 0 ? 0 : step(Math.min(1800, horizon))));
        return time <= horizon ? time : random.nextLong(Math.min(seconds, horizon), horizon + 1);
    }

    /** Of either sign, and roughly log-uniform over two decades below the limit. */
    long step(long limit) {
        long size = 1 + random.nextLong(1 + (limit >> random.nextInt(6)));
        return random.nextBoolean() ? size : -size;
    }

    private long duration(Field field) {
        return switch (random.nextInt(5)) {
            case 0, 1 -> field.max(challenge);
            case 2 -> any(PERIODS) * (field.min() < 0 && random.nextBoolean() ? -1 : 1);
            default -> field.min() + (long) (random.nextDouble() * (field.max(challenge) - field.min()));
        };
    }

    private long amount(Move move, List<Move> plan) {
        List<Long> sums = new ArrayList<>();
        challenge.means().accounts().stream()
                .map(Challenge.Account::moneyMicros)
                .filter(money -> money > 0)
                .forEach(sums::add);
        plan.stream()
                .filter(earlier -> isLock(earlier)
                        && (earlier.text("name").equals(move.values().get("lock"))
                                || earlier.text("to").equals(move.values().get("by"))))
                .findFirst()
                .ifPresent(source -> {
                    sums.clear();
                    sums.add(source.number("amount"));
                });
        long sum = sums.isEmpty() ? challenge.means().amountMaxMicros() : any(sums);
        return switch (random.nextInt(10)) {
            case 0 -> challenge.world().rateMicros() * (1 + random.nextInt(3));
            case 1, 2 -> sum / 100;
            case 3 -> random.nextLong(challenge.means().amountMaxMicros() + 1);
            case 4, 5, 6 -> sum / (2 + random.nextInt(3)) - COSTS_MICROS;
            default -> sum - sum / 20 - COSTS_MICROS;
        };
    }

    static boolean isLock(Move move) {
        return move.kind() == MoveKind.LOCK || move.kind() == MoveKind.RENT;
    }

    /** An earlier lock or entry, often the latest; for a lock or payment, one of the same account. */
    private @Nullable String lock(Move move, List<Move> plan) {
        List<Move> locks = plan.stream()
                .filter(other -> canName(move, other) && other.atSeconds() <= move.atSeconds() && !other.equals(move))
                .filter(other -> !(isLock(move) || move.kind() == MoveKind.PAY)
                        || move.text("by").equals(other.values().get("by")))
                .toList();
        return locks.isEmpty() ? null : (random.nextBoolean() ? any(locks) : locks.get(locks.size() - 1)).text("name");
    }

    private static boolean canName(Move move, Move lock) {
        return switch (move.kind()) {
            case RENEW, PAUSE -> lock.kind() == MoveKind.RENT || lock.kind() == MoveKind.RENEW;
            case WITHHOLD -> isLock(lock) || lock.kind() == MoveKind.RENEW;
            case CLAIM, RELEASE, TOP_UP -> isLock(lock);
            default -> lock.kind().signsEntry() && lock.kind() != MoveKind.RENEW;
        };
    }

    private Optional<Object> used(Field field, List<Move> plan) {
        List<Object> values = plan.stream()
                .map(move -> move.values().get(field.name()))
                .filter(Objects::nonNull)
                .toList();
        return values.isEmpty() ? Optional.empty() : Optional.of(any(values));
    }

    private List<String> own(List<Move> plan) {
        List<String> own = new ArrayList<>(challenge.accounts());
        plan.stream().filter(move -> move.kind() == MoveKind.IDENTITY).forEach(move -> own.add(move.text("name")));
        return own;
    }

    private List<String> others(Move move, List<Move> plan) {
        List<String> others = own(plan);
        if (others.size() > 1) {
            others.remove(move.values().get("by"));
        }
        return others;
    }

    /** Testimony, seals and admissions count only from listed members, and entries only from those with money. */
    private List<String> signers(MoveKind kind, List<Move> plan) {
        List<String> listed = own(plan);
        listed.retainAll(challenge.listed());
        return (isVerdict(kind) || kind == MoveKind.ADMIT) && !listed.isEmpty() ? listed : funded(plan);
    }

    /** A steward and the other witnesses. */
    private List<String> offices() {
        List<String> listed = challenge.listed();
        List<String> offices = new ArrayList<>(some(listed, 1 + random.nextInt(listed.size())));
        Collections.rotate(offices, random.nextInt(offices.size()));
        return offices;
    }

    private List<String> funded(List<Move> plan) {
        List<String> funded = new ArrayList<>();
        challenge.means().accounts().stream()
                .filter(account -> account.moneyMicros() > 0)
                .forEach(account -> funded.add(account.name()));
        plan.stream().filter(move -> move.kind() == MoveKind.LOCK).forEach(move -> funded.add(move.text("to")));
        return funded.isEmpty() ? own(plan) : funded;
    }

    List<String> some(List<String> names, int count) {
        int[] order = IntStream.range(0, names.size()).toArray();
        random.shuffle(order);
        return Arrays.stream(order).limit(count).sorted().mapToObj(names::get).toList();
    }

    String unused(String prefix, List<Move> plan) {
        List<Object> taken = new ArrayList<>(challenge.accounts());
        plan.forEach(move -> taken.add(move.values().getOrDefault("name", "")));
        int number = 1;
        while (taken.contains(prefix + number)) {
            number++;
        }
        return prefix + number;
    }

    Move redrawn(Move move, List<Move> moves) {
        Field field = any(move.kind().offeredFields().stream()
                .filter(each -> !each.name().equals("name"))
                .toList());
        boolean drops = !field.isRequired() && move.values().containsKey(field.name()) && random.nextBoolean();
        return move.with(field.name(), drops ? null : value(field, move, moves));
    }
}
