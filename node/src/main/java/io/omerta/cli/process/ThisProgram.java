package io.omerta.cli.process;

import java.io.File;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The words that start this very program again: the same Java, the same classes, the same options. */
public final class ThisProgram {
    /** What concerns the terminal of this process, or its debugger. */
    private static final List<String> OWN = List.of(
            "-Domerta.stdout.terminal", "-Domerta.stderr.terminal", "-Domerta.columns", "-agentlib:", "-javaagent:");

    /** By its name, since that class imports all commands. */
    private static final String MAIN = "io.omerta.cli.Omerta";

    /** The manifest says the same, but Java reads it only with {@code -jar}. Java 24 warns of RocksDB and JNA without it. */
    private static final String NATIVE_ACCESS = "--enable-native-access=ALL-UNNAMED";

    private ThisProgram() {}

    /** With the commands of {@code omerta}. */
    public static List<String> words() {
        return words(MAIN);
    }

    /** @param main the class with the main method */
    public static List<String> words(String main) {
        List<String> words = new ArrayList<>();
        words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(option -> OWN.stream().noneMatch(option::startsWith))
                // The launcher has taken it from the surroundings; a node of a cluster has no such folder.
                .filter(option -> !option.equals("-Djava.io.tmpdir=" + System.getenv("TMPDIR")))
                .forEach(words::add);
        if (!words.contains(NATIVE_ACCESS)) {
            words.add(NATIVE_ACCESS);
        }
        words.add("-cp");
        words.add(classPath());
        words.add(main);
        return words;
    }

    /** Absolute, since it is going to be used elsewhere. */
    private static String classPath() {
        List<String> places = new ArrayList<>();
        for (String place : System.getProperty("java.class.path").split(File.pathSeparator)) {
            places.add(Path.of(place).toAbsolutePath().toString());
        }
        return String.join(File.pathSeparator, places);
    }
}
