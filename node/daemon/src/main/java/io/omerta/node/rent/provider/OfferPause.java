package io.omerta.node.rent.provider;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Whether a provider has withdrawn its offer. It is a file in the node's folder, so it outlasts a restart and needs no running node. */
public final class OfferPause {
    private final Path file;
    private volatile boolean isUnstored;

    /** @param folder of the node */
    public OfferPause(Path folder) {
        this.file = folder.resolve("machines").resolve("paused");
    }

    public boolean isOn() {
        return isUnstored || Files.exists(file);
    }

    /** Pauses at least for as long as this object is in use, even if it then throws because the file cannot be written. */
    public void enforce() throws IOException {
        try {
            set(true);
        } catch (IOException e) {
            isUnstored = true;
            throw e;
        }
    }

    /** Ends a pause that {@link #enforce} could not store. */
    public void forgetUnstored() {
        isUnstored = false;
    }

    public void set(boolean on) throws IOException {
        if (on) {
            Files.createDirectories(file.toAbsolutePath().getParent());
            Files.write(file, new byte[0]);
        } else {
            Files.deleteIfExists(file);
        }
    }
}
