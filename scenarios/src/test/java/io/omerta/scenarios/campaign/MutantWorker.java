package io.omerta.scenarios.campaign;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The process of one version of the code, whose classes are first on its class path. It continues after the stored checks. */
final class MutantWorker {
    /** The exit status after a check that cannot be stopped; the other stages need a new process. */
    static final int RESTART = 75;

    /** A check has hung after five times its usual CPU time, plus this for a cold JVM. */
    private static final long SLACK_MILLIS = 30_000;

    private static final long STACK_BYTES = 4 << 20;

    private MutantWorker() {}

    /** Takes the version's folder and the benchmark's arguments. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path folder = Path.of(arguments[0]);
        String name = folder.getFileName().toString();
        MutantOptions options = MutantOptions.parse(List.of(arguments).subList(1, arguments.length));
        ProcessHandle.current().parent().orElseThrow().onExit().thenRun(() -> System.exit(1));
        for (MutantStage stage : MutantStage.values()) {
            MutantLog unchanged = new MutantLog(folder.resolveSibling(MutantBenchmark.UNCHANGED), stage);
            if (name.equals(MutantBenchmark.UNCHANGED)) {
                survey(unchanged, options);
            } else {
                attack(new MutantLog(folder, stage), unchanged.reaching(Integer.parseInt(name)), options);
            }
        }
        System.exit(0);
    }

    /** The search's limit fixes its worlds here, so that all mutants meet the same ones. */
    private static void survey(MutantLog log, MutantOptions options) throws IOException, InterruptedException {
        Iterator<String> checks =
                log.stage().checks(options).skip(log.lines().size()).iterator();
        while (checks.hasNext() && hasTime(log, options)) {
            passes(log, checks.next(), Long.MAX_VALUE);
        }
    }

    private static void attack(MutantLog log, List<MutantLog.Line> reaching, MutantOptions options)
            throws IOException, InterruptedException {
        List<MutantLog.Line> checks = new ArrayList<>(reaching);
        if (log.stage() != MutantStage.SEARCH) { // whose kinds of check take turns
            checks.sort(Comparator.comparingLong(MutantLog.Line::cpuMillis));
        }
        boolean survives = log.find().isEmpty();
        for (int i = log.lines().size(); survives && i < checks.size() && hasTime(log, options); i++) {
            survives = passes(log, checks.get(i).check(), 5 * checks.get(i).cpuMillis() + SLACK_MILLIS);
        }
    }

    private static boolean hasTime(MutantLog log, MutantOptions options) throws IOException {
        return log.stage() != MutantStage.SEARCH || log.cpuMillis() < 1000 * options.searchSeconds();
    }

    private static boolean passes(MutantLog log, String check, long limitMillis)
            throws IOException, InterruptedException {
        long before = cpuMillis();
        FutureTask<String> task = new FutureTask<>(() -> log.stage().run(check));
        new Thread(null, task, "check", STACK_BYTES).start();
        String finding = null;
        while (finding == null) {
            try {
                finding = task.get(1, TimeUnit.SECONDS);
            } catch (ExecutionException e) {
                finding = "error: " + e.getCause();
            } catch (TimeoutException e) {
                finding = cpuMillis() - before > limitMillis ? "timeout: over " + limitMillis + " ms" : null;
            }
        }
        log.append(new MutantLog.Line(check, cpuMillis() - before, finding, MutantProbes.take()));
        if (!task.isDone()) {
            System.exit(RESTART);
        }
        return finding.isEmpty();
    }

    private static long cpuMillis() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis();
    }
}
