package io.omerta.scenarios.hunt;

import io.omerta.scenarios.load.Adversary;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.fault.ChosenFault;
import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.schema.text.NearestMatch;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The faults that the fuzzer may add to one run: which kinds, how many, and until when. Immutable. */
public final class FaultModel {
    /** Faults in one run. */
    public static final int MOST = 20;

    private static final int USUAL = 3;
    private static final int UNLIMITED = Integer.MAX_VALUE;
    private static final long NEVER = Long.MAX_VALUE;

    /** Up to three faults of the default kinds, at any time. */
    public static final FaultModel DEFAULT = of(List.of(), null, null);

    static final FaultModel NONE = of(List.of("none"), null, null);

    private final Map<FaultKind, Integer> limits;
    private final int total;
    private final long healedNanos;
    private final Given given;

    /** What the user has said. */
    private record Given(boolean kinds, boolean total) {}

    /** Only these are injected unless kinds are named. */
    private final Set<FaultKind> unasked;

    private FaultModel(
            Map<FaultKind, Integer> limits, int total, long healedNanos, Given given, Set<FaultKind> unasked) {
        this.unasked = unasked;
        this.limits = limits;
        this.total = total;
        this.healedNanos = healedNanos;
        this.given = given;
    }

    /**
     * Reads a fault model as the command line gives it.
     *
     * @param kinds each {@code KIND} or {@code KIND=N}, or the one word {@code none}; empty for the default kinds
     * @param total faults in one run; null for three, or for the sum of the given numbers if that is more
     * @param healedNanos when all faults but {@code crash-stop} have ended; null for no such time
     * @throws InvalidInputException if a kind is unknown or repeated, or a number is out of range
     */
    public static FaultModel of(List<String> kinds, @Nullable Integer total, @Nullable Long healedNanos) {
        Map<FaultKind, Integer> limits = new EnumMap<>(FaultKind.class);
        if (kinds.isEmpty()) {
            Stream.of(FaultKind.values()).filter(FaultKind::isDefault).forEach(kind -> limits.put(kind, UNLIMITED));
        } else if (!kinds.equals(List.of("none"))) {
            kinds.forEach(text -> read(text, limits));
        }
        int sum = limits.values().stream()
                .mapToInt(limit -> limit == UNLIMITED ? 1 : limit)
                .sum();
        int most = total != null ? total : kinds.isEmpty() ? USUAL : Math.min(MOST, Math.max(USUAL, sum));
        if (most < 1 || most > MOST) {
            throw new InvalidInputException("--max-faults is " + most + "; give 1 to " + MOST + ", or --faults none");
        }
        return new FaultModel(
                limits,
                most,
                healedNanos == null ? NEVER : healedNanos,
                new Given(!kinds.isEmpty(), total != null),
                EnumSet.allOf(FaultKind.class));
    }

    /** As a hunt reads it: the kinds beyond plans too, unless kinds are named; and any number, unless either is given. */
    FaultModel widened() {
        Map<FaultKind, Integer> all = new EnumMap<>(limits);
        Stream.of(FaultKind.values())
                .filter(kind -> kind.isBeyondPlans() && !given.kinds() && unasked.contains(kind))
                .forEach(kind -> all.put(kind, UNLIMITED));
        return new FaultModel(all, given.kinds() || given.total() ? total : UNLIMITED, healedNanos, given, unasked);
    }

    /** The same with only some of the default kinds, unless kinds are named. */
    FaultModel usually(Set<FaultKind> kinds) {
        Map<FaultKind, Integer> kept = new EnumMap<>(FaultKind.class);
        kept.putAll(limits);
        kept.keySet().removeIf(kind -> !given.kinds() && !kinds.contains(kind));
        return new FaultModel(kept, total, healedNanos, given, kinds);
    }

    /** Another model for the same workload. */
    FaultModel replacedBy(FaultModel other) {
        return other.usually(unasked);
    }

    boolean namesKinds() {
        return given.kinds();
    }

    /** Whether a run may have any number of faults. */
    boolean isUnlimited() {
        return total == UNLIMITED;
    }

