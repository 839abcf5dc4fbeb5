package io.omerta.node.swarm;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.LongConsumer;

/** Port: a VM that can fetch a file from this node by HTTP, which takes less of its CPU than SSH. */
public interface Downloading {
    /**
     * Offers a file to this VM alone, in place of the one before.
     *
     * @param sent is told how many bytes have been sent, on any thread
     * @return its address as the VM sees it
     */
    String offer(Path file, LongConsumer sent) throws IOException;
}
