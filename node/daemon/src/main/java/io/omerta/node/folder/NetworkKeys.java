package io.omerta.node.folder;

import io.omerta.node.file.DurableFile;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.identity.KeyFile;
import io.omerta.node.identity.NetworkKey;
import io.omerta.node.ops.NodeRefusedException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The files with a network's keys: the node's own, the former one during a change by hand, and those that the steward has revoked.
 */
public final class NetworkKeys {
    private final Path file;
    private final Path former;
    private final Path revoked;

    NetworkKeys(Path file) {
        this.file = file;
        this.former = file.resolveSibling(file.getFileName() + ".former");
        this.revoked = file.resolveSibling(file.getFileName() + ".revoked");
    }

    /** The newest first. */
    public List<NetworkKey> all() {
        NetworkKey now = read(file);
        return Files.exists(former) ? List.of(now, read(former)) : List.of(now);
    }

    private static NetworkKey read(Path file) {
        return new NetworkKey(KeyFile.read(file, KeyFile.Kind.NETWORK, null));
    }

    /** Whether there is still a former key that counts. */
    public boolean areChanging() {
        return Files.exists(former);
    }

    /**
     * Goes over to another key; the present one counts until {@link #forget}.
     *
     * @throws NodeRefusedException if the last change has not been finished, or the files cannot be written
     */
    public void change(NetworkKey next) {
        NetworkKey present = read(file);
        if (present.networkId().equals(next.networkId())) {
            throw new NodeRefusedException("this is the network's key already");
        }
        if (areChanging() && !read(former).networkId().equals(present.networkId())) { // else a change was cut off
            throw new NodeRefusedException(
                    "the last change of the key is not finished: \"omerta node rekey done\" forgets the former one");
        }
        if (!areChanging()) {
            KeyFile.create(former, KeyFile.Kind.NETWORK, present.secret(), null, new SecureRandom());
        }
        write(next);
    }

    /** Goes over to a key of the same member list. The list decides who may still use the present one. */
    public void replace(NetworkKey next) {
        NetworkKey present = read(file);
        if (!present.equals(next)) {
            keep(List.of(present));
            write(next);
        }
    }

    private void write(NetworkKey next) {
        Path written = file.resolveSibling(file.getFileName() + ".new");
        try {
            Files.deleteIfExists(written);
            KeyFile.create(written, KeyFile.Kind.NETWORK, next.secret(), null, new SecureRandom());
            DurableFile.rename(written, file);
        } catch (IOException e) {
            throw new NodeRefusedException(file + ": cannot be written: " + FileTrouble.reason(e), e);
        }
    }

    /** Damaged lines are skipped: neighbours send those keys again. */
    public List<NetworkKey> revoked() {
        try {
            return Files.readAllLines(revoked, StandardCharsets.ISO_8859_1).stream()
                    .filter(line -> line.matches("[0-9a-f]{64}"))
                    .map(line -> new NetworkKey(HexFormat.of().parseHex(line)))
                    .toList();
        } catch (NoSuchFileException none) {
            return List.of();
        } catch (IOException e) {
            throw new NodeRefusedException(revoked + ": cannot be read: " + FileTrouble.reason(e), e);
        }
    }

    /** Adds to {@link #revoked}. */
    public void keep(List<NetworkKey> keys) {
        Set<NetworkKey> all = new LinkedHashSet<>(revoked());
        try {
            if (all.addAll(keys)) {
                DurableFile.writePrivate(
                        revoked,
                        all.stream()
                                .map(key -> HexFormat.of().formatHex(key.secret()) + "\n")
                                .collect(Collectors.joining())
                                .getBytes(StandardCharsets.US_ASCII));
            }
        } catch (IOException e) {
            throw new NodeRefusedException(revoked + ": cannot be written: " + FileTrouble.reason(e), e);
        }
    }

    /** Who has only the former key is no member any more. */
    public void forget() {
        try {
            Files.deleteIfExists(former);
        } catch (IOException e) {
            throw new NodeRefusedException(former + ": cannot be removed: " + FileTrouble.reason(e), e);
        }
    }
}
