package io.omerta.node.udp.benchmark;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;

/** Computing time, which other programs on the machine do not lengthen much. */
final class CpuClock {
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private CpuClock() {}

    /** Of the calling thread. */
    static long ownNanos() {
        return THREADS.getCurrentThreadCpuTime();
    }

    /** Of the event loops of all meshes in this process. */
    static long meshNanos() {
        return nanos("mesh-");
    }

    /** Of all threads whose names begin alike. */
    static long nanos(String prefix) {
        long nanos = 0;
        for (long id : THREADS.getAllThreadIds()) {
            ThreadInfo thread = THREADS.getThreadInfo(id);
            if (thread != null && thread.getThreadName().startsWith(prefix)) {
                nanos += THREADS.getThreadCpuTime(id);
            }
        }
        return nanos;
    }
}
