package io.omerta.scenarios.campaign;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.omerta.scenarios.campaign.LedgerCheck.Detector;
import io.omerta.scenarios.campaign.LedgerCheck.Seen;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The process of one version of the ledger, whose changed classes are first on its class path. */
final class LedgerScoreWorker {
    static final ObjectMapper JSON = new ObjectMapper();

    /** A check of the unchanged ledger, with the mutants whose instructions it has run. */
    record Usual(LedgerCheck check, Seen seen, long cpuMillis, List<Integer> reached) {}

    enum Fate {
        VIOLATED,
        /** An attack or a rental no longer takes place, so that the suite ends with status 2. */
        INCONCLUSIVE,
        CRASHES,
        HANGS,
        SURVIVED,
        /** It runs, but no trace differs and no unit test fails. */
        UNCHANGED,
        /** Only unit tests run it. */
        ONLY_IN_TESTS,
        NEVER_RUNS;

        boolean isNoticed() {
            return compareTo(SURVIVED) < 0;
        }
    }

    /** @param evidence the check that has noticed it; for a survivor, the first that shows a change */
    record Result(Fate fate, long cpuMillis, String evidence) {}

    /** For one mutant, with the start of the JVM and without unit tests. */
    private static final long BUDGET_MILLIS = 60_000;

    /** If no trace has differed after so long, the unit tests decide whether it is worth the rest. */
    private static final long TRIAL_MILLIS = 15_000;

    /** The fuzzer needs few classes, so a new JVM begins with it. */
    private static final long FUZZER_ALONE_MILLIS = 3_000;

    /** A check hangs after five times its usual CPU time, plus this for a cold JVM. */
    private static final long SLACK_MILLIS = 15_000;

    private static final long STACK_BYTES = 4 << 20;

    private LedgerScoreWorker() {}

    /** Takes the file to write, and "survey SEED NUMBER-OF-CHECKS" or "mutant NUMBER SURVEY". */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        ProcessHandle.current().parent().orElseThrow().onExit().thenRun(() -> System.exit(1));
        Object answer = arguments[1].equals("survey")
                ? survey(Long.parseLong(arguments[2]), Integer.parseInt(arguments[3]))
                : attack(reaching(read(Path.of(arguments[3])), Integer.parseInt(arguments[2])));
        JSON.writeValue(Path.of(arguments[0]).toFile(), answer);
        System.exit(0); // a check that hangs cannot be stopped
    }

    static List<Usual> read(Path survey) throws IOException {
        return JSON.readerForListOf(Usual.class).readValue(survey.toFile());
    }

    /** No other check can notice a mutant. */
    static List<Usual> reaching(List<Usual> survey, int mutant) {
        return survey.stream()
                .filter(usual ->
                        usual.seen().finding().isEmpty() && usual.reached().contains(mutant))
                .toList();
    }

    private static List<Usual> survey(long seed, int checksMax) throws InterruptedException {
        List<Usual> survey = new ArrayList<>();
        for (LedgerCheck check : LedgerCheck.all(seed).stream().limit(checksMax).toList()) {
            MutantProbes.take();
            long before = cpuMillis();
            Seen seen = run(check, Long.MAX_VALUE);
            survey.add(new Usual(check, seen, cpuMillis() - before, MutantProbes.take()));
        }
        return survey;
    }

    private static Result attack(List<Usual> reaching) throws InterruptedException {
        String change = "";
        long testsMillis = 0;
        List<Usual> checks = byTurns(reaching);
        for (int i = 0; i < checks.size() && cpuMillis() - testsMillis < BUDGET_MILLIS; i++) {
            Usual usual = checks.get(i);
            Seen seen = run(usual);
            long spentMillis = cpuMillis() - testsMillis;
            if (!seen.finding().isEmpty() && spentMillis <= BUDGET_MILLIS) {
                Fate fate = Fate.valueOf(seen.finding().split(":", 2)[0].toUpperCase(Locale.ROOT));
                return new Result(fate, spentMillis, usual.check() + ": " + seen.finding());
            }
            if (change.isEmpty() && !seen.equals(usual.seen())) {
                change = usual.check() + " differs";
            }
            if (change.isEmpty() && (spentMillis > TRIAL_MILLIS || i == checks.size() - 1)) {
                change = failingTest(reaching);
                testsMillis = cpuMillis() - spentMillis;
                if (change.isEmpty()) {
                    return new Result(
                            Fate.UNCHANGED, spentMillis, "in " + (i + 1) + " of " + checks.size() + " checks");
                }
            }
        }
        return new Result(Fate.SURVIVED, cpuMillis() - testsMillis, change);
    }

    /** The detectors get equal shares of the time, and the suite runs its cheapest variants first. */
    private static List<Usual> byTurns(List<Usual> reaching) {
        record Turn(long millis, Usual usual) {}
        Map<Detector, Long> spent = new EnumMap<>(Map.of(Detector.FUZZ, -FUZZER_ALONE_MILLIS));
        List<Turn> turns = new ArrayList<>();
        reaching.stream()
                .filter(usual -> usual.check().detector() != Detector.UNIT)
                .sorted(Comparator.comparingLong(
                        usual -> usual.check().detector() == Detector.SUITE ? usual.cpuMillis() : 0))
                .forEachOrdered(usual -> turns.add(
                        new Turn(spent.merge(usual.check().detector(), usual.cpuMillis(), Long::sum), usual)));
        return turns.stream()
                .sorted(Comparator.comparingLong(Turn::millis))
                .map(Turn::usual)
                .toList();
    }

    private static String failingTest(List<Usual> reaching) throws InterruptedException {
        for (Usual usual : reaching.stream()
                .sorted(Comparator.comparingLong(Usual::cpuMillis))
                .toList()) {
            if (usual.check().detector() == Detector.UNIT
                    && !run(usual).finding().isEmpty()) {
                return usual.check().subject().replaceAll(".*\\.(\\w+)]/\\[[a-z-]+:(\\w+).*", "$1.$2") + " fails";
            }
        }
        return "";
    }

    private static Seen run(Usual usual) throws InterruptedException {
        return run(usual.check(), 5 * usual.cpuMillis() + SLACK_MILLIS);
    }

    private static Seen run(LedgerCheck check, long limitMillis) throws InterruptedException {
        long before = cpuMillis();
        FutureTask<Seen> task = new FutureTask<>(check::run);
        new Thread(null, task, "check", STACK_BYTES).start();
        while (true) {
            try {
                return task.get(1, TimeUnit.SECONDS);
            } catch (ExecutionException e) {
                if (e.getCause() instanceof VerifyError || e.getCause() instanceof ClassFormatError) {
                    throw new IllegalStateException("the mutant is no valid class, so nothing has noticed it", e);
                }
                return new Seen("crashes: " + e.getCause(), "");
            } catch (TimeoutException e) {
                if (cpuMillis() - before > limitMillis) {
                    return new Seen("hangs: over " + limitMillis + " ms", "");
                }
            }
        }
    }

    private static long cpuMillis() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis();
    }
}
