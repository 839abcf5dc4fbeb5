package io.omerta.cli;

import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import java.io.PrintStream;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;

/** Prints the manual page, made from the commands themselves, for packages. */
@Command(name = "manual", description = "Print the manual page: omerta manual | man -l -", hidden = true)
final class ManualCommand implements Callable<Integer> {
    private final Terminal terminal;

    @CommandLine.Spec
    private CommandSpec spec;

    ManualCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        CommandLine program = spec.root().commandLine();
        PrintStream out = terminal.out().stream();
        out.println(".TH OMERTA 1");
        out.println(".SH NAME\nomerta \\- run nodes of a peer\\-to\\-peer compute mesh, and simulate them");
        out.println(".SH SYNOPSIS\n.B omerta\nCOMMAND [OPTIONS]");
        out.println(".SH COMMANDS");
        print(out, program, "");
        out.println(".SH EXIT STATUS");
        CliExit.meanings().forEach((code, meaning) -> entry(out, code, meaning));
        out.println(".SH FILES");
        entry(out, "/var/lib/omerta", "the node of the service omerta.service");
        entry(out, "/usr/share/doc/omerta", "the manuals");
        return CliExit.HELD.code();
    }

    private static void print(PrintStream out, CommandLine parent, String prefix) {
        for (Map.Entry<String, CommandLine> each : parent.getSubcommands().entrySet()) {
            CommandLine command = each.getValue();
            if (command.getCommandSpec().usageMessage().hidden()
                    || !each.getKey().equals(command.getCommandName())) {
                continue;
            }
            String name = prefix + each.getKey();
            StringBuilder text = new StringBuilder(
                    String.join(" ", command.getCommandSpec().usageMessage().description()));
            command.getCommandSpec().positionalParameters().forEach(parameter -> text.append("\n.br\n")
                    .append(parameter.paramLabel())
                    .append(": ")
                    .append(String.join(" ", parameter.description())));
            command.getCommandSpec().options().stream()
                    .filter(option -> !option.hidden() && !option.inherited())
                    .forEach(option -> text.append("\n.br\n")
                            .append(option.longestName())
                            .append(option.arity().max() == 0 ? "" : " " + option.paramLabel())
                            .append(": ")
                            .append(String.join(" ", option.description())));
            Examples.of(command.getCommandSpec())
                    .forEach(example -> text.append("\n.br\nExample: ").append(example));
            entry(out, name, Ansi.OFF.string(text.toString()));
            print(out, command, name + " ");
        }
    }

    private static void entry(PrintStream out, String name, String text) {
        out.println(".TP\n.B " + escaped(name) + "\n" + escaped(text));
    }

    /** Hyphens that are typed, and no line that begins like a request of troff by chance. */
    private static String escaped(String text) {
        return text.replace("\\", "\\e")
                .replace("-", "\\-")
                .replaceAll("(?m)^\\.(?!br$)", "\\\\&.")
                .replace("%n", "\n")
                .replace("${DEFAULT\\-VALUE}", "see \\-\\-help");
    }
}