    /** The part of a scenario's {@code adversary} block that the fuzzer can inject. */
    static FaultModel of(Adversary adversary) {
        Map<String, Long> named = adversary.faults();
        Long total = adversary.maxFaults();
        if (named == null) {
            return of(List.of(), total == null ? null : total.intValue(), adversary.healByNanos());
        }
        List<String> kinds = Stream.of(FaultKind.values())
                .map(FaultKind::word)
                .filter(named::containsKey)
                .map(kind -> kind + "=" + named.get(kind))
                .toList();
        long most = total != null
                ? total
                : named.values().stream().mapToLong(Long::longValue).sum();
        return of(
                kinds.isEmpty() ? List.of("none") : kinds,
                (int) Math.max(1, Math.min(MOST, most)),
                adversary.healByNanos());
    }

    /** The most faults of each kind, by its name. */
    Map<String, Long> limits() {
        Map<String, Long> named = new LinkedHashMap<>();
        limits.forEach((kind, limit) -> named.put(kind.word(), (long) Math.min(total, limit)));
        return named;
    }

    private static void read(String text, Map<FaultKind, Integer> limits) {
        String[] parts = text.strip().split("\\s*=\\s*", 2);
        List<String> words = Stream.of(FaultKind.values()).map(FaultKind::word).toList();
        if (!words.contains(parts[0])) {
            throw new InvalidInputException("--faults: unknown kind \"" + parts[0] + "\"; "
                    + NearestMatch.hint(parts[0], words) + ", or none alone");
        }
        if (parts.length == 2 && !(parts[1].matches("[1-9][0-9]?") && Integer.parseInt(parts[1]) <= MOST)) {
            throw new InvalidInputException("--faults: \"" + text + "\" needs a number from 1 to " + MOST
                    + "; kinds that are not named are not injected");
        }
        if (limits.put(
                        FaultKind.values()[words.indexOf(parts[0])],
                        parts.length == 2 ? Integer.parseInt(parts[1]) : UNLIMITED)
                != null) {
            throw new InvalidInputException(
                    "--faults names " + parts[0] + " twice; write it once, such as " + parts[0] + "=2");
        }
    }

    /** Whether the user has said nothing. Otherwise each fault but a partition strikes one node, so that numbers count nodes. */
    public boolean isDefault() {
        return !given.kinds() && !given.total() && healedNanos == NEVER;
    }

    int total() {
        return total;
    }

    long healedNanos() {
        return healedNanos;
    }

    /** The kinds that a run with these faults can still get. */
    List<FaultKind> after(List<FaultKind> present) {
        return present.size() >= total
                ? List.of()
                : limits.entrySet().stream()
                        .filter(limit -> Collections.frequency(present, limit.getKey()) < limit.getValue())
                        .map(Map.Entry::getKey)
                        .toList();
    }

    /** Whether a simplified finding is still within the model: no fault has lost its end, and the time to recover is as long. */
    boolean allowsShrinking(Scenario found, Scenario smaller) {
        Predicate<Fault> unhealed = fault -> fault.healedAt() > healedNanos;
        List<Class<?>> before = permanentKinds(found);
        List<Class<?>> after = permanentKinds(smaller);
        return after.stream()
                        .allMatch(kind -> Collections.frequency(after, kind) <= Collections.frequency(before, kind))
                && (healedNanos == NEVER
                        || (count(smaller, unhealed) <= count(found, unhealed)
                                && Objects.equals(found.durationNanos(), smaller.durationNanos())));
    }

    /** A fault that strikes once ends with its aftermath, however long it waits for that. */
    private static List<Class<?>> permanentKinds(Scenario scenario) {
        return scenario.mesh().faults().stream()
                .filter(fault -> fault instanceof ChosenFault chosen
                        ? chosen.aftermathNanos() == Fault.FOREVER
                                || (!chosen.choice().isSingle() && fault.duration() == Fault.FOREVER)
                        : fault.duration() == Fault.FOREVER)
                .<Class<?>>map(fault -> fault instanceof ChosenFault.CrashAfter ? Fault.Crash.class : fault.getClass())
                .toList();
    }

    private static long count(Scenario scenario, Predicate<Fault> test) {
        return scenario.mesh().faults().stream().filter(test).count();
    }

    @Override
    public String toString() {
        long most = Math.min(
                total, limits.values().stream().mapToLong(Integer::longValue).sum());
        return limits.isEmpty()
                ? "none"
                : (isUnlimited() ? "any number" : "up to " + most) + " per run of "
                        + limits.entrySet().stream()
                                .map(limit -> limit.getKey().word()
                                        + (limit.getValue() == UNLIMITED ? "" : "=" + limit.getValue()))
                                .collect(Collectors.joining(", "))
                        + (healedNanos == NEVER ? "" : "; healed by " + VirtualTime.format(healedNanos));
    }
}
