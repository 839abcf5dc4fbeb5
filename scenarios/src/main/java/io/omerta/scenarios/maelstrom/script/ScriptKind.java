package io.omerta.scenarios.maelstrom.script;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.omerta.scenarios.maelstrom.runtime.NodeFailure;
import io.omerta.scenarios.maelstrom.runtime.NodeProgram;
import io.omerta.scenarios.maelstrom.runtime.NodeRuntime;
import io.omerta.scenarios.maelstrom.runtime.RuntimeKind;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A language whose interpreter runs nodes with a shim. */
public final class ScriptKind implements RuntimeKind {
    public static final ScriptKind PYTHON = new ScriptKind(
            "python",
            "Python 3.15",
            "python3",
            ".*\\.py",
            "python[0-9.]*",
            Stream.concat(
                            Stream.of("host.py"),
                            Stream.of(
                                            "__init__ clocks entropy guard nodes polling replacing scheduler streams threads wire"
                                                    .split(" "))
                                    .map(module -> "omerta_shim/" + module + ".py"))
                    .toList(),
            Imports::ofPython);

    public static final ScriptKind JAVASCRIPT = new ScriptKind(
            "javascript",
            "Node.js 26",
            "node",
            ".*\\.[cm]?js",
            "node(js)?",
            Stream.of("host clock entropy guard node streams timers wire".split(" "))
                    .map(module -> module + ".cjs")
                    .toList(),
            Imports::ofJavaScript);

    private final String name;
    private final String defaultInterpreter;
    private final Pattern fileNames;
    private final Pattern interpreters;

    private final Shim shim;

    private final Function<Path, List<Path>> imports;

    private ScriptKind(
            String name,
            String oldestVersion,
            String defaultInterpreter,
            String fileNames,
            String interpreters,
            List<String> shimFiles,
            Function<Path, List<Path>> imports) {
        this.name = name;
        this.defaultInterpreter = defaultInterpreter;
        this.fileNames = Pattern.compile(fileNames);
        this.interpreters = Pattern.compile("(.*/)?" + interpreters);
        this.shim = new Shim(ScriptKind.class, name, shimFiles, oldestVersion);
        this.imports = imports;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public boolean recognises(String fileName, byte[] head) {
        return fileNames.matcher(fileName).matches() || !namedInterpreter(head).isEmpty();
    }

    /** The interpreter of the first line and the words after it; empty if there is none. */
    private List<String> namedInterpreter(byte[] head) {
        return new String(head, UTF_8)
                .lines()
                .limit(1)
                .filter(line -> line.startsWith("#!"))
                .flatMap(line -> Arrays.stream(line.substring(2).split("\\s+")))
                .dropWhile(interpreters.asMatchPredicate().negate())
                .toList();
    }

    @Override
    public List<Path> companions(Path program) {
        return imports.apply(program);
    }

    @Override
    public NodeRuntime open(NodeProgram program) throws NodeFailure {
        try {
            return shim.open(interpreter(program), program);
        } catch (IOException e) {
            throw new NodeFailure(NodeFailure.Kind.CANNOT_START, "cannot be read: " + e.getMessage());
        }
    }

    /** The one in the first line may be that of a virtual environment, or one that only its author's computer has. */
    private List<String> interpreter(NodeProgram program) throws IOException {
        if (!program.interpreter().isEmpty()) {
            return program.interpreter();
        }
        try (InputStream script = Files.newInputStream(program.file())) {
            List<String> named = namedInterpreter(script.readNBytes(256));
            String command = !named.isEmpty() && isInstalled(named.getFirst()) ? named.getFirst() : defaultInterpreter;
            // Other options, such as Python's -I, would undo what the shim fixes.
            boolean isUnbuffered =
                    this == PYTHON && named.stream().anyMatch(word -> word.matches("-[bBdEIOPqsSv]*u.*"));
            return isUnbuffered ? List.of(command, "-u") : List.of(command);
        }
    }

    private static boolean isInstalled(String command) {
        return Arrays.stream(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .anyMatch(folder -> new File(command.contains("/") ? "/" : folder, command).canExecute());
    }
}
