package io.omerta.scenarios.load.challenge;

import io.omerta.scenarios.load.FilesBeside;
import io.omerta.scenarios.load.Refusal;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.Flaw;
import io.omerta.sim.network.plan.Plan;
import io.omerta.sim.schema.AnySchema;
import io.omerta.sim.schema.Extensions;
import io.omerta.sim.schema.NamedFile;
import io.omerta.sim.schema.Names;
import io.omerta.sim.schema.Reading;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.text.Problems;
import io.omerta.sim.schema.text.Resolved;
import io.omerta.sim.schema.text.Source;
import io.omerta.sim.schema.text.Span;
import io.omerta.sim.schema.text.YamlNode;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads challenges: built-in ones by name, others from a file. */
public final class ChallengeLoader {
    private ChallengeLoader() {}

    /**
     * A challenge and its text.
     *
     * @param yaml a challenge file with every default written out
     */
    public record Loaded(Challenge challenge, String yaml) {

        /**
         * A self-contained scenario that runs a plan on full nodes. With planted flaws it is an attack for the suite: the variant
         * {@code defended} must resist it, and the control {@code flawed} must not. Without any, it is violated while the plan wins.
         */
        public String scenarioYaml(String name, List<Flaw> planted, Plan plan) {
            return String.join(
                    "\n",
                    planYaml(name, List.of(), plan) + "attack:",
                    "  id: " + "R-" + HexFormat.of().toHexDigits((name + plan.toData()).hashCode()),
                    "  attacker: the means of the challenge",
                    "  idea: The moves of the workload.",
                    "  defence: The rules of protocol v3.",
                    "  happened: [{metric: plan.moves, over: every, at_least: 1}]",
                    "  resisted: [{property: within-bound}]",
                    planted.isEmpty()
                            ? ""
                            : "  controls: [{variant: flawed, without: "
                                    + planted.get(0).word()
                                    + "}]\nvariants:\n  - {name: defended}\n  - {name: flawed, set: {workload.without: "
                                    + words(planted) + "}}\n");
        }

        /** A self-contained scenario that only runs a plan on full nodes. */
        public String planYaml(String name, List<Flaw> planted, Plan plan) {
            return String.join(
                    "\n",
                    "schema_version: 3",
                    "name: " + Resolved.quote(name),
                    "title: " + Resolved.quote(challenge.title()),
                    "replications: 1",
                    "network: {preset: omerta, nodes: " + (challenge.world().nodes() + 1)
                            + ", loss: off, contention: none}",
                    "workload:",
                    "  type: plan" + (planted.isEmpty() ? "" : "\n  without: " + words(planted)),
                    "  moves:" + (plan.moves().isEmpty() ? " []" : "")
                            + plan.withGraceStated().moves().stream()
                                    .map(move -> "\n    - " + move.toYaml())
                                    .collect(Collectors.joining()),
                    "  challenge:",
                    yaml.indent(4));
        }

        private static String words(List<Flaw> flaws) {
            return flaws.stream().map(Flaw::word).collect(Collectors.joining(", ", "[", "]"));
        }
    }

    /** The names of the built-in challenges, sorted. */
    public static List<String> shippedNames() {
        return ChallengeSchema.FILE.shipped();
    }

    /**
     * Reads a challenge.
     *
     * @param nameOrPath a built-in name, or a path with a slash or the ending .yaml or .yml
     * @throws InvalidInputException with every problem of the file
     */
    public static Loaded load(String nameOrPath) {
        NamedFile<Challenge> kind = ChallengeSchema.FILE;
        return read(reading -> new NamedFile<>(kind.noun(), kind.folder(), kind.shipped(), new AnySchema())
                .load(nameOrPath, Span.whole(Source.argument(nameOrPath)), reading));
    }

    /** Reads the text of a challenge. */
    public static Loaded loadText(String name, String text) {
        return read(reading -> reading.files().tree(name, text, ChallengeSchema.FILE.noun(), reading));
    }

    private static Loaded read(Function<Reading, @Nullable YamlNode> parser) {
        Problems problems = new Problems();
        NamedFile<Challenge> kind = ChallengeSchema.FILE;
        Reading reading = new Reading(
                kind.noun(), "", new FilesBeside(Path.of("")), Extensions.shipped(), problems, new Names(problems));
        YamlNode tree = parser.apply(reading);
        SchemaNode.Bound<Challenge> bound = tree == null ? null : ChallengeSchema.ROOT.read(tree, reading);
        Refusal.ofAny(problems);
        return new Loaded(
                Objects.requireNonNull(bound).value(), bound.resolved().print());
    }
}
