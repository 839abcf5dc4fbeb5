package io.omerta.cli;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Lays out help screens: commands grouped by audience with one-line summaries, and examples at the end. */
final class HelpLayout {
    private record Audience(String heading, List<String> commands) {}

    private static final List<Audience> OF_PROGRAM = List.of(
            new Audience("Run simulations", List.of("run", "sweep", "merge", "search", "paper")),
            new Audience("Write scenarios and models", List.of("list", "new", "validate", "explain", "schema")),
            new Audience("Inspect results", List.of("report", "view", "events", "replay", "diff")),
            new Audience(
                    "Test protocols", List.of("suite", "hunt", "fuzz", "redteam", "tasks", "minimize", "check", "omt")),
            new Audience("Operate nodes", List.of("open", "node", "devnet")),
            new Audience("Rent VMs", List.of("machine", "swarm", "mcp")));

    private static final List<Audience> OF_NODE = List.of(
            new Audience("Set up and run", List.of("create", "join", "identity", "start", "status", "reload", "stop")),
            new Audience("Connect to peers", List.of("peers", "connect", "ping", "name", "nat", "relay")),
            new Audience("Pay and get paid", List.of("wallet", "pay", "history", "trust", "tx")),
            new Audience("Provide VMs", List.of("machines", "pause", "resume")),
            new Audience("Manage members", List.of("members", "invite", "admit", "expel", "handover", "rekey")),
            new Audience("Manage the ledger", List.of("witnesses", "supply", "migrate")),
            new Audience("Diagnose and recover", List.of("doctor", "backup", "restore", "repair", "replay", "chain")));

    private HelpLayout() {}

    /** Applies to the program and the commands that it has so far. Nothing is computed until help is printed. */
    static void install(CommandLine program) {
        Map<String, IHelpSectionRenderer> sections = new LinkedHashMap<>(program.getHelpSectionMap());
        sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING, help -> "");
        sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, HelpLayout::commands);
        sections.put(UsageMessageSpec.SECTION_KEY_FOOTER, HelpLayout::footer);
        program.setHelpSectionMap(sections);
    }

    /** The first sentence of a command's description. */
    static String summary(CommandSpec command) {
        return String.join(" ", command.usageMessage().description()).split("\\.( |$)", 2)[0];
    }

    /** The visible subcommands, by heading. */
    static Map<String, List<CommandSpec>> groups(CommandSpec parent) {
        List<CommandSpec> rest = new ArrayList<>(parent.subcommands().values().stream()
                .map(CommandLine::getCommandSpec)
                .filter(command -> !command.usageMessage().hidden())
                .distinct()
                .toList());
        Map<String, List<CommandSpec>> groups = new LinkedHashMap<>();
        for (Audience audience : audiences(parent)) {
            List<CommandSpec> members = rest.stream()
                    .filter(command -> audience.commands().contains(command.name()))
                    .sorted(Comparator.comparing(command -> audience.commands().indexOf(command.name())))
                    .toList();
            groups.put(audience.heading(), members);
            rest.removeAll(members);
        }
        groups.put(groups.isEmpty() ? "Commands" : "Other commands", rest);
        groups.values().removeIf(List::isEmpty);
        return groups;
    }

    /** None for a command with so few subcommands that they need no headings. */
    private static List<Audience> audiences(CommandSpec parent) {
        return switch (parent.qualifiedName()) {
            case "omerta" -> OF_PROGRAM;
            case "omerta node" -> OF_NODE;
            default -> List.of();
        };
    }

    private static String commands(Help help) {
        int width = help.subcommands().keySet().stream()
                .mapToInt(String::length)
                .max()
                .orElse(0);
        StringBuilder text = new StringBuilder();
        groups(help.commandSpec()).forEach((heading, commands) -> {
            text.append(String.format("%n%s:%n", heading));
            for (CommandSpec command : commands) {
                text.append(String.format(
                        "  %s%s  %s%n",
                        help.colorScheme().commandText(command.name()),
                        " ".repeat(Math.max(0, width - command.name().length())),
                        summary(command)));
            }
        });
        return text.toString();
    }

    /** Examples are not wrapped, so that they can be copied. */
    private static String footer(Help help) {
        StringBuilder text = new StringBuilder();
        for (String note : Examples.notes(help.commandSpec())) {
            text.append(help.createHeading("%n%s%n", note));
        }
        text.append(String.format("%nExamples:%n"));
        Examples.of(help.commandSpec()).forEach(example -> text.append(String.format("  %s%n", example)));
        return text.toString();
    }
}
