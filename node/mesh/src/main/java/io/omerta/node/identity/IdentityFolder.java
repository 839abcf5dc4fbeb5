package io.omerta.node.identity;

import io.omerta.node.file.DurableFile;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.identity.KeyFile.Kind;
import io.omerta.node.noise.StaticKey;
import io.omerta.protocol.crypto.KeyPair;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import org.jspecify.annotations.Nullable;

/** The folder in which a node keeps who it is: {@code identity.key}, which may be sealed, and {@code machine.key}. */
public final class IdentityFolder {
    private static final String IDENTITY = "identity.key";
    private static final String MACHINE = "machine.key";

    private IdentityFolder() {}

    /**
     * Makes a new identity.
     *
     * @param folder exists
     * @param passphrase seals the identity; null leaves it in clear
     * @throws InvalidIdentityException if there is one already, which stays as it is, or it cannot be written
     */
    public static PeerId create(Path folder, char @Nullable [] passphrase, SecureRandom random) {
        return create(folder, secret(random), passphrase, random);
    }

    /**
     * Makes the identity that a private key stands for.
     *
     * @throws InvalidIdentityException as above
     */
    public static PeerId create(Path folder, byte[] secret, char @Nullable [] passphrase, SecureRandom random) {
        KeyFile.create(folder.resolve(IDENTITY), Kind.IDENTITY, secret, passphrase, random);
        return KeyPair.ofPrivateKey(secret).peerId();
    }

    /**
     * Seals an identity that is in clear.
     *
     * @throws InvalidIdentityException if it cannot be read or written
     */
    public static void seal(Path folder, char[] passphrase, SecureRandom random) {
        Path file = folder.resolve(IDENTITY);
        Path sealed = folder.resolve(IDENTITY + ".sealed");
        KeyFile.create(sealed, Kind.IDENTITY, KeyFile.read(file, Kind.IDENTITY, null), passphrase, random);
        try {
            DurableFile.rename(sealed, file);
        } catch (IOException e) {
            throw new InvalidIdentityException(file + ": cannot be written: " + FileTrouble.reason(e), e);
        }
    }

    /**
     * Opens the identity. The machine's own key is made when it is missing: the identity vouches for whichever there is.
     *
     * @throws InvalidIdentityException if a file cannot be used
     */
    public static Identity open(Path folder, char @Nullable [] passphrase, SecureRandom random) {
        KeyPair identity = KeyPair.ofPrivateKey(KeyFile.read(folder.resolve(IDENTITY), Kind.IDENTITY, passphrase));
        Path machine = folder.resolve(MACHINE);
        if (!Files.exists(machine)) {
            KeyFile.create(machine, Kind.MACHINE, secret(random), null, random);
        }
        return new Identity(identity, StaticKey.ofPrivateKey(KeyFile.read(machine, Kind.MACHINE, null)));
    }

    private static byte[] secret(SecureRandom random) {
        byte[] secret = new byte[KeyPair.PRIVATE_KEY_BYTES];
        random.nextBytes(secret);
        return secret;
    }
}
