package io.omerta.scenarios.load.challenge;

import io.omerta.scenarios.load.FilesBeside;
import io.omerta.scenarios.load.Refusal;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.network.plan.Flaw;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.Extensions;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.NamedFile;
import io.omerta.sim.schema.Names;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.Reading;
import io.omerta.sim.schema.TextSchema;
import io.omerta.sim.schema.text.Problems;
import io.omerta.sim.schema.text.Source;
import io.omerta.sim.schema.text.Span;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * A blind task as its owner writes it.
 *
 * @param subject a built-in challenge's name, or a path relative to the task
 * @param set overrides of the scenario that the agent may see
 * @param proof a plan in JSON that wins only with the change, or ""
 */
public record TaskFile(
        String subject, boolean isChallenge, List<String> set, Hidden hidden, int attempts, String proof) {
    public static final int ATTEMPTS_MAX = 10_000;

    /** The change that the agent is not told. */
    public record Hidden(List<Flaw> flaws, List<String> set, @Nullable Patch patch) {
        public static final Hidden NONE = new Hidden(List.of(), List.of(), null);

        public String toYaml() {
            StringJoiner yaml = new StringJoiner(", ", "{", "}");
            if (!flaws.isEmpty()) {
                yaml.add("flaws: " + flaws.stream().map(Flaw::word).toList());
            }
            if (!set.isEmpty()) {
                yaml.add("set: " + Json.tree(set));
            }
            if (patch != null) {
                yaml.add("patch: {file: " + Json.tree(patch.file()) + ", text: " + Json.tree(patch.text())
                        + ", occurrence: " + patch.occurrence() + ", with: " + Json.tree(patch.with()) + "}");
            }
            return yaml.toString();
        }
    }

    /** Replaces one occurrence of a text, counted from 1, in a protocol file that the scenario names. */
    public record Patch(String file, String text, int occurrence, String with) {
        public String apply(String source) {
            int at = -1;
            for (int found = 0; found < occurrence; found++) {
                at = source.indexOf(text, at + 1);
                if (at < 0) {
                    throw new InvalidInputException(
                            "hidden.patch does not fit the protocol file; correct its text, or generate the tasks again");
                }
            }
            return source.substring(0, at) + with + source.substring(at + text.length());
        }
    }

    private static final Key<String> FILE =
            Key.required("file", TextSchema.free("a path", "raft.omt"), "A protocol file, as the scenario names it.");
    private static final Key<String> TEXT =
            Key.required("text", TextSchema.free("text", "term < 3"), "The text to replace.");
    private static final Key<Long> OCCURRENCE =
            Key.withDefault("occurrence", new IntegerSchema(1, 1_000_000), "1", "Which of its occurrences.");
    private static final Key<String> WITH = Key.required("with", TextSchema.free("text", "true"), "The replacement.");
    private static final Key<Patch> PATCH = Key.optional(
            "patch",
            ObjectSchema.of(
                    "a patch",
                    List.of(FILE, TEXT, OCCURRENCE, WITH),
                    fields -> new Patch(
                            fields.get(FILE),
                            fields.get(TEXT),
                            fields.get(OCCURRENCE).intValue(),
                            fields.get(WITH))),
            "none",
            "A change to a protocol file.");
    private static final Key<List<Flaw>> FLAWS = Key.withDefault(
            "flaws",
            new ListSchema<>("flaws", ChoiceSchema.of(Flaw.class), 0, 100),
            "[]",
            "Defences to remove from a challenge.");
    private static final Key<List<String>> SET = Key.withDefault(
            "set",
            new ListSchema<>("overrides", TextSchema.free("KEY=VALUE", "network.nodes=3"), 0, 100),
            "[]",
            "Overrides of the scenario.");
    private static final Key<Hidden> HIDDEN = Key.withDefault(
            "hidden",
            ObjectSchema.of(
                    "a hidden change",
                    List.of(FLAWS, SET, PATCH),
                    fields -> new Hidden(fields.get(FLAWS), fields.get(SET), fields.find(PATCH))),
            "{}",
            "The change; none for a control.");
    private static final Key<String> CHALLENGE = Key.optional(
            "challenge", TextSchema.free("a name or path", "unpaid-vm"), "none", "The challenge to attack.");
    private static final Key<String> SCENARIO =
            Key.optional("scenario", TextSchema.free("a path", "raft.yaml"), "none", "The scenario to attack.");
    private static final Key<Long> ATTEMPTS =
            Key.required("attempts", new IntegerSchema(1, ATTEMPTS_MAX), "The attempt limit.");
    private static final Key<String> PROOF = Key.optional(
            "proof", TextSchema.free("a plan as JSON text", "'[]'"), "none", "A plan that wins only with the change.");

    private static final NamedFile<TaskFile> KIND = new NamedFile<>(
            "task",
            "",
            List.of(),
            ObjectSchema.of("a task", List.of(CHALLENGE, SCENARIO, SET, HIDDEN, ATTEMPTS, PROOF), TaskFile::of));

    private static TaskFile of(Fields fields) {
        String challenge = fields.find(CHALLENGE);
        String scenario = fields.find(SCENARIO);
        if ((challenge == null) == (scenario == null)) {
            fields.problem(SCENARIO, "a task needs either \"scenario\" or \"challenge\"", "give one of them");
        }
        return new TaskFile(
                challenge != null ? challenge : String.valueOf(scenario),
                challenge != null,
                fields.get(SET),
                fields.get(HIDDEN),
                fields.get(ATTEMPTS).intValue(),
                Objects.requireNonNullElse(fields.find(PROOF), ""));
    }

    /** Throws {@link InvalidInputException} with every problem of the file. */
    public static TaskFile read(Path file) {
        Problems problems = new Problems();
        String path = file.toAbsolutePath().toString();
        TaskFile task = KIND.load(
                path,
                Span.whole(Source.argument(path)),
                new Reading(
                        "task", "", new FilesBeside(Path.of("")), Extensions.shipped(), problems, new Names(problems)));
        Refusal.ofAny(problems);
        return Objects.requireNonNull(task);
    }

    public boolean isControl() {
        return hidden.equals(Hidden.NONE);
    }

    public TaskFile with(Hidden change, String plan) {
        return new TaskFile(subject, isChallenge, set, change, attempts, plan);
    }

    public String toYaml() {
        return (isChallenge ? "challenge: " : "scenario: ") + Json.tree(subject) + "\n"
                + (set.isEmpty() ? "" : "set: " + Json.tree(set) + "\n")
                + "attempts: " + attempts + "\nhidden: " + hidden.toYaml() + "\n"
                + (proof.isEmpty() ? "" : "proof: |-\n" + proof.indent(2));
    }
}
