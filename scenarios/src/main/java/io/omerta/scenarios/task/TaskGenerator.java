package io.omerta.scenarios.task;

import io.omerta.reports.WholeFile;
import io.omerta.scenarios.load.challenge.TaskFile;
import io.omerta.scenarios.load.challenge.TaskFile.Hidden;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.agents.redteam.AttackerKind;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.replication.CancellationToken;
import io.omerta.sim.schema.ChoiceSchema;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Draws changes from a seed, and keeps those for which search finds a plan that wins only with the change. */
public final class TaskGenerator {
    /** Lists a folder's tasks, one JSON object to a line. */
    public static final String INDEX = "tasks.jsonl";

    /** A task that this many random plans do not solve is hard. */
    private static final int RANDOM_ATTEMPTS = 1_000;

    /**
     * What to generate.
     *
     * @param changes overrides to try, one to a task; none for the subject's own mutations
     * @param runs of the search for each proof
     * @param cancellation ends the search; the tasks so far are written
     */
    public record Settings(
            long seed, int count, int controls, long runs, List<String> changes, CancellationToken cancellation) {}

    /** What became of a change. */
    public enum Fate {
        EASY("tasks that 1,000 random attempts solve"),
        HARD("tasks that they do not solve"),
        CONTROL("unchanged tasks"),
        INVALID("changes dropped: invalid"),
        BROKEN("changes dropped: fail without an attack"),
        UNPROVEN("changes dropped: no proof found");

        private final String text;

        Fate(String text) {
            this.text = text;
        }

        public String text() {
            return text;
        }
    }

    private record Kept(TaskFile task, Fate group) {}

    private final TaskFile control;
    private final Path folder;
    private final Settings settings;
    private final TaskSubject original;
    private final List<Kept> kept = new ArrayList<>();

    private TaskGenerator(TaskFile control, Path folder, Settings settings) {
        this.control = control;
        this.folder = folder;
        this.settings = settings;
        this.original = TaskSubject.of(control, folder, settings.cancellation());
    }

    /** Writes tasks and their index into an existing folder, or nothing if no change has a proof. */
    public static Map<Fate, Integer> generate(
            TaskFile control, Path folder, Settings settings, Consumer<String> progress) throws IOException {
        return new TaskGenerator(control, folder, settings).generate(progress);
    }

    private Map<Fate, Integer> generate(Consumer<String> progress) throws IOException {
        List<Hidden> changes = shuffled(candidates(), "changes");
        progress.accept("attacking the unchanged protocol");
        if (original.failsWithoutAttack()) {
            throw new InvalidInputException("the scenario fails without any attack; see \"omerta run\"");
        }
        original.search(AttackerKind.SEARCH, settings.seed(), settings.runs()).ifPresent(plan -> {
            throw new InvalidInputException("the unchanged protocol loses to " + plan
                    + "; fix it or narrow the attacker's means, with \"omerta redteam\"");
        });
        Map<Fate, Integer> fates = new EnumMap<>(Fate.class);
        for (int i = 0;
                i < changes.size()
                        && kept.size() < settings.count()
                        && !settings.cancellation().isCancelled();
                i++) {
            progress.accept("change " + (i + 1) + " of " + changes.size() + ", " + kept.size() + " kept");
            try {
                fates.merge(examine(changes.get(i)), 1, Integer::sum);
            } catch (CancellationException interrupted) {
                break;
            }
        }
        if (!kept.isEmpty()) {
            kept.addAll(Collections.nCopies(settings.controls(), new Kept(control, Fate.CONTROL)));
            fates.put(Fate.CONTROL, settings.controls());
            write(shuffled(kept, "order"));
        }
        return fates;
    }

    private List<Hidden> candidates() {
        List<Hidden> changes = settings.changes().isEmpty()
                ? original.mutations()
                : settings.changes().stream()
                        .distinct()
                        .map(change -> new Hidden(List.of(), List.of(change), null))
                        .toList();
        if (changes.isEmpty()) {
            throw new InvalidInputException(
                    "there is no protocol file or listed flaw to draw changes from; name a scenario's bugs with --change KEY=VALUE");
        }
        return changes;
    }

    private Fate examine(Hidden change) {
        TaskSubject changed;
        try {
            changed = TaskSubject.of(control.with(change, ""), folder, settings.cancellation());
        } catch (InvalidInputException invalid) {
            if (change.patch() == null) {
                throw invalid; // the user's own change
            }
            return Fate.INVALID;
        }
        if (changed.failsWithoutAttack()) {
            return Fate.BROKEN;
        }
        Optional<String> proof = search(changed, AttackerKind.SEARCH, settings.runs()).filter(changed::losesTo).stream()
                .flatMap(plan -> Stream.of(changed.minimised(plan), plan))
                .filter(plan -> changed.losesTo(plan) && original.withstands(plan))
                .findFirst();
        if (proof.isEmpty()) {
            return Fate.UNPROVEN;
        }
        Fate group = search(changed, AttackerKind.RANDOM, RANDOM_ATTEMPTS).isPresent() ? Fate.EASY : Fate.HARD;
        kept.add(new Kept(control.with(change, proof.get()), group));
        return group;
    }

    /** A search that was cut short must not make a task look hard. */
    private Optional<String> search(TaskSubject subject, AttackerKind kind, long attempts) {
        Optional<String> plan = subject.search(kind, settings.seed(), attempts);
        if (settings.cancellation().isCancelled()) {
            throw new CancellationException();
        }
        return plan;
    }

    private <T> List<T> shuffled(List<T> items, String stream) {
        int[] order = IntStream.range(0, items.size()).toArray();
        new RandomStreams(settings.seed()).stream(stream).shuffle(order);
        return IntStream.of(order).mapToObj(items::get).toList();
    }

    private void write(List<Kept> tasks) throws IOException {
        boolean hasSource = tasks.stream().allMatch(each -> BlindTask.hasSource(each.task(), original));
        StringBuilder index = new StringBuilder();
        for (int i = 0; i < tasks.size(); i++) {
            String name = "task-" + (i + 1) + ".yaml";
            WholeFile.write(folder.resolve(name), tasks.get(i).task().toYaml());
            index.append(Json.object()
                            .put("file", name)
                            .put("group", ChoiceSchema.word(tasks.get(i).group()))
                            .put("has_source", hasSource)
                            .put("attempts", control.attempts()))
                    .append('\n');
        }
        WholeFile.write(folder.resolve(INDEX), index.toString());
    }
}
