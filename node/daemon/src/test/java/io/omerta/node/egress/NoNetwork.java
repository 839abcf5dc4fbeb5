package io.omerta.node.egress;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;

/** For tests that are not about the network. */
public final class NoNetwork {
    static final LocalNames NO_LOCAL_NAMES = new LocalNames(unusedFolder(), unusedFolder());

    private NoNetwork() {}

    /** A consumer that knows no name and stores nothing. */
    public static ConsumerNetwork ofConsumer() {
        try {
            return ConsumerNetwork.in(unusedFolder(), name -> List.of(), line -> {});
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Path unusedFolder() {
        return Path.of(System.getProperty("java.io.tmpdir"), "omerta-" + UUID.randomUUID());
    }
}
