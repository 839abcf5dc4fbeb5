package io.omerta.cli.hunt;

import io.omerta.scenarios.program.ProcessPool;

/** Time that processors have spent on this program and those of its scenarios. What it buys does not depend on what else the machine does. */
final class ProcessorTime {
    private ProcessorTime() {}

    /** Nanoseconds since the program began; by the clock where the system does not tell. */
    static long nanos() {
        return ProcessHandle.current()
                .info()
                .totalCpuDuration()
                .map(own -> own.toNanos() + ProcessPool.cpuNanos())
                .orElseGet(System::nanoTime);
    }
}
