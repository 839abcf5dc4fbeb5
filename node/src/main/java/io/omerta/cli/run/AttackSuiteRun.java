package io.omerta.cli.run;

import io.omerta.cli.process.Interruption;
import io.omerta.cli.results.VerdictLines;
import io.omerta.cli.run.ScenarioSeries.Item;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.ProgressLine;
import io.omerta.cli.terminal.Terminal;
import io.omerta.reports.text.NumberText;
import io.omerta.scenarios.data.RunFiles;
import io.omerta.scenarios.load.AttackFolder;
import io.omerta.scenarios.load.AttackFolder.Entry;
import io.omerta.scenarios.model.Suite;
import io.omerta.scenarios.run.RunCommandLine;
import io.omerta.scenarios.run.execute.RunSeries.Totals;
import io.omerta.scenarios.run.folder.RunDirectory;
import io.omerta.scenarios.run.folder.TraceHash;
import io.omerta.scenarios.suite.AttackRecord;
import io.omerta.scenarios.suite.AttackResult;
import io.omerta.scenarios.suite.AttackSuite;
import io.omerta.scenarios.suite.AttackSuite.Attacked;
import io.omerta.scenarios.suite.BaselineComparison;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.RunResult.Completion;
import io.omerta.sim.record.Verdict;
import io.omerta.sim.replication.CancellationToken;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Runs the attacks of a folder: a line for each as soon as it is known, and a report of all. */
final class AttackSuiteRun {
    /** Before what is said of an attack below its line. */
    private static final String MARGIN = " ".repeat(5);

    private static final int OUTCOME_WIDTH = 14;
    private static final int LONGEST_TITLE = 60;

    private final ScenarioSeries series;
    private final Path folder;
    private final List<String> only;
    private final @Nullable Path baseline;
    private List<String> planned = List.of();
    private List<Entry> retired = List.of();

    /**
     * @param only identifiers of the attacks that are wanted; empty for all
     * @param baseline the earlier run to compare with, or null
     */
    AttackSuiteRun(ScenarioSeries series, Path folder, List<String> only, @Nullable Path baseline) {
        this.series = series;
        this.folder = folder;
        this.only = List.copyOf(only);
        this.baseline = baseline;
    }

    private List<Entry> load() {
        try (ProgressLine progress = new ProgressLine(series.terminal())) {
            return AttackFolder.load(
                    folder, series.overrides(), only, file -> progress.update(() -> "reading " + file));
        }
    }

    /** Tries mutants on the attacks, in place of reporting these. */
    CliExit mutate(MutatedSuiteRun mutation) throws IOException {
        List<Entry> entries = current(load());
        series.check(items(entries));
        return mutation.call(AttackFolder.suite(folder, entries), items(entries));
    }

    CliExit call() throws IOException {
        List<Entry> all = load();
        List<Entry> entries = current(all);
        series.check(items(entries));
        AttackRecord before = baseline == null ? null : AttackRecord.read(baseline);
        if (baseline != null && before != null) {
            BaselineComparison.requireCommon(
                    baseline, before, entries.stream().map(Entry::key).toList());
        }
        CliExit part = series.runPart(AttackFolder.suite(folder, entries).name(), folder, items(entries));
        if (part != null) {
            return part;
        }
        planned = entries.stream().map(Entry::key).toList();
        retired = all.stream().filter(entry -> !entries.contains(entry)).toList();
        try (Interruption interruption = new Interruption(series.terminal())) {
            return run(entries, before, interruption.token());
        }
    }

    /** Those that still apply, unless others are asked for by name. */
    private List<Entry> current(List<Entry> all) {
        List<Entry> current =
                all.stream().filter(entry -> !entry.attack().isRetired()).toList();
        return only.isEmpty() && !current.isEmpty() ? current : all;
    }

    private CliExit run(List<Entry> entries, @Nullable AttackRecord before, CancellationToken cancellation)
            throws IOException {
        Suite suite = AttackFolder.suite(folder, entries);
        RunDirectory directory = series.prepare(suite, items(entries));
        try {
            List<Attacked> attacks = new ArrayList<>();
            int ids = longest(entries, entry -> entry.attack().id());
            int titles = Math.min(
                    LONGEST_TITLE, longest(entries, entry -> entry.scenario().title()));
            ScenarioSeries.Ended ended = series.run(items(entries), cancellation, (place, member) -> {
                Entry entry = entries.get(place);
                Attacked attacked = new Attacked(member, AttackResult.of(entry, member.outcome()));
                attacks.add(attacked);
                if (!series.runOptions().json()) {
                    print(attacked, entry, ids, titles);
                }
            });
            return attacks.isEmpty()
                    ? RunOptions.nothing(series.terminal())
                    : finish(suite, attacks, ended.totals(), before, directory);
        } finally {
            directory.discard();
        }
    }

    private static List<Item> items(List<Entry> entries) {
        return entries.stream()
                .map(entry -> new Item(entry.file(), entry.scenario()))
                .toList();
    }

