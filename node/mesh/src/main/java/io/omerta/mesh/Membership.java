package io.omerta.mesh;

import io.omerta.node.file.DurableFile;
import io.omerta.node.identity.BootstrapPeer;
import io.omerta.node.identity.Identity;
import io.omerta.node.identity.InvalidIdentityException;
import io.omerta.node.identity.Invite;
import io.omerta.node.identity.InviteLink;
import io.omerta.node.identity.KeyFile;
import io.omerta.node.identity.NetworkKey;
import io.omerta.node.noise.StaticKey;
import io.omerta.protocol.crypto.KeyPair;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A peer's keys and the members that it contacts first.
 *
 * @param lock held on the folder in which they are stored, if any
 */
record Membership(Identity identity, NetworkKey network, List<BootstrapPeer> bootstrap, @Nullable FolderLock lock) {
    private static final SecureRandom RANDOM = new SecureRandom();

    static byte[] randomKey() {
        byte[] key = new byte[KeyPair.PRIVATE_KEY_BYTES];
        RANDOM.nextBytes(key);
        return key;
    }

    static Invite parse(String link, Instant now) {
        try {
            return InviteLink.parse(link, now);
        } catch (InvalidIdentityException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    static Membership temporary(@Nullable KeyPair keys, @Nullable String link) {
        Identity identity = new Identity(
                keys == null ? KeyPair.ofPrivateKey(randomKey()) : keys, StaticKey.ofPrivateKey(randomKey()));
        if (link == null) {
            return new Membership(identity, new NetworkKey(randomKey()), List.of(), null);
        }
        Invite invite = parse(link, Instant.now());
        return new Membership(identity, invite.key(), invite.bootstrap(), null);
    }

    /** Reads the folder, and creates what is missing. */
    static Membership stored(Path folder, @Nullable KeyPair keys, @Nullable String link) throws IOException {
        FolderLock lock = FolderLock.acquire(folder);
        try {
            Path networkFile = folder.resolve("network.key");
            Invite invite = link == null ? null : parse(link, Files.exists(networkFile) ? Instant.MIN : Instant.now());
            NetworkKey network = new NetworkKey(key(
                    networkFile,
                    KeyFile.Kind.NETWORK,
                    invite == null ? randomKey() : invite.key().secret()));
            if (invite != null && !invite.key().equals(network)) {
                throw new IllegalArgumentException(folder + " belongs to network " + network.networkId()
                        + ", but the invite is for " + invite.key().networkId() + "; use another folder");
            }
            Identity identity = new Identity(
                    keys != null
                            ? keys
                            : KeyPair.ofPrivateKey(
                                    key(folder.resolve("identity.key"), KeyFile.Kind.IDENTITY, randomKey())),
                    StaticKey.ofPrivateKey(key(folder.resolve("machine.key"), KeyFile.Kind.MACHINE, randomKey())));
            return new Membership(identity, network, bootstrap(folder.resolve("bootstrap"), invite), lock);
        } catch (InvalidIdentityException e) {
            lock.release();
            throw new IOException(e.getMessage(), e);
        } catch (IOException | RuntimeException e) {
            lock.release();
            throw e;
        }
    }

    private static byte[] key(Path file, KeyFile.Kind kind, byte[] initial) {
        if (!Files.exists(file)) {
            KeyFile.create(file, kind, initial, null, RANDOM);
        }
        return KeyFile.read(file, kind, null);
    }

    /** The addresses of the latest invite, one per line. */
    private static List<BootstrapPeer> bootstrap(Path file, @Nullable Invite invite) throws IOException {
        if (invite != null) {
            DurableFile.write(
                    file,
                    invite.bootstrap().stream().map(BootstrapPeer::toString).toList());
        }
        try {
            return Files.exists(file)
                    ? Files.readAllLines(file).stream()
                            .filter(line -> !line.isBlank())
                            .map(BootstrapPeer::parse)
                            .toList()
                    : List.of();
        } catch (IllegalArgumentException e) {
            throw new IOException(file + ": " + e.getMessage(), e);
        }
    }

    void close() throws IOException {
        if (lock != null) {
            lock.release();
        }
    }
}
