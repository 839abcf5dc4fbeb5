package io.omerta.scenarios.maelstrom.wasi;

import io.omerta.scenarios.load.yaml.TextFile;
import io.omerta.scenarios.maelstrom.runtime.NodeFailure;
import io.omerta.scenarios.maelstrom.runtime.NodeProgram;
import io.omerta.scenarios.maelstrom.runtime.NodeRuntime;
import io.omerta.scenarios.maelstrom.runtime.RuntimeKind;
import io.omerta.scenarios.maelstrom.script.Shim;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;

/** Modules for WASI preview 1. */
public final class WasiKind implements RuntimeKind {
    private static final int MODULE_BYTES_MAX = 128 << 20;

    /** 512 MiB, twice what the shim allows, so that the shim sees a module pass its limit. */
    private static final List<String> V8_OPTIONS =
            List.of("--wasm-max-mem-pages=8192", "--wasm-max-table-size=1000000", "--expose-gc");

    private static final Shim SHIM = new Shim(
            WasiKind.class,
            "shim",
            List.of("host.cjs", "instances.cjs", "system.cjs", "files.cjs", "getpid.cjs", "wire.cjs"),
            "Node.js 26");

    @Override
    public String name() {
        return "wasi";
    }

    @Override
    public boolean recognises(String fileName, byte[] head) {
        return fileName.endsWith(".wasm") || ModuleCheck.hasMagic(head);
    }

    @Override
    public NodeRuntime open(NodeProgram program) throws NodeFailure {
        return open(program, MemoryBudget.OF_THIS_COMPUTER);
    }

    NodeRuntime open(NodeProgram program, MemoryBudget budget) throws NodeFailure {
        byte[] module = read(program);
        ModuleCheck.require(module);
        List<String> interpreter =
                new ArrayList<>(program.interpreter().isEmpty() ? List.of("node") : program.interpreter());
        interpreter.addAll(V8_OPTIONS);
        // Each process reads the file anew, and must find the module that was checked.
        List<String> arguments = new ArrayList<>(List.of(TextFile.sha256(module)));
        arguments.addAll(program.arguments());
        NodeProgram hosted =
                new NodeProgram(program.file(), arguments, program.directory(), interpreter, program.timeoutNanos());
        return new WasiRuntime(SHIM.open(interpreter, hosted), budget, ModuleCheck.processIdRemedy(module));
    }

    private static byte[] read(NodeProgram program) throws NodeFailure {
        try {
            if (Files.size(program.file()) > MODULE_BYTES_MAX) {
                throw new NodeFailure(
                        NodeFailure.Kind.CANNOT_START,
                        "is larger than 128 MiB, the limit for a module; build it without debugging information");
            }
            return Files.readAllBytes(program.file());
        } catch (IOException e) {
            throw new NodeFailure(NodeFailure.Kind.CANNOT_START, "cannot be read: " + e.getMessage());
        }
    }
}
