package io.omerta.node.rent.consumer;

import io.omerta.node.file.DurableFile;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.bouncycastle.crypto.util.OpenSSHPrivateKeyUtil;
import org.bouncycastle.crypto.util.OpenSSHPublicKeyUtil;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemReader;
import org.jspecify.annotations.Nullable;

/**
 * The key with which a consumer logs in to its machines, as {@code ssh} reads it.
 *
 * @param file the private key
 * @param publicKey the Base64 part of the public one
 */
public record SshKey(Path file, String publicKey) {
    private static final String PUBLIC = ".pub";
    private static final int LINE = 70;
    private static final Pattern PUBLIC_KEY = Pattern.compile("\\S+ (\\S+)");

    /** Opens the key of a folder. A missing or damaged private key is replaced, and the public one is derived from it. */
    public static SshKey in(Path folder) throws IOException {
        Path file = Files.createDirectories(folder).resolve("id_ed25519");
        Path publicFile = folder.resolve("id_ed25519" + PUBLIC);
        Ed25519PrivateKeyParameters key = parse(read(file));
        Matcher shown = PUBLIC_KEY.matcher(read(publicFile));
        if (key == null && read(file).contains("-----END ") && shown.lookingAt()) {
            return new SshKey(file, shown.group(1)); // its owner has encrypted it
        }
        if (key == null) {
            key = create(file);
        }
        String publicKey =
                Base64.getEncoder().encodeToString(OpenSSHPublicKeyUtil.encodePublicKey(key.generatePublicKey()));
        if (!read(publicFile).contains(publicKey)) {
            write(publicFile, "ssh-ed25519 " + publicKey + "\n");
        }
        return new SshKey(file, publicKey);
    }

    private static Ed25519PrivateKeyParameters create(Path file) throws IOException {
        if (!read(file).isEmpty()) {
            DurableFile.rename(file, file.resolveSibling(file.getFileName() + ".damaged"));
        }
        Ed25519PrivateKeyParameters key = new Ed25519PrivateKeyParameters(new SecureRandom());
        String encoded = Base64.getMimeEncoder(LINE, new byte[] {'\n'})
                .encodeToString(OpenSSHPrivateKeyUtil.encodePrivateKey(key));
        write(file, "-----BEGIN OPENSSH PRIVATE KEY-----\n" + encoded + "\n-----END OPENSSH PRIVATE KEY-----\n");
        return key;
    }

    private static @Nullable Ed25519PrivateKeyParameters parse(String text) {
        try (PemReader reader = new PemReader(new StringReader(text))) {
            PemObject pem = reader.readPemObject();
            return pem != null
                            && OpenSSHPrivateKeyUtil.parsePrivateKeyBlob(pem.getContent())
                                    instanceof Ed25519PrivateKeyParameters key
                    ? key
                    : null;
        } catch (IOException | RuntimeException damaged) { // the library has no common exception for bad input
            return null;
        }
    }

    private static String read(Path file) throws IOException {
        return Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
    }

    private static void write(Path file, String content) throws IOException {
        DurableFile.writePrivate(file, content.getBytes(StandardCharsets.US_ASCII));
    }
}
