package io.omerta.scenarios.program;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/** A child process with those that it has started, as wrappers such as {@code sh} or {@code go run} do. Safe for any thread. */
final class ProcessTree {
    private final ProcessHandle root;
    private final String outputPipe;

    /** CPU time of each member when it was last seen. */
    private final Map<ProcessHandle, Long> cpuNanos = new LinkedHashMap<>();

    ProcessTree(ProcessHandle root) {
        this.root = root;
        this.outputPipe = output(root);
        cpuNanos.put(root, 0L);
    }

    /** Looks for new members, which takes a scan of all processes. */
    synchronized void discover() {
        if (root.isAlive()) {
            root.descendants().forEach(member -> cpuNanos.putIfAbsent(member, 0L));
        }
    }

    synchronized long cpuNanos() {
        cpuNanos.replaceAll((member, before) -> Math.max(
                before, member.info().totalCpuDuration().map(Duration::toNanos).orElse(0L)));
        return cpuNanos.values().stream().mapToLong(Long::longValue).sum();
    }

    synchronized void kill() {
        discover();
        // An orphan is no longer a descendant, but would keep the reader of the pipe waiting for ever.
        if (outputPipe.startsWith("pipe:[") && !outputPipe.equals(output(ProcessHandle.current()))) {
            ProcessHandle.allProcesses()
                    .filter(other -> output(other).equals(outputPipe))
                    .forEach(orphan -> cpuNanos.putIfAbsent(orphan, 0L));
        }
        cpuNanos();
        cpuNanos.keySet().forEach(ProcessHandle::destroyForcibly);
    }

    /** What a process has as standard output; empty except on Linux. */
    private static String output(ProcessHandle process) {
        try {
            return Files.readSymbolicLink(Path.of("/proc", Long.toString(process.pid()), "fd/1"))
                    .toString();
        } catch (IOException unknown) {
            return "";
        }
    }
}
