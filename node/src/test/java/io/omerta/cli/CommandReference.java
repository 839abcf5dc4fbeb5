package io.omerta.cli;

import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Generates the command reference from the commands' help. */
final class CommandReference {
    private CommandReference() {}

    /** A command and all visible ones below it, in the order of the help. */
    static Stream<CommandSpec> tree(CommandSpec command) {
        return Stream.concat(
                Stream.of(command),
                HelpLayout.groups(command).values().stream()
                        .flatMap(List::stream)
                        .flatMap(CommandReference::tree));
    }

    static String page(CommandSpec program) {
        StringBuilder page = new StringBuilder(
                "# Command reference\n\n"
                        + "Generated from `omerta COMMAND --help`. See [scenarios](scenarios.md#exit-status) for exit statuses and variables.\n");
        HelpLayout.groups(program).forEach((heading, commands) -> {
            page.append("\n**" + heading + "**\n\n");
            for (CommandSpec command : commands) {
                page.append("- [" + command.name() + "](#omerta-" + command.name() + "): " + HelpLayout.summary(command)
                        + "\n");
            }
        });
        tree(program).skip(1).forEach(command -> section(page, command));
        return page.toString();
    }

    private static void section(StringBuilder page, CommandSpec command) {
        page.append(command.parent().parent() == null ? "\n## " : "\n### ").append(command.qualifiedName() + "\n\n");
        page.append(Markdown.text(String.join(" ", command.usageMessage().description())) + "\n\n");
        Examples.notes(command).forEach(note -> page.append(Markdown.text(note) + "\n\n"));
        page.append("```sh\n" + String.join("\n", Examples.of(command)) + "\n```\n");
        List<ArgSpec> arguments = Stream.<ArgSpec>concat(
                        command.positionalParameters().stream(), command.options().stream())
                .filter(argument -> !argument.hidden() && !argument.inherited())
                .toList();
        if (!arguments.isEmpty()) {
            page.append("\n| argument | meaning |\n|---|---|\n");
        }
        for (ArgSpec argument : arguments) {
            String name = argument instanceof OptionSpec option
                    ? option.longestName() + (option.arity().max() == 0 ? "" : " " + option.paramLabel())
                    : argument.paramLabel();
            page.append(Markdown.row(
                    "`" + name + "`" + (argument.required() ? " (required)" : ""),
                    Markdown.text(String.join(" ", argument.description()))));
        }
    }
}
