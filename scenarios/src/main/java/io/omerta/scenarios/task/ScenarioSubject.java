package io.omerta.scenarios.task;

import io.omerta.protocol.language.mutate.Mutant;
import io.omerta.protocol.language.mutate.Mutants;
import io.omerta.protocol.language.source.Source;
import io.omerta.scenarios.campaign.ScenarioTarget;
import io.omerta.scenarios.load.LostChanges;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.load.challenge.TaskFile;
import io.omerta.scenarios.load.challenge.TaskFile.Hidden;
import io.omerta.scenarios.load.yaml.TextFile;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.ScenarioFolder;
import io.omerta.sim.agents.redteam.AttackerKind;
import io.omerta.sim.replication.CancellationToken;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A scenario, changed by overrides or a patch. The patched file exists only in memory, under the original's name. */
record ScenarioSubject(ScenarioTarget target, SortedMap<String, String> sources) implements TaskSubject {
    private static final Pattern AND_AFTER = Pattern.compile("\\s+and\\s+");
    private static final Pattern KEYWORD_BEFORE = Pattern.compile("\\s+(and|when)\\s+$");

    static ScenarioSubject of(TaskFile task, Path taskFolder, CancellationToken cancellation) {
        if (!task.hidden().flaws().isEmpty()) {
            throw new InvalidInputException(
                    "hidden.flaws needs a challenge; change a scenario with hidden.set or hidden.patch");
        }
        Path file = taskFolder.resolve(task.subject());
        ScenarioFolder folder = ScenarioFolder.around(file);
        TaskFile.Patch patch = task.hidden().patch();
        if (patch != null) {
            byte[] changed = patch.apply(read(folder, patch.file())).getBytes(StandardCharsets.UTF_8);
            byte[] unused = folder.contentNow(folder.path().resolve(patch.file()), () -> changed);
        }
        Scenario scenario = ScenarioLoader.load(
                file,
                folder,
                Stream.concat(task.set().stream(), task.hidden().set().stream()).toList(),
                false,
                new LostChanges());
        if (!scenario.variants().isEmpty()) {
            throw new InvalidInputException(
                    file + ": a task takes a scenario without variants; use a copy with the settings of one");
        }
        SortedMap<String, String> sources = new TreeMap<>();
        scenario.inputs().stream()
                .map(Scenario.InputFile::path)
                .filter(name ->
                        name.endsWith(".omt") && folder.hasRead(folder.path().resolve(name)))
                .forEach(name -> sources.put(name, read(folder, name)));
        if (patch != null && !sources.containsKey(patch.file())) {
            throw new InvalidInputException(
                    "hidden.patch.file must be one of the scenario's protocol files: " + sources.keySet());
        }
        return new ScenarioSubject(ScenarioTarget.of(scenario, cancellation), sources);
    }

    private static String read(ScenarioFolder folder, String name) {
        Path file = folder.path().resolve(name);
        try {
            return TextFile.decode(file, folder.content(file, () -> TextFile.scenarioBytes(file)))
                    .text()
                    .replace("\r\n", "\n");
        } catch (TextFile.Unreadable e) {
            throw new InvalidInputException(String.valueOf(e.getMessage()), e);
        }
    }

    @Override
    public boolean failsWithoutAttack() {
        return target.failureWithoutAttack().isPresent();
    }

    @Override
    public List<Hidden> mutations() {
        List<Hidden> all = new ArrayList<>();
        sources.forEach((name, text) -> {
            for (Mutant mutant : Mutants.of(name, Source.of(name, text))) {
                all.add(new Hidden(List.of(), List.of(), patch(mutant)));
            }
        });
        return all;
    }

    /** A removed check or line leaves no {@code true} or gap, by which a reader would find it without reasoning. */
    static TaskFile.Patch patch(Mutant mutant) {
        String text = mutant.place().source().text();
        int start = mutant.place().start();
        int end = mutant.place().end();
        String with = mutant.replacement();
        Matcher following = AND_AFTER.matcher(text).region(end, text.length());
        Matcher leading = KEYWORD_BEFORE.matcher(text).region(0, start);
        if (with.isEmpty()) {
            start = text.substring(0, start).stripTrailing().length();
        } else if (with.equals("true") && following.lookingAt()) {
            end = following.end();
            with = "";
        } else if (with.equals("true") && leading.find()) {
            start = leading.start();
            with = "";
        }
        String old = text.substring(start, end);
        long occurrence = IntStream.rangeClosed(0, start)
                .filter(at -> text.startsWith(old, at))
                .count();
        return new TaskFile.Patch(mutant.path(), old, (int) occurrence, with);
    }

    @Override
    public Optional<String> search(AttackerKind kind, long seed, long attempts) {
        return target.search(kind, seed, attempts);
    }

    @Override
    public String minimised(String plan) {
        return target.minimisedPlan(judge(1, plan));
    }

    @Override
    public String briefingWithoutSource() {
        return target.briefingWithoutSource();
    }
}
