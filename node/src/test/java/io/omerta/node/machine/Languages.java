package io.omerta.node.machine;

import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Skips a test whose compiler or interpreter is missing or too old. {@code .ci/programs.sh} demands the same versions. */
public final class Languages {
    private static final Pattern VERSION = Pattern.compile("\\d+(\\.\\d+)*");

    private Languages() {}

    public static void requirePython() {
        require("Python", "3.15", "python3", "--version");
    }

    public static void requireGo() {
        require("Go", "1.27", "go", "version");
    }

    public static void requireNodeJs() {
        require("Node.js", "26", "node", "--version");
    }

    public static void requireGcc() {
        require("GCC", "16", "gcc", "-dumpversion");
    }

    private static void require(String name, String oldest, String... command) {
        boolean serves = QemuCheck.output(List.of(command))
                .flatMap(said -> VERSION.matcher(said).results().findFirst())
                .filter(found -> Arrays.compare(numbers(found.group()), numbers(oldest)) >= 0)
                .isPresent();
        Guests.require(serves, "this needs " + name + " " + oldest + " or later as " + command[0]);
    }

    private static int[] numbers(String version) {
        return Stream.of(version.split("\\.")).mapToInt(Integer::parseInt).toArray();
    }
}
