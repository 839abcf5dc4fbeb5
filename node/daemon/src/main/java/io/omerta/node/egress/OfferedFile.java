package io.omerta.node.egress;

import java.nio.file.Path;
import java.util.function.LongConsumer;

/**
 * A file of the consumer that one VM may fetch from its router, such as the inputs of its job.
 *
 * @param sent is told how many bytes a request has got so far
 */
public record OfferedFile(Path file, LongConsumer sent) {
    static final String PATH = "/omerta-upload";

    /** Where the VM finds it. */
    public static final String URL = "http://10.0.2.2" + PATH;
}
