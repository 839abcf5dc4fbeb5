package io.omerta.node.machine;

import io.omerta.node.compute.KilledProcess;
import java.io.IOException;
import java.util.List;

/** Finds the processes of a machine by its name, which is in their command lines, whoever started them. */
final class Leftovers {
    private Leftovers() {}

    static List<ProcessHandle> of(String name) {
        return ProcessHandle.allProcesses()
                .filter(process -> process.pid() != ProcessHandle.current().pid())
                .filter(process -> process.info()
                        .commandLine()
                        .filter(line -> line.contains(name))
                        .isPresent())
                .toList();
    }

    /** @throws IOException if one does not end */
    static void end(String name) throws IOException {
        for (List<ProcessHandle> left = of(name); !left.isEmpty(); left = of(name)) {
            end(left); // one of them may just have started another
        }
    }

    private static void end(List<ProcessHandle> left) throws IOException {
        left.forEach(ProcessHandle::destroyForcibly);
        for (ProcessHandle process : left) {
            KilledProcess.awaitEnd(process);
        }
    }
}
