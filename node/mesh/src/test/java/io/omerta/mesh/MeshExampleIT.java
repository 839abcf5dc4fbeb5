package io.omerta.mesh;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.wire.PeerId;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the example's source in a process that has only the libraries of the mesh artifact. */
class MeshExampleIT {
    private static final Pattern LIBRARY = Pattern.compile(
            "(netty-(transport|common|buffer|resolver)|jackson-(core|databind|annotations)|bcprov-jdk18on|jspecify|apiguardian-api)-[0-9].*");

    @Test
    void theExamplePrintsWhatTheManualShows(@TempDir Path folder) throws Exception {
        Path node = Path.of("").toAbsolutePath();
        while (!Files.exists(node.resolve("examples/mesh"))) {
            node = node.getParent();
        }
        List<String> classPath = new ArrayList<>();
        for (Class<?> own : List.of(Mesh.class, PeerId.class)) {
            classPath.add(Path.of(own.getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .toURI())
                    .toString());
        }
        Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> LIBRARY.matcher(new File(entry).getName()).matches())
                .forEach(classPath::add);
        Path output = folder.resolve("output");
        Path errors = folder.resolve("errors");
        Process example = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        String.join(File.pathSeparator, classPath),
                        node.resolve("examples/mesh/src/main/java/example/TwoPeers.java")
                                .toString())
                .directory(folder.toFile())
                .redirectOutput(output.toFile())
                .redirectError(errors.toFile())
                .start();
        try {
            assertTrue(example.waitFor(2, TimeUnit.MINUTES));
        } finally {
            example.destroyForcibly();
        }

        assertEquals(0, example.exitValue(), Files.readString(errors));
        String printed = Files.readString(output);
        assertEquals(5, printed.lines().count(), printed);
        assertTrue(Files.readString(node.resolve("../docs/wire.md")).contains(printed), printed);
    }
}
