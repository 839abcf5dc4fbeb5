package io.omerta.cli.machine;

import io.omerta.node.rent.RentedMachines;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** The command that a machine is to run. */
public final class RemoteCommand {
    private static final String END_OF_OPTIONS = "--";

    private RemoteCommand() {}

    /**
     * The line for a machine's shell, with the words after "--" as they were typed. The parser puts the content of a file of this
     * computer in the place of {@code @FILE} there too, but in {@code curl -d @data.json} the file is the machine's.
     *
     * @param parsed the words of the command, which are the last ones of the command line
     */
    public static String line(CommandSpec spec, List<String> parsed) {
        ParseResult whole = spec.root().commandLine().getParseResult();
        if (!whole.originalArgs().contains(END_OF_OPTIONS)) {
            return RentedMachines.line(parsed);
        }
        int before =
                Math.max(0, parsed.size() - afterOptions(whole.expandedArgs()).size());
        List<String> words = new ArrayList<>(parsed.subList(0, before));
        words.addAll(afterOptions(whole.originalArgs()));
        return RentedMachines.line(words);
    }

    private static List<String> afterOptions(List<String> arguments) {
        return arguments.subList(arguments.indexOf(END_OF_OPTIONS) + 1, arguments.size());
    }
}
