package io.omerta.sim.block;

import io.omerta.sim.kernel.PrimitiveKernel;
import io.omerta.sim.kernel.QueueKind;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.record.Chart;
import io.omerta.sim.record.RunResult.ReplicationTrace;
import io.omerta.sim.replication.CancellationToken;
import io.omerta.sim.replication.ReplicationContext;
import io.omerta.sim.replication.Replications;
import io.omerta.sim.study.CurvePanel;
import io.omerta.sim.study.Panel;
import io.omerta.sim.study.ReplicationFindings;
import io.omerta.sim.study.Study;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Independent replications of a {@link BlockModel}.
 *
 * <pre>{@code
 * Study study = Experiment.of(model -> ...).warmUp(VirtualTime.HOUR).length(11 * VirtualTime.HOUR).run();
 * RunReport.write(study.result("bank", "Three tellers", 1), folder);
 * }</pre>
 *
 * @param build puts a model together; called once for each replication, and by several threads
 * @param warmUpNanos time before which nothing counts
 * @param lengthNanos length of a replication, warm-up included
 * @param seed of the experiment, from which every replication has its own
 */
public record Experiment(
        Consumer<BlockModel> build, long warmUpNanos, long lengthNanos, int replications, long seed, int threads) {
    private static final int PROBES = 100;

    public Experiment {
        if (warmUpNanos < 0 || lengthNanos <= warmUpNanos) {
            throw new IllegalArgumentException("a run of " + VirtualTime.format(lengthNanos)
                    + " must last longer than its warm-up of " + VirtualTime.format(warmUpNanos));
        }
    }

    /** Ten replications of an hour without warm-up, one after the other, with seed 1. */
    public static Experiment of(Consumer<BlockModel> build) {
        return new Experiment(build, 0, VirtualTime.HOUR, 10, 1, 1);
    }

    /** The same with another warm-up; a run that would be shorter becomes ten times as long as it. */
    public Experiment warmUp(long nanos) {
        return new Experiment(
                build, nanos, lengthNanos > nanos ? lengthNanos : 10 * nanos, replications, seed, threads);
    }

    /** The same with another length. */
    public Experiment length(long nanos) {
        return new Experiment(build, warmUpNanos, nanos, replications, seed, threads);
    }

    /** The same with another number of replications. */
    public Experiment replications(int count) {
        return new Experiment(build, warmUpNanos, lengthNanos, count, seed, threads);
    }

    /** The same with another seed. */
    public Experiment seed(long other) {
        return new Experiment(build, warmUpNanos, lengthNanos, replications, other, threads);
    }

    /** The same on several threads, which changes nothing but the time that it takes. */
    public Experiment threads(int count) {
        return new Experiment(build, warmUpNanos, lengthNanos, replications, seed, count);
    }

    /** Runs all replications. */
    public Study run() {
        return new Study(
                Replications.run(
                                seed,
                                replications,
                                threads,
                                this::run,
                                (done, all, events) -> {},
                                new CancellationToken())
                        .values(),
                0.95);
    }

    private ReplicationFindings run(ReplicationContext context) {
        PrimitiveKernel kernel = new PrimitiveKernel(QueueKind.HEAP);
        kernel.trace().atMarks(events -> context.checkCancelled());
        BlockModel model = new BlockModel(kernel, new RandomStreams(context.seed()));
        build.accept(model);
        model.start();
        kernel.runUntil(warmUpNanos);
        model.warmUpEnded();
        List<double[]> lengths = new ArrayList<>();
        double[] at = new double[PROBES];
        for (int probe = 0; probe < PROBES; probe++) {
            long time = warmUpNanos + (lengthNanos - warmUpNanos) / PROBES * (probe + 1);
            kernel.runUntil(probe == PROBES - 1 ? lengthNanos : time);
            at[probe] = time / (double) VirtualTime.HOUR;
            lengths.add(model.waiting());
        }
        var trace = kernel.trace();
        return new ReplicationFindings(
                new ReplicationTrace(context.index(), context.seed(), trace.events(), trace.sha256()),
                trace.marks(),
                model.observations(),
                panels(model.lines(), at, lengths),
                model.checks());
    }

    private static List<Panel> panels(List<String> lines, double[] at, List<double[]> lengths) {
        List<CurvePanel.Curve> curves = new ArrayList<>();
        for (int line = 0; line < lines.size(); line++) {
            int place = line;
            curves.add(new CurvePanel.Curve(
                    lines.get(line),
                    lengths.stream().mapToDouble(all -> all[place]).toArray(),
                    false));
        }
        return curves.isEmpty()
                ? List.of()
                : List.of(new CurvePanel(
                        "lines",
                        "Queue lengths",
                        "Queue length at each block, sampled 100 times; mean over replications.",
                        Chart.Axis.linear("virtual time", "h"),
                        Chart.Axis.linear("visitors in the line", ""),
                        at,
                        curves,
                        0,
                        Double.POSITIVE_INFINITY,
                        false));
    }
}
