package io.omerta.sim.history;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the usual violations of a register without a search, however many operations overlap (Gibbons and Korach, "Testing shared
 * memories", 1997). A value that is written once is held for one stretch of time, its zone. So two such values conflict if each was seen
 * both before and after the other. What it finds is only a suspicion, which {@link RegisterSearch} confirms.
 */
final class Zones {
    /** The results that show one value. */
    private static final class Zone {
        /** In the order of their first results, from 1. */
        final int rank;

        /** The one that ended first; null for the initial value. */
        final @Nullable Operation first;

        /** The one that was called last. */
        @Nullable
        Operation last;

        Zone(int rank, @Nullable Operation first) {
            this.rank = rank;
            this.first = first;
        }

        int from() {
            return first == null ? -1 : first.ended().order();
        }

        int to() {
            return last == null ? -1 : last.called().order();
        }
    }

    /** For each value, the first operation that may have written it, and how many may have. */
    private record Writes(Operation first, int count) {}

    private final Map<@Nullable Object, Writes> writes = new LinkedHashMap<>();
    private final Map<@Nullable Object, Zone> zones = new LinkedHashMap<>();

    /** {@link Zone#from} by rank, and so ascending. */
    private final int[] froms;

    /** A Fenwick tree by rank: the zone with the latest {@link Zone#to}, and the next one. */
    private final @Nullable Zone[] latest;

    private final @Nullable Zone[] runnerUp;

    private Zones(List<Operation> changes) {
        for (Operation change : changes) {
            writes.merge(
                    change.call().value(), new Writes(change, 1), (one, next) -> new Writes(one.first, one.count + 1));
        }
        froms = new int[writes.size() + 2];
        latest = new Zone[froms.length];
        runnerUp = new Zone[froms.length];
        open(null, null);
    }

    /**
     * Up to four results that seem to conflict, in the order of their ends; none if there are no such.
     *
     * @param results the operations that succeeded, in that order
     * @param changes all that may have changed the value, in the order of their calls
     */
    static List<Operation> suspects(List<Operation> results, List<Operation> changes) {
        Zones zones = new Zones(changes);
        for (Operation result : results) {
            List<Operation> suspects = Linearizability.isMismatch(result) ? List.of() : zones.add(result);
            if (!suspects.isEmpty()) {
                return History.results(suspects);
            }
        }
        return List.of();
    }

    private List<Operation> add(Operation result) {
        if (!result.call().is(Call.WRITE)) {
            Object found = Linearizability.sought(result);
            Writes source = writes.get(found);
            List<Operation> suspects = found != null && (source == null || !source.first.mayAffect(result))
                    ? List.of(result)
                    : extend(found, result);
            if (!suspects.isEmpty() || result.call().is(Call.READ)) {
                return suspects;
            }
        }
        return extend(result.call().value(), result);
    }

    private List<Operation> extend(@Nullable Object value, Operation result) {
        Writes source = writes.get(value);
        if (source != null && (source.count > 1 || value == null)) {
            return List.of();
        }
        Zone zone = zones.containsKey(value) ? zones.get(value) : open(value, result);
        if (result.called().order() <= zone.to()) {
            return List.of();
        }
        zone.last = result;
        for (int i = zone.rank; i < latest.length; i += i & -i) {
            promote(i, zone);
        }
        int position = Arrays.binarySearch(froms, 1, zones.size() + 1, zone.to());
        for (int i = -position - 2; i > 0; i -= i & -i) {
            Zone other = zone.equals(latest[i]) ? runnerUp[i] : latest[i];
            if (other != null && other.to() > zone.from()) {
                return Stream.of(zone.first, other.first, other.last, result)
                        .filter(Objects::nonNull)
                        .distinct()
                        .toList();
            }
        }
        return List.of();
    }

    private Zone open(@Nullable Object value, @Nullable Operation first) {
        Zone zone = new Zone(zones.size() + 1, first);
        zones.put(value, zone);
        froms[zone.rank] = zone.from();
        return zone;
    }

    private void promote(int index, Zone zone) {
        Zone best = latest[index];
        Zone second = runnerUp[index];
        if (zone.equals(best)) {
            return;
        }
        if (best == null || zone.to() > best.to()) {
            runnerUp[index] = best;
            latest[index] = zone;
        } else if (second == null || zone.to() > second.to()) {
            runnerUp[index] = zone;
        }
    }
}
