package io.omerta.cli.maelstrom;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.node.machine.Languages;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/** Lints the Go nodes, and builds them as one module. */
class GoNodesIT extends ExampleNodes {
    private static String module;

    @BeforeAll
    static void build(@TempDir Path folder) throws Exception {
        Languages.requireGo();
        Languages.requireNodeJs();
        module = folder.resolve("nodes.wasm").toString();
        assertEquals("", tool("gofmt", "-l", "."));
        tool("go", "build", "-gcflags=syscall=-l", "-buildvcs=false", "-o", module);
        tool("go", "vet", "-gcflags=syscall=-l");
    }

    @Override
    protected List<String> command(String workload) {
        return List.of(module, workload);
    }

    private static String tool(String... command) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(new File("examples/maelstrom/go"))
                .redirectErrorStream(true);
        builder.environment().putAll(Map.of("GOOS", "wasip1", "GOARCH", "wasm"));
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertEquals(0, process.waitFor(), output);
        return output;
    }
}
