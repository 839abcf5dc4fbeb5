package io.omerta.scenarios.run.compare;

import io.omerta.reports.text.NumberText;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.ReplicationRecord;
import io.omerta.scenarios.run.ScenarioReplication;
import io.omerta.sim.replication.CancellationToken;
import io.omerta.sim.replication.Replications;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds where two runs part. The marks of their traces tell within which stretch of events; both are run again, and only
 * that stretch is compared event by event.
 *
 * <p>One more event that is scheduled, such as a late fault, gives the others of its source other numbers long before anything
 * else changes. Such events count as alike, unless no others differ.
 */
public final class RunComparison {
    private static final int EVENTS_BEFORE = 3;
    private static final int EVENTS_IN_DIGEST = 1 << 12;

    /** One side of a comparison: what was recorded, and how to run it again. */
    public record Side(String name, List<ReplicationRecord> traces, ScenarioOfVariant scenarios) {
        public Side {
            traces = List.copyOf(traces);
        }
    }

    /** Finds the scenario of a variant. */
    @FunctionalInterface
    public interface ScenarioOfVariant {
        Scenario of(String variant);
    }

    /**
     * Where two runs part.
     *
     * @param variant variant in which they first differ
     * @param replication replication in which they first differ
     * @param common events before it, the last one last
     * @param first first event of the one side that differs, or null if its trace had ended
     * @param second the same of the other side
     * @param renumbered an earlier event, the first to which its source has given another number; null if there is none
     */
    public record Divergence(
            String variant,
            int replication,
            List<TracedEvent> common,
            @Nullable TracedEvent first,
            @Nullable TracedEvent second,
            @Nullable TracedEvent renumbered) {
        public Divergence {
            common = List.copyOf(common);
        }

        /** Of the two that differ; null if there is none. */
        @Nullable
        TracedEvent earlier() {
            return first == null || (second != null && second.timeNanos() < first.timeNanos()) ? second : first;
        }

        /** A sentence about events that differ in their numbers alone, or "". */
        public String numbering() {
            if (renumbered != null) {
                return "From event " + NumberText.count(renumbered.index())
                        + " on, the same events have different sequence numbers, as when one run has scheduled more"
                        + " future events.";
            }
            return isOfNumbers() ? "Only the sequence numbers of events differ." : "";
        }

        private boolean isOfNumbers() {
            return first != null && second != null && first.isLike(second);
        }
    }

    private RunComparison() {}

    /**
     * Compares replication by replication.
     *
     * @return the first difference, or null if every trace that both have is the same
     */
    public static @Nullable Divergence compare(Side one, Side two) {
        return compare(one, two, events -> {});
    }

    /** The same, telling now and then how many events of a replication have been run again. */
    public static @Nullable Divergence compare(Side one, Side two, LongConsumer progress) {
        Map<List<Object>, ReplicationRecord> others = new HashMap<>();
        two.traces().forEach(replication -> others.put(place(replication), replication));
        for (ReplicationRecord mine : one.traces()) {
            ReplicationRecord theirs = others.get(place(mine));
            if (theirs != null && !mine.trace().sha256().equals(theirs.trace().sha256())) {
                return locate(new Rerun(one, mine, progress), new Rerun(two, theirs, progress));
            }
        }
        return null;
    }

    /** The replications of one run that another has too: those that {@link #compare} compares. */
    public static List<ReplicationRecord> common(List<ReplicationRecord> mine, List<ReplicationRecord> theirs) {
        Set<List<Object>> others = theirs.stream().map(RunComparison::place).collect(Collectors.toSet());
        return mine.stream().filter(trace -> others.contains(place(trace))).toList();
    }

    private static List<Object> place(ReplicationRecord replication) {
        return List.of(replication.variant(), replication.trace().index());
    }

    private static Divergence locate(Rerun first, Rerun second) {
        ReplicationRecord mine = first.replication();
        ReplicationRecord theirs = second.replication();
        long stretch = 2 * Math.max(mine.marks().interval(), theirs.marks().interval());
        Divergence exact = within(first, second, mine.marks().commonPrefix(theirs.marks()), stretch, null);
        long alike = exact.isOfNumbers() ? alike(first, second) : -1;
        return alike < 0 ? exact : within(first, second, alike, EVENTS_IN_DIGEST, exact.first());
    }

    /** @param renumbered null if numbers count */
    private static Divergence within(Rerun one, Rerun two, long alike, long stretch, @Nullable TracedEvent renumbered) {
        BiPredicate<TracedEvent, TracedEvent> same = renumbered == null ? TracedEvent::equals : TracedEvent::isLike;
        long from = Math.max(0, alike - EVENTS_BEFORE);
        List<TracedEvent> first = new ArrayList<>();
        List<TracedEvent> second = new ArrayList<>();
        one.run(from, alike + stretch, first::add);
        two.run(from, alike + stretch, second::add);
        int i = 0;
        while (i < first.size() && i < second.size() && same.test(first.get(i), second.get(i))) {
            i++;
        }
        return new Divergence(
                one.replication().variant(),
                one.replication().trace().index(),
                first.subList(Math.max(0, i - EVENTS_BEFORE), i),
                i < first.size() ? first.get(i) : null,
                i < second.size() ? second.get(i) : null,
                renumbered);
    }

    /** How many events, in whole digests, differ in their numbers at most; -1 if all do. Long runs are not run further than needed. */
    private static long alike(Rerun one, Rerun two) {
        for (long most = 16; ; most *= 8) {
            long[] mine = one.digests(most);
            int first = Arrays.mismatch(mine, two.digests(most));
            if (first >= 0) {
                return (long) first * EVENTS_IN_DIGEST;
            }
            if (mine.length < most) {
                return -1;
            }
        }
    }

    private record Rerun(Side side, ReplicationRecord replication, LongConsumer progress) {
        /** Of the events without their numbers. */
        long[] digests(long most) {
            List<Long> digests = new ArrayList<>();
            run(0, most * EVENTS_IN_DIGEST, event -> {
                if (event.index() % EVENTS_IN_DIGEST == 0) {
                    digests.add(0L);
                }
                int last = digests.size() - 1;
                digests.set(last, event.addedTo(digests.get(last)));
            });
            return digests.stream().mapToLong(Long::longValue).toArray();
        }

        void run(long from, long to, Consumer<TracedEvent> events) {
            CancellationToken enough = new CancellationToken();
            ScenarioReplication.TraceWatch watch = (index, kernel) -> {
                kernel.trace().observe((i, time, source, counter, type, target, a, b, c) -> {
                    if (i >= from && i < to) {
                        events.accept(
                                new TracedEvent(i, time, source, counter, kernel.eventTypeName(type), target, a, b, c));
                    } else if (i >= to) {
                        enough.cancel(); // takes effect at the next mark
                    }
                });
                return () -> {};
            };
            Replications.run(
                    replication.trace().seed(),
                    1,
                    1,
                    new ScenarioReplication(side.scenarios().of(replication.variant()), watch),
                    (completed, total, done) -> progress.accept(done),
                    enough);
        }
    }
}
