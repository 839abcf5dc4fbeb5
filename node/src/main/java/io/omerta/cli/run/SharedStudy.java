package io.omerta.cli.run;

import io.omerta.node.file.FileTrouble;
import io.omerta.scenarios.load.ShippedFiles;
import io.omerta.scenarios.load.plugin.PluginFolder;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Scenario.InputFile;
import io.omerta.scenarios.mutate.MutantShards;
import io.omerta.scenarios.mutate.MutationRun;
import io.omerta.scenarios.run.KnownReplications;
import io.omerta.scenarios.run.RunContext;
import io.omerta.scenarios.run.folder.ReplicationLogs;
import io.omerta.scenarios.shard.Shard;
import io.omerta.scenarios.shard.ShardRun;
import io.omerta.scenarios.shard.StudyHeader;
import io.omerta.scenarios.shard.StudyPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a command is about to run, for those who run parts of it.
 *
 * @param name of the folder of its results
 * @param file that was asked for, as given
 * @param identity text that is the same only for what gives the same results
 * @param inputs file to SHA-256, of every file that was read
 * @param files those of the user, as this process finds them
 * @param plan its replications
 * @param watched the scenario whose events or rentals are kept as well, or null
 * @param mutation whose mutants are divided in place of the replications, or null
 */
record SharedStudy(
        String name,
        String file,
        String identity,
        Map<String, String> inputs,
        List<String> files,
        StudyPlan plan,
        @Nullable Watched watched,
        @Nullable MutationRun mutation) {
    record Watched(Scenario scenario, ReplicationLogs logs) {}

    /** One scenario, at one or at many settings. */
    static SharedStudy of(String name, String file, Scenario scenario, StudyPlan plan) {
        return new SharedStudy(
                name,
                file,
                KnownReplications.key(scenario),
                inputs(List.of(scenario)),
                files(List.of(scenario)),
                plan,
                null,
                null);
    }

    /** The same with every event or rental of a scenario: parts that kept none are no parts of it. */
    SharedStudy with(Scenario scenario, ReplicationLogs logs) {
        String kept = (logs.events() ? " with events" : "") + (logs.rentals() ? " with rentals" : "");
        return new SharedStudy(name, file, identity + kept, inputs, files, plan, new Watched(scenario, logs), mutation);
    }

    /**
     * The mutants of these scenarios in place of their replications.
     *
     * @param further files that the report needs
     */
    SharedStudy with(MutationRun mutants, List<String> further) {
        List<String> all = new ArrayList<>(files);
        all.addAll(further);
        return new SharedStudy(name, file, identity + " " + mutants.identity(), inputs, all, plan, null, mutants);
    }

    /** How many tasks are divided. */
    int size() {
        return mutation == null ? plan.size() : mutation.size();
    }

    /** Runs what is missing of a part. */
    ShardRun.Result run(Shard part, StudyHeader header, Path place, RunContext context) {
        return mutation == null
                ? ShardRun.run(plan, part, header, place, context)
                : MutantShards.run(mutation, part, header, place, context);
    }

    /**
     * Several scenarios.
     *
     * @param asked their folder, or the file that names them
     */
    static SharedStudy of(String name, Path asked, List<Scenario> scenarios) {
        List<String> keys = new ArrayList<>();
        scenarios.forEach(scenario -> keys.add(KnownReplications.key(scenario)));
        List<String> files = new ArrayList<>(files(scenarios));
        if (Files.isRegularFile(asked)) {
            files.add(asked.toString());
        }
        return new SharedStudy(
                name,
                asked.toString(),
                String.join(" ", keys),
                inputs(scenarios),
                files,
                StudyPlan.of(scenarios),
                null,
                null);
    }

    private static List<String> files(List<Scenario> scenarios) {
        Set<String> files = new LinkedHashSet<>();
        for (Scenario scenario : scenarios) {
            Path own = Path.of(scenario.inputs().get(0).path());
            files.add(own.toString());
            ShippedFiles.others(scenario).stream()
                    .map(input -> own.resolveSibling(input.path()))
                    .flatMap(input -> filesOf(input).stream())
                    .forEach(file -> files.add(file.toString()));
        }
        return List.copyOf(files);
    }

    private static List<Path> filesOf(Path input) {
        if (!Files.isDirectory(input)) {
            return List.of(input);
        }
        try {
            return PluginFolder.files(input);
        } catch (IOException e) {
            throw new InvalidInputException("cannot read " + input + ": " + FileTrouble.reason(e), e);
        }
    }

    private static Map<String, String> inputs(List<Scenario> scenarios) {
        Map<String, String> inputs = new LinkedHashMap<>();
        for (Scenario scenario : scenarios) {
            for (InputFile input : scenario.inputs()) {
                inputs.put(input.path(), input.sha256());
            }
        }
        return inputs;
    }
}
