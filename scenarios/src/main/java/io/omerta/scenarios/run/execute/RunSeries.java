package io.omerta.scenarios.run.execute;

import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.RunCommandLine;
import io.omerta.scenarios.run.RunContext;
import io.omerta.scenarios.run.RunOutcome;
import io.omerta.scenarios.run.ScenarioRun;
import java.util.List;
import java.util.function.ObjIntConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs several scenarios, each with an outcome of its own, on threads that they share. The thread that ends a scenario's last
 * replication keeps its outcome, while the others go on.
 *
 * @param <K> what is left of an outcome that has been kept
 */
public final class RunSeries<K> {
    /**
     * One of the scenarios.
     *
     * @param scenario has passed {@link EarlyRefusal#check}
     * @param command runs it alone
     * @param keeper is asked for before its first replication
     */
    public record Entry<K>(Scenario scenario, RunCommandLine command, Supplier<Keeper<K>> keeper) {}

    /** Keeps the outcome of one scenario; those of different scenarios work at the same time. */
    public interface Keeper<K> extends AutoCloseable {
        /** Not called if no replication has ended, and once more if it has failed for lack of memory. */
        K keep(RunOutcome outcome);

        @Override
        void close();
    }

    /**
     * What the outcomes do not tell of all together.
     *
     * @param seconds from the beginning of the first until the last was kept
     * @param leftOut replications asked for by the scenarios that an interruption has left without an outcome
     */
    public record Totals(double seconds, int leftOut) {
        /** Of no scenarios. */
        public static final Totals NONE = new Totals(0, 0);
    }

    private final List<Member> members;
    private final RunContext context;
    private final ObjIntConsumer<K> ended;

    /** How many members have been told of. */
    private int told;

    private RunSeries(List<Entry<K>> entries, RunContext context, ObjIntConsumer<K> ended) {
        this.context = context;
        this.ended = ended;
        this.members = entries.stream().map(entry -> new Member(entry)).toList();
    }

    /**
     * Runs them until the end or an interruption.
     *
     * @param context its progress is that of all together
     * @param ended told of each that has a result, with its place in the list: in order, and on the calling thread
     * @throws FailedRun if a replication fails; of several, the first
     */
    public static <K> Totals run(List<Entry<K>> entries, RunContext context, ObjIntConsumer<K> ended) {
        long startedMillis = context.clock().millis();
        RunSeries<K> series = new RunSeries<>(entries, context, ended);
        series.run();
        return new Totals(
                (context.clock().millis() - startedMillis) / 1e3,
                series.members.stream()
                        .filter(member -> member.kept == null)
                        .mapToInt(member -> ScenarioRun.replications(member.entry.scenario()))
                        .sum());
    }

    private void run() {
        try {
            Rounds.run(members.stream().map(member -> member.run).toList(), context, new Rounds.Company() {
                @Override
                public void before(int run) {
                    members.get(run).begin();
                }

                @Override
                public void completed(int run) {
                    members.get(run).keep();
                }

                @Override
                public void meanwhile() {
                    tell(false);
                }
            });
            members.forEach(Member::keep);
            tell(true);
        } finally {
            members.forEach(Member::close);
        }
    }

    /** @param last whether those that have no result will get none */
    private void tell(boolean last) {
        for (; told < members.size(); told++) {
            K kept = members.get(told).kept;
            if (kept != null) {
                ended.accept(kept, told);
            } else if (!last) {
                return;
            }
        }
    }

    private final class Member {
        private final Entry<K> entry;
        private final ScenarioRun run;
        private @Nullable Keeper<K> keeper;
        private long startedMillis;
        private volatile @Nullable K kept;

        Member(Entry<K> entry) {
            this.entry = entry;
            this.run = new ScenarioRun(entry.scenario(), context.with(entry.command()));
        }

        synchronized void begin() {
            if (keeper == null && kept == null) {
                keeper = entry.keeper().get();
                startedMillis = context.clock().millis();
            }
        }

        synchronized void keep() {
            if (keeper != null && run.variants().stream().anyMatch(variant -> variant.found() > 0)) {
                kept = keeper.keep(run.outcome(startedMillis));
                close();
                run.variants().forEach(VariantRun::forget);
            }
        }

        synchronized void close() {
            if (keeper != null) {
                keeper.close();
                keeper = null;
            }
        }
    }
}
