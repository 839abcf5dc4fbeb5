package io.omerta.node.service;

import io.omerta.node.file.DurableFile;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.identity.KeyFile;
import io.omerta.node.identity.NetworkKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;

/**
 * The key of a network, and the one that it had before until that is forgotten: meanwhile members can go over to the new one, each
 * when it likes. Who does not get the new key is left out in the end.
 */
final class NetworkKeys {
    private final Path file;
    private final Path former;

    NetworkKeys(Path file) {
        this.file = file;
        this.former = file.resolveSibling(file.getFileName() + ".former");
    }

    /** The newest first. */
    List<NetworkKey> all() {
        NetworkKey now = read(file);
        return Files.exists(former) ? List.of(now, read(former)) : List.of(now);
    }

    private static NetworkKey read(Path file) {
        return new NetworkKey(KeyFile.read(file, KeyFile.Kind.NETWORK, null));
    }

    /** Whether there is still a former key that counts. */
    boolean areChanging() {
        return Files.exists(former);
    }

    /**
     * Goes over to another key; the present one counts until {@link #forget}.
     *
     * @throws NodeRefusedException if the last change has not been finished, or the files cannot be written
     */
    void change(NetworkKey next) {
        NetworkKey present = read(file);
        if (present.networkId().equals(next.networkId())) {
            throw new NodeRefusedException("this is the network's key already");
        }
        if (areChanging() && !read(former).networkId().equals(present.networkId())) { // else a change was cut off
            throw new NodeRefusedException(
                    "the last change of the key is not finished: \"omerta node rekey done\" forgets the former one");
        }
        Path written = file.resolveSibling(file.getFileName() + ".new");
        try {
            Files.deleteIfExists(written);
            KeyFile.create(written, KeyFile.Kind.NETWORK, next.secret(), null, new SecureRandom());
            if (!areChanging()) {
                KeyFile.create(former, KeyFile.Kind.NETWORK, present.secret(), null, new SecureRandom());
            }
            DurableFile.rename(written, file);
        } catch (IOException e) {
            throw new NodeRefusedException(file + ": cannot be written: " + FileTrouble.reason(e), e);
        }
    }

    /** Who has only the former key is no member any more. */
    void forget() {
        try {
            Files.deleteIfExists(former);
        } catch (IOException e) {
            throw new NodeRefusedException(former + ": cannot be removed: " + FileTrouble.reason(e), e);
        }
    }
}
