package io.omerta.node.rent.consumer;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.Base64;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.bouncycastle.crypto.util.OpenSSHPrivateKeyUtil;
import org.bouncycastle.crypto.util.OpenSSHPublicKeyUtil;

/**
 * The key with which a consumer logs in to its machines, as {@code ssh} reads it.
 *
 * @param file the private key
 * @param publicKey the Base64 part of the public one
 */
public record SshKey(Path file, String publicKey) {
    private static final String PUBLIC = ".pub";
    private static final int LINE = 70;

    /** Opens the key of a folder; makes one if there is none. */
    public static SshKey in(Path folder) throws IOException {
        Path file = folder.resolve("id_ed25519");
        Path publicFile = folder.resolve("id_ed25519" + PUBLIC);
        if (!Files.exists(publicFile)) {
            Files.createDirectories(folder);
            Ed25519PrivateKeyParameters key = new Ed25519PrivateKeyParameters(new SecureRandom());
            String encoded = Base64.getMimeEncoder(LINE, new byte[] {'\n'})
                    .encodeToString(OpenSSHPrivateKeyUtil.encodePrivateKey(key));
            write(file, "-----BEGIN OPENSSH PRIVATE KEY-----\n" + encoded + "\n-----END OPENSSH PRIVATE KEY-----\n");
            write(
                    publicFile,
                    "ssh-ed25519 "
                            + Base64.getEncoder()
                                    .encodeToString(OpenSSHPublicKeyUtil.encodePublicKey(key.generatePublicKey()))
                            + "\n");
        }
        String[] words =
                Files.readString(publicFile, StandardCharsets.US_ASCII).strip().split(" ", -1);
        return new SshKey(file, words[words.length - 1]);
    }

    private static void write(Path file, String content) throws IOException {
        Path draft = Files.createTempFile(
                file.getParent(),
                "key",
                ".draft",
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(draft, content);
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    }
}
