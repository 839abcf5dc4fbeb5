package io.omerta.cli;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Arguments that only earlier protocols had, and what replaces each. They are looked up when a command line cannot be parsed. */
final class RetiredArguments {
    /**
     * @param command with its groups, by its first name
     * @param words an option, or an option and its value
     */
    record Retired(String command, String words, String successor) {}

    static final List<Retired> TABLE = List.of(
            new Retired(
                    "omerta node create",
                    "--money",
                    "all money now comes from admissions: set each member's amount with --grant, then run \"omerta node admit PEER\""),
            new Retired(
                    "omerta node create",
                    "--founder",
                    "set each member's amount with --grant, then run \"omerta node admit PEER\" for the other founders"),
            new Retired(
                    "omerta node create",
                    "--reserve",
                    "no reserve is needed: \"omerta node admit PEER\" creates the amount that --grant sets"),
            new Retired("omerta devnet", "--ledger v2", "leave it out to run protocol v3"));

    private RetiredArguments() {}

    /** The refusal of the first retired argument of a command, written with a space or with "=". */
    static Optional<String> refusal(String command, String[] arguments) {
        List<String> given = Stream.of(arguments)
                .flatMap(argument -> Stream.of(argument.toLowerCase(Locale.ROOT).split("=", 2)))
                .toList();
        return TABLE.stream()
                .filter(row -> row.command().equals(command)
                        && Collections.indexOfSubList(given, List.of(row.words().split(" "))) >= 0)
                .findFirst()
                .map(row -> row.words() + " belonged to protocol v2; " + row.successor());
    }
}
