package io.omerta.sim.network.disk;

import io.omerta.sim.network.fault.NodeFault;
import io.omerta.sim.network.fault.NodeSelector;
import org.apiguardian.api.API;

/**
 * How the nodes' disks behave while it lasts. Of several, the latest that sets a value decides it.
 *
 * @param flushNanos the time of a flush without that of its bytes, or {@link #USUAL_TIME}
 */
@API(status = API.Status.STABLE)
public record DiskFault(long at, long duration, NodeSelector nodes, Unflushed unflushed, long flushNanos)
        implements NodeFault {
    public static final long USUAL_TIME = 0;

    public DiskFault {
        if (at < 0 || duration < 0 || flushNanos < 0) {
            throw new IllegalArgumentException("a disk fault cannot begin at " + at + " ns, last " + duration
                    + " ns and flush in " + flushNanos + " ns");
        }
    }

    @API(status = API.Status.INTERNAL)
    @Override
    public long lingerNanos() {
        return flushNanos;
    }
}
