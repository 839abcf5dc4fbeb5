package io.omerta.scenarios.run;

import io.omerta.scenarios.model.Scenario;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The command line of a run, and the command lines that reproduce it or a part of it.
 *
 * @param arguments as given
 * @param file scenario file as given
 * @param variant the one variant that was asked for, or ""
 * @param overrides every override, in order, as "dotted.key=value"; --seed and --replications among them
 */
@API(status = API.Status.STABLE)
public record RunCommandLine(List<String> arguments, String file, String variant, List<String> overrides) {
    public RunCommandLine {
        arguments = List.copyOf(arguments);
        overrides = List.copyOf(overrides);
    }

    /** The whole run again. */
    public String ofRun() {
        return text(overrides, variant);
    }

    /**
     * One replication alone: its seed is the seed of an experiment of one.
     *
     * @param among the variant it belongs to, if the run had several; else ""
     */
    public String ofReplication(String among, long seed) {
        List<String> alone = new ArrayList<>(overrides);
        alone.removeIf(change -> change.startsWith("seed=") || change.startsWith("replications="));
        alone.add("seed=" + seed);
        alone.add("replications=1");
        return text(alone, among.isEmpty() ? variant : among);
    }

    /** Without the values that a variant of the scenario takes away, since a run of that variant alone refuses them. */
    @API(status = API.Status.INTERNAL)
    public RunCommandLine takenBy(String name, Scenario scenario) {
        List<String> taken = new ArrayList<>(overrides);
        scenario.variants().stream()
                .filter(each -> each.name().equals(name))
                .flatMap(each -> each.overridden().stream())
                .forEach(
                        key -> taken.removeIf(change -> change.startsWith(key + "=") || change.startsWith(key + "+=")));
        return new RunCommandLine(arguments, file, variant, taken);
    }

    /** A whole suite again. */
    public static String ofSuite(String file, List<String> overrides) {
        return ofAttacks(file, List.of(), overrides);
    }

    /** The attacks of a folder again. */
    public static String ofAttacks(String folder, List<String> only, List<String> overrides) {
        StringBuilder command = command("suite").append(quoted(folder));
        if (!only.isEmpty()) {
            command.append(" --only ").append(quoted(String.join(",", only)));
        }
        return withChanges(command, overrides, false);
    }

    /** The same, compared with a baseline if there is one. */
    public static String ofAttacks(String folder, List<String> only, List<String> overrides, @Nullable Path baseline) {
        return ofAttacks(folder, only, overrides)
                + (baseline == null ? "" : " --baseline " + quoted(baseline.toString()));
    }

    /** A command of this program for a file or folder, such as {@code merge}, as it is typed where the program was started. */
    public static String of(String name, Path place) {
        return command(name).append(quoted(place.toString())).toString();
    }

    /** A whole sweep again. */
    public String ofSweep() {
        return withChanges(
                command("sweep").append(quoted(file)).append(variant.isEmpty() ? "" : " --variant " + quoted(variant)),
                overrides,
                true);
    }

    private String text(List<String> changes, String chosen) {
        StringBuilder command = command("run").append(quoted(file));
        if (!chosen.isEmpty()) {
            command.append(" --variant ").append(quoted(chosen));
        }
        return withChanges(command, changes, true);
    }

    /** @param takesSeed whether the command has the option {@code --seed} */
    private static String withChanges(StringBuilder command, List<String> changes, boolean takesSeed) {
        for (String change : changes) {
            if (takesSeed && change.startsWith("seed=")) {
                command.append(" --seed ").append(quoted(change.substring(5)));
            } else if (change.startsWith("replications=")) {
                command.append(" --replications ").append(quoted(change.substring(13)));
            } else {
                command.append(" --set ").append(quoted(change));
            }
        }
        return command.toString();
    }

    private static StringBuilder command(String name) {
        return new StringBuilder(ProgramCall.text()).append(' ').append(name).append(' ');
    }

    /** For a POSIX shell. */
    @API(status = API.Status.INTERNAL)
    public static String quoted(String argument) {
        return argument.matches("[A-Za-z0-9_./=:,@%+-]+") ? argument : "'" + argument.replace("'", "'\\''") + "'";
    }
}
