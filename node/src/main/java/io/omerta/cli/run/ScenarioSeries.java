package io.omerta.cli.run;

import io.omerta.cli.process.BuildInfo;
import io.omerta.cli.process.ProgramIdentity;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.ProgressLine;
import io.omerta.cli.terminal.Terminal;
import io.omerta.scenarios.data.RunData;
import io.omerta.scenarios.load.LostChanges;
import io.omerta.scenarios.load.SuiteLoader;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Suite;
import io.omerta.scenarios.model.Variant;
import io.omerta.scenarios.run.RunCommandLine;
import io.omerta.scenarios.run.execute.EarlyRefusal;
import io.omerta.scenarios.run.execute.RunSeries.Totals;
import io.omerta.scenarios.run.folder.RunDirectory;
import io.omerta.scenarios.suite.SuiteReport.Member;
import io.omerta.sim.record.Warning;
import io.omerta.sim.record.WarningId;
import io.omerta.sim.replication.CancellationToken;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs scenarios side by side, each with a report of its own.
 *
 * @param studyOptions which replications are run by other processes
 * @param arguments the command line
 * @param overrides changes of every scenario, as "dotted.key=value"
 */
record ScenarioSeries(
        Terminal terminal,
        RunOptions runOptions,
        StudyOptions studyOptions,
        List<String> arguments,
        List<String> overrides,
        BuildInfo build) {
    /** A scenario and the file that it was read from. */
    record Item(Path file, Scenario scenario) {}

    /** @param members those that gave a result, in order */
    record Ended(List<Member> members, Totals totals) {}

    /**
     * Has to be asked before any is run.
     *
     * @throws InvalidInputException with what would end a run, or if a value of the command line counts in none
     */
    void check(List<Item> items) {
        items.forEach(item -> EarlyRefusal.check(item.scenario()));
        Set<String> keys = new LinkedHashSet<>();
        items.forEach(item -> item.scenario().variants().forEach(variant -> keys.addAll(variant.overridden())));
        for (String key : keys) {
            List<String> sentences = new ArrayList<>();
            boolean counts = false;
            for (Item item : items) {
                List<String> own = item.scenario().variants().stream()
                        .filter(variant -> variant.overridden().contains(key))
                        .map(Variant::name)
                        .toList();
                counts |=
                        own.isEmpty() || own.size() < item.scenario().variants().size();
                if (!own.isEmpty()) {
                    sentences.add(item.scenario().name() + ": " + LostChanges.ofVariants(key, own));
                }
            }
            if (!counts) {
                throw new InvalidInputException(String.join("\n", sentences));
            }
            for (String sentence : sentences) {
                Warning warning = new Warning(WarningId.OVERRIDDEN_CHANGE, sentence);
                terminal.err().println(warning.note());
                runOptions.warnings().add(warning);
            }
        }
    }

    /**
     * Runs a part of their replications if that is what was asked for.
     *
     * @param name of the suite
     * @param asked the file or folder that the command names
     * @return how the command ends, or null if it goes on as usual
     */
    @Nullable
    CliExit runPart(String name, Path asked, List<Item> items) {
        return studyOptions.runPart(
                terminal,
                runOptions,
                SharedStudy.of(name, asked, items.stream().map(Item::scenario).toList()),
                arguments,
                new RunCommandLine(arguments, asked.toString(), "", overrides));
    }

    /** Makes room for their summary, beside those of other scenarios or programs: one of them may be the baseline. */
    RunDirectory prepare(Suite suite, List<Item> items) {
        StringBuilder label = new StringBuilder(ProgramIdentity.of(build));
        items.forEach(item -> label.append(RunDirectory.identity(item.scenario())));
        return RunDirectory.prepare(runOptions.out(), suite, label.toString()).pictures(runOptions.pictures());
    }

    /**
     * Runs them until the end or an interruption.
     *
     * @param ended told of each that gave a result, in order, with its place in the list
     */
    Ended run(List<Item> items, CancellationToken cancellation, BiConsumer<Integer, Member> ended) {
        List<SeriesInFolders.Item> runs = new ArrayList<>();
        for (Item item : items) {
            String place = (runs.size() + 1) + "/" + items.size() + " "
                    + item.scenario().name();
            runs.add(new SeriesInFolders.Item(place, item.scenario(), commandLine(item)));
        }
        // The pictures of dozens of attacks would take a quarter of their suite's time; their pages have the charts.
        boolean pictures = runOptions.pictures()
                && items.stream().allMatch(item -> item.scenario().attack() == null);
        List<Member> members = new ArrayList<>();
        try (ProgressLine progress = new ProgressLine(terminal)) {
            Totals totals = new SeriesInFolders(runOptions, studyOptions.known(), build, progress, pictures)
                    .run(
                            runs,
                            cancellation,
                            (outcome, folder) -> new Member(outcome.summary(), folder),
                            (member, place) -> {
                                members.add(member);
                                progress.close();
                                ended.accept(place, member);
                            });
            return new Ended(members, totals);
        }
    }

    /** What programs read of all of them. */
    static RunData data(List<Member> members) {
        return RunData.of(
                members.stream().map(member -> member.outcome().data()).toList());
    }

    /** The command that runs one of them alone. */
    RunCommandLine commandLine(Item item) {
        return new RunCommandLine(
                arguments, item.file().toString(), "", SuiteLoader.overridesOf(item.scenario(), overrides));
    }
}