    private static int longest(List<Entry> entries, Function<Entry, String> text) {
        return entries.stream()
                .mapToInt(entry -> text.apply(entry).length())
                .max()
                .orElse(0);
    }

    private void print(Attacked attacked, Entry entry, int idWidth, int titleWidth) {
        AttackResult result = attacked.result();
        Terminal.Channel out = series.terminal().out();
        String word = result.outcome().name().toLowerCase(Locale.ROOT);
        out.println(padded(result.id(), idWidth) + "  " + padded(result.title(), titleWidth) + "  "
                + out.ansi().string(VerdictLines.coloured(result.outcome()))
                + " ".repeat(OUTCOME_WIDTH - word.length()) + result.line());
        for (Verdict verdict : AttackSuite.verdicts(attacked)) {
            if (verdict.outcome() != Outcome.HELD) {
                print(verdict, attacked, entry);
            }
        }
        attacked.member().outcome().result().warnings().forEach(warning -> out.println(MARGIN + warning));
    }

    private void print(Verdict verdict, Attacked attacked, Entry entry) {
        Terminal.Channel out = series.terminal().out();
        out.println(
                MARGIN + verdict.measured() + (verdict.evidence().isEmpty() ? "" : " (" + verdict.evidence() + ")"));
        if (!verdict.replay().isEmpty()) {
            out.println(MARGIN + "replay  " + verdict.replay());
            trace(verdict, attacked, entry).ifPresent(trace -> out.println(MARGIN + "trace   " + trace));
        }
    }

    /** What the replay of a verdict is going to print as its trace. */
    private Optional<String> trace(Verdict verdict, Attacked attacked, Entry entry) {
        RunCommandLine command = series.commandLine(new Item(entry.file(), entry.scenario()));
        return attacked.member().outcome().traces().stream()
                .filter(record -> command.takenBy(record.variant(), entry.scenario())
                        .ofReplication(record.variant(), record.trace().seed())
                        .equals(verdict.replay()))
                .findFirst()
                .map(TraceHash::ofReplicationAlone);
    }

    private static String padded(String text, int width) {
        return text + " ".repeat(Math.max(0, width - text.length()));
    }

    /** Whether an attack of the baseline would have been run, had it not been removed or retired. */
    private boolean isGone(AttackResult was) {
        return !planned.contains(was.key())
                && (only.isEmpty() || only.stream().anyMatch(wanted -> AttackFolder.selects(wanted, was.id())));
    }

    private CliExit finish(
            Suite suite, List<Attacked> attacks, Totals totals, @Nullable AttackRecord before, RunDirectory directory)
            throws IOException {
        List<AttackResult> results = attacks.stream().map(Attacked::result).toList();
        BaselineComparison comparison = before == null
                ? BaselineComparison.none()
                : BaselineComparison.of(String.valueOf(baseline), before, results, this::isGone);
        RunResult result = series.runOptions()
                .withWarnings(AttackSuite.of(
                        suite,
                        attacks,
                        retired,
                        totals,
                        comparison,
                        directory.draft(),
                        series.arguments(),
                        RunCommandLine.ofAttacks(folder.toString(), only, series.overrides(), baseline)));
        byte[] record =
                new AttackRecord(result.manifest().commit(), results).text().getBytes(StandardCharsets.UTF_8);
        List<RunFiles> files = new ArrayList<>();
        files.add(new RunFiles(AttackRecord.NAME, draft -> Files.write(draft.resolve(AttackRecord.NAME), record)));
        files.addAll(ScenarioSeries.data(attacks.stream().map(Attacked::member).toList())
                .files());
        Path finished = directory.finish(result, files);
        if (series.runOptions().json()) {
            return series.runOptions().finish(series.terminal(), result, finished);
        }
        Terminal.Channel out = series.terminal().out();
        comparison.lines().forEach(out::println);
        out.println("");
        if (!retired.isEmpty()) {
            out.println("retired and not run (the report says why): "
                    + retired.stream().map(entry -> entry.attack().id()).collect(Collectors.joining(", ")));
        }
        out.println(summary(result, attacks.size(), suite.files().size()));
        String coverage = AttackSuite.coverage(attacks);
        if (!coverage.isEmpty()) {
            out.println("covered " + coverage + "; the report lists the gaps");
        }
        out.println("report  " + finished.resolve("index.html"));
        out.println("trace   " + result.manifest().traceSha256());
        out.println("replay  " + result.manifest().replayCommand());
        return RunOptions.exit(result);
    }

    private String summary(RunResult result, int ended, int all) {
        boolean interrupted = result.completion() == Completion.INTERRUPTED;
        return result.scenario() + ": "
                + series.terminal().out().ansi().string(VerdictLines.coloured(result.outcome()))
                + (interrupted ? ", interrupted" : "") + ", "
                + (interrupted ? ended + " of " + all : all) + (all == 1 ? " attack, " : " attacks, ")
                + NumberText.count(result.manifest().replicationTraces().size()) + " replications, "
                + String.format(Locale.ROOT, "%.1f s", result.manifest().wallSeconds());
    }
}
