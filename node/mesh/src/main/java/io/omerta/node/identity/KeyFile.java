package io.omerta.node.identity;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.noise.StaticKey;
import io.omerta.protocol.crypto.KeyPair;
import io.omerta.protocol.wire.ByteString;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * One secret of 32 bytes in a file of JSON that only its owner may read, in clear or sealed with a passphrase. Beside it
 * stands what it is and the public id that follows from it, so that damage is noticed.
 */
public final class KeyFile {
    /** What a secret is for. */
    public enum Kind {
        /** Ed25519 private key; the id is the public key. */
        IDENTITY("identity") {
            @Override
            String id(byte[] secret) {
                return KeyPair.ofPrivateKey(secret).peerId().toHex();
            }
        },
        /** X25519 private key; the id is the public key. */
        MACHINE("machine") {
            @Override
            String id(byte[] secret) {
                return HexFormat.of().formatHex(StaticKey.ofPrivateKey(secret).publicKey());
            }
        },
        /** Key of a network; the id is the network's. */
        NETWORK("network") {
            @Override
            String id(byte[] secret) {
                return new NetworkKey(secret).networkId();
            }
        };

        private final String label;

        Kind(String label) {
            this.label = label;
        }

        abstract String id(byte[] secret);
    }

    private static final int SECRET_BYTES = 32;
    static final String FORMAT = "omerta-key-1";
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();

    private KeyFile() {}

    /**
     * Writes a secret to a new file, all of it or nothing.
     *
     * @param passphrase seals it; null leaves it in clear
     * @throws InvalidIdentityException if there is such a file, or it cannot be written
     */
    public static void create(Path file, Kind kind, byte[] secret, char @Nullable [] passphrase, SecureRandom random) {
        create(file, kind, secret, passphrase, passphrase == null ? null : PassphraseSeal.create(random));
    }

    static void create(
            Path file, Kind kind, byte[] secret, char @Nullable [] passphrase, @Nullable PassphraseSeal seal) {
        ObjectNode root = JSON.createObjectNode();
        root.put("format", FORMAT);
        root.put("kind", kind.label);
        root.put("id", kind.id(secret));
        if (seal == null || passphrase == null) {
            root.put("secret", Base64.getEncoder().encodeToString(secret));
        } else {
            root.putObject("sealed")
                    .put("by", "argon2id")
                    .put("memory_kib", seal.memoryKiB())
                    .put("passes", seal.passes())
                    .put("salt", Base64.getEncoder().encodeToString(seal.salt().toByteArray()))
                    .put("secret", Base64.getEncoder().encodeToString(seal.seal(passphrase, kind.label, secret)));
        }
        try {
            String text = JSON.writerWithDefaultPrettyPrinter().writeValueAsString(root) + "\n";
            PrivateFile.create(file, text.getBytes(StandardCharsets.UTF_8));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a tree of texts is always JSON", e);
        }
    }

    /**
     * Reads a secret.
     *
     * @param passphrase opens it; null if there is none
     * @throws InvalidIdentityException if it is missing, open to others, damaged, of another kind, or sealed with another
     *     passphrase
     */
    public static byte[] read(Path file, Kind kind, char @Nullable [] passphrase) {
        JsonNode root = parse(file, PrivateFile.read(file));
        String format = root.path("format").asText();
        String found = root.path("kind").asText();
        if (!format.equals(FORMAT)) {
            throw new InvalidIdentityException(
                    file + ": is not a key file of this version; expected the format \"" + FORMAT + "\"");
        }
        if (!found.equals(kind.label)) {
            throw new InvalidIdentityException(file + ": holds the key of a" + (found.startsWith("i") ? "n " : " ")
                    + found + ", but that of a" + (kind == Kind.IDENTITY ? "n " : " ") + kind.label + " is needed");
        }
        byte[] secret = root.has("sealed") ? unsealed(file, root, kind, passphrase) : bytes(file, root.path("secret"));
        if (secret.length != SECRET_BYTES
                || !kind.id(secret).equals(root.path("id").asText())) {
            throw damaged(file, "the key does not match its id");
        }
        return secret;
    }

    /** Whether a passphrase is needed to read it. */
    public static boolean isSealed(Path file) {
        return parse(file, PrivateFile.read(file)).has("sealed");
    }

    private static byte[] unsealed(Path file, JsonNode root, Kind kind, char @Nullable [] passphrase) {
        JsonNode sealed = root.path("sealed");
        PassphraseSeal seal = new PassphraseSeal(
                sealed.path("memory_kib").asInt(),
                sealed.path("passes").asInt(),
                ByteString.of(bytes(file, sealed.path("salt"))));
        if (!sealed.path("by").asText().equals("argon2id") || !seal.isWithinBounds()) {
            throw damaged(file, "it does not say how it is encrypted");
        }
        if (passphrase == null) {
            throw new InvalidIdentityException(file + ": is encrypted; give the passphrase, with --passphrase-file");
        }
        byte[] secret = seal.open(passphrase, kind.label, bytes(file, sealed.path("secret")));
        if (secret == null) {
            throw new InvalidIdentityException(file + ": the passphrase is wrong, or the file is damaged");
        }
        return secret;
    }

    private static JsonNode parse(Path file, byte[] content) {
        try {
            JsonNode root = JSON.readTree(content);
            if (root != null && root.isObject()) {
                return root;
            }
        } catch (IOException e) {
            // The parser's message quotes what it read, which may be a part of the key.
            throw damaged(file, "it is not valid JSON");
        }
        throw damaged(file, "it is not a JSON object");
    }

    private static byte[] bytes(Path file, JsonNode node) {
        try {
            return Base64.getDecoder().decode(node.asText());
        } catch (IllegalArgumentException e) {
            throw damaged(file, "a key in it is not valid Base64");
        }
    }

    private static InvalidIdentityException damaged(Path file, String what) {
        return new InvalidIdentityException(file + ": is damaged: " + what + "; restore it from a copy");
    }
}
