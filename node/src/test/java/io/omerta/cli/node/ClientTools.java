package io.omerta.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.cli.Omerta;
import io.omerta.cli.Transcript;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.machine.Guests;
import io.omerta.node.machine.Image;
import io.omerta.node.machine.ImageStore;
import io.omerta.node.machine.Languages;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Installs pinned Python and npm packages under {@code target}, once for each lock file, and runs programs. */
final class ClientTools {
    static final Path PYTHON_SOURCE = Path.of("python").toAbsolutePath();

    private ClientTools() {}

    /** A program of the virtual environment. */
    static Path python(String program) throws Exception {
        Path environment = Path.of("target/python").toAbsolutePath();
        Path requirements = PYTHON_SOURCE.resolve("requirements-test.txt");
        install(requirements, environment, () -> {
            Languages.requirePython();
            Guests.require(Guests.succeeds("python3", "-c", "import ensurepip"), "this needs Python's venv");
            run(environment, "python3", "-m", "venv", ".");
            return run(environment, environment.resolve("bin/pip"), "install", "--no-compile", "-r", requirements);
        });
        return environment.resolve("bin").resolve(program);
    }

    /** A folder with pandas and networkx. */
    static Path dataLibraries() throws Exception {
        Path folder = Path.of("target/python-data").toAbsolutePath();
        Path requirements = PYTHON_SOURCE.resolve("tests/sim/requirements.txt");
        install(
                requirements,
                folder,
                () -> run(
                        folder,
                        python("pip"),
                        "install",
                        "--no-compile",
                        "--upgrade",
                        "--target",
                        ".",
                        "-r",
                        requirements));
        return folder;
    }

    /** The folder with the MCP client's script and packages. */
    static Path mcpClient() throws Exception {
        return npmProject("mcp-client", List.of("package.json", "package-lock.json", "agent.mjs"));
    }

    /** TypeScript's compiler. */
    static Path tsc() throws Exception {
        return npmProject("typescript", List.of("package.json", "package-lock.json"))
                .resolve("node_modules/.bin/tsc")
                .toAbsolutePath();
    }

    /** The folder with the browser tests of the owner's page, and their packages. */
    static Path pageTests() throws Exception {
        try (Stream<Path> files = Files.list(Path.of("src/test/page"))) {
            return npmProject(
                            "page",
                            files.filter(Files::isRegularFile)
                                    .map(file -> "" + file.getFileName())
                                    .toList())
                    .toAbsolutePath();
        }
    }

    private static Path npmProject(String project, List<String> files) throws Exception {
        Path folder = Files.createDirectories(Path.of("target", project));
        for (String name : files) {
            Files.copy(Path.of("src/test", project, name), folder.resolve(name), StandardCopyOption.REPLACE_EXISTING);
        }
        install(folder.resolve("package-lock.json"), folder, () -> {
            Languages.requireNodeJs();
            Guests.require(Guests.succeeds("npm", "--version"), "this needs npm");
            return run(folder, "npm", "ci", "--ignore-scripts", "--no-audit", "--no-fund");
        });
        return folder;
    }

    private static void install(Path lockFile, Path folder, Callable<String> installer) throws Exception {
        Path installed = Files.createDirectories(folder).resolve("installed");
        try (FileChannel forks =
                        FileChannel.open(folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock unused = forks.lock()) {
            if (!Files.exists(installed) || Files.mismatch(installed, lockFile) >= 0) {
                installer.call();
                Files.copy(lockFile, installed, StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    /** Runs a program that must succeed, and returns its output. */
    static String run(Path folder, Object... command) throws Exception {
        Path log = Files.createTempFile("omerta-client-", ".log");
        Process process = new ProcessBuilder(
                        Stream.of(command).map(String::valueOf).toList())
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertTrue(process.waitFor(20, TimeUnit.MINUTES) && process.exitValue() == 0, Files.readString(log));
            return Files.readString(log);
        } finally {
            process.descendants().forEach(ProcessHandle::destroy);
            process.destroy();
            Files.delete(log);
        }
    }

    static void addSmallImage(NodeFolder node) throws IOException {
        ImageStore images = new ImageStore(node.images());
        Image small = Guests.image(Guests.store());
        for (Image.Part part : small.parts()) {
            images.add(part.role(), Guests.store().file(part));
        }
        images.name("small", small);
    }

    /** Stores the small image, and another one that boots with it. */
    static void addImage(NodeFolder node, String name, String option, Path source) throws IOException {
        addSmallImage(node);
        Transcript said = Transcript.ofFiles();
        assertEquals(
                0,
                Omerta.run(
                        said.terminal(),
                        "machine",
                        "image",
                        "--data",
                        node.root().toString(),
                        "add",
                        name,
                        option,
                        source.toString()),
                said::err);
    }
}
