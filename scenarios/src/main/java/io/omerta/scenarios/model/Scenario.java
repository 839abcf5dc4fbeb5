package io.omerta.scenarios.model;

import io.omerta.sim.kernel.QueueKind;
import io.omerta.sim.schema.InputNotes;
import io.omerta.sim.study.ChartRecipe;
import java.util.List;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A scenario with every default filled in and every name resolved. All times are nanoseconds of virtual time.
 *
 * @param name machine name, also the name of the run's folder
 * @param title one line for people
 * @param description paragraphs for people; may be empty
 * @param seed seed of the experiment; every replication derives its own from it
 * @param replications number of independent replications, at least 1; the most there may be where a precision ends them
 * @param precision what ends the replications early, or null
 * @param confidence level of the intervals over replications, in (0, 1)
 * @param durationNanos virtual time after which a replication stops, or null to run until nothing is left to do
 * @param warmUpNanos virtual time before which observations are left out of the statistics
 * @param queue event list of the kernel; changes speed, never results
 * @param subject what it is about
 * @param expectations what the results are checked against
 * @param attack the attack that it carries out, or null
 * @param figures published figures that the results are put beside
 * @param comparison how variants are compared, or null
 * @param variants when not empty, these are run instead of the scenario itself
 * @param sweep the settings at which "omerta sweep" runs it, or null
 * @param swarm the scenarios that its replications run in its place, or null
 * @param report what goes into the report
 * @param resolvedYaml this scenario as YAML with every default written out; loading it gives an equal scenario
 * @param inputs every file that was read, in the order of reading: the scenario first
 * @param folder in which those files are found, and what they held
 * @param notes how those files were read, and what of the input is not used
 */
@API(status = API.Status.STABLE)
public record Scenario(
        String name,
        String title,
        String description,
        long seed,
        int replications,
        @Nullable Precision precision,
        double confidence,
        @Nullable Long durationNanos,
        long warmUpNanos,
        QueueKind queue,
        Subject subject,
        List<Expectation> expectations,
        @Nullable Attack attack,
        List<PublishedFigure> figures,
        @Nullable Comparison comparison,
        List<Variant> variants,
        @Nullable Sweep sweep,
        @Nullable Swarm swarm,
        ReportOptions report,
        String resolvedYaml,
        List<InputFile> inputs,
        ScenarioFolder folder,
        InputNotes notes) {
    public Scenario {
        expectations = List.copyOf(expectations);
        figures = List.copyOf(figures);
        variants = List.copyOf(variants);
        inputs = List.copyOf(inputs);
    }

    /** The same about something else; its text does not know. */
    public Scenario with(Subject other) {
        return with(seed, other, resolvedYaml, variants, sweep, swarm);
    }

    /** The same with another seed; its text does not know. */
    @API(status = API.Status.INTERNAL)
    public Scenario withSeed(long other) {
        return with(other, subject, resolvedYaml, variants, sweep, swarm);
    }

    /** The same with other variants and another swarm; its text does not know. */
    @API(status = API.Status.INTERNAL)
    public Scenario with(List<Variant> otherVariants, @Nullable Swarm otherSwarm) {
        return with(seed, subject, resolvedYaml, otherVariants, sweep, otherSwarm);
    }

    Scenario withText(String text) {
        return with(seed, subject, text, variants, sweep, swarm);
    }

    private Scenario with(
            long otherSeed,
            Subject other,
            String text,
            List<Variant> otherVariants,
            @Nullable Sweep otherSweep,
            @Nullable Swarm otherSwarm) {
        return new Scenario(
                name,
                title,
                description,
                otherSeed,
                replications,
                precision,
                confidence,
                durationNanos,
                warmUpNanos,
                queue,
                other,
                expectations,
                attack,
                figures,
                comparison,
                otherVariants,
                otherSweep,
                otherSwarm,
                report,
                text,
                inputs,
                folder,
                notes);
    }

    /** One of its variants for a command that runs no other, with the sweep if there is one. */
    @API(status = API.Status.INTERNAL)
    public Scenario alone(String variantName) {
        Scenario own = variants.stream()
                .filter(variant -> variant.name().equals(variantName))
                .findFirst()
                .orElseThrow()
                .alone();
        return sweep == null
                ? own
                : own.with(
                        own.seed,
                        own.subject,
                        own.resolvedYaml + ResolvedText.entry(resolvedYaml, "sweep"),
                        List.of(),
                        sweep.ofVariant(variantName),
                        own.swarm);
    }

    /** The scenario of the variant of a name, or this one if it has none of that name. */
    public Scenario variant(String variantName) {
        return variants.stream()
                .filter(variant -> variant.name().equals(variantName))
                .map(Variant::scenario)
                .findFirst()
                .orElse(this);
    }

    /**
     * What one replication runs.
     *
     * @param replicationSeed its own seed
     */
    public Scenario of(long replicationSeed) {
        return swarm == null ? this : swarm.draw(replicationSeed);
    }

    /**
     * The nodes that it is about.
     *
     * @throws IllegalStateException if it is about an economy
     */
    public Subject.Mesh mesh() {
        if (subject instanceof Subject.Mesh mesh) {
            return mesh;
        }
        throw new IllegalStateException("the scenario " + name + " has no nodes");
    }

    /**
     * A file that the scenario was made of.
     *
     * @param path as the user or the scenario names it; "preset:NAME" for a shipped preset
     * @param sha256 of its bytes, 64 hexadecimal digits
     */
    public record InputFile(String path, String sha256) {}

    /**
     * What goes into the report.
     *
     * @param notes remarks for the reader
     * @param lead metrics and charts that answer the scenario's question, most important first; empty to leave it to the report
     * @param charts further charts of what is measured
     */
    public record ReportOptions(List<String> notes, List<String> lead, List<ChartRecipe> charts) {
        public ReportOptions {
            notes = List.copyOf(notes);
            lead = List.copyOf(lead);
            charts = List.copyOf(charts);
        }
    }
}
