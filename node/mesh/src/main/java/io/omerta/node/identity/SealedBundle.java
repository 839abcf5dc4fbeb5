package io.omerta.node.identity;

import io.omerta.node.file.FileTrouble;
import io.omerta.protocol.wire.ByteString;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;

/** Small files in one file that only its owner may read: a mark, how it is sealed, if it is, and a ZIP archive. */
public final class SealedBundle {
    static final byte[] MARK = "OMTBKUP1".getBytes(StandardCharsets.US_ASCII);
    private static final String LABEL = "backup";
    private static final String DAMAGED = ": is damaged or incomplete; copy it again, or use another backup of any age";
    private static final long BYTES_MAX = 1L << 30;

    private SealedBundle() {}

    /**
     * Writes a new file, all of it or nothing.
     *
     * @param passphrase seals it; null leaves it in clear
     * @throws InvalidIdentityException if there is such a file, or it cannot be written
     */
    public static void create(
            Path file, Map<String, byte[]> content, char @Nullable [] passphrase, SecureRandom random) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            byte[] archive = archive(content);
            out.write(MARK);
            out.writeBoolean(passphrase != null);
            if (passphrase != null) {
                PassphraseSeal seal = PassphraseSeal.create(random);
                out.writeInt(seal.memoryKiB());
                out.writeInt(seal.passes());
                out.writeByte(seal.salt().length());
                out.write(seal.salt().toByteArray());
                archive = seal.seal(passphrase, LABEL, archive);
            }
            out.write(archive);
        } catch (IOException e) {
            throw new IllegalStateException("memory can always be written to", e);
        }
        if (bytes.size() > BYTES_MAX) {
            throw new InvalidIdentityException(
                    file + ": a backup holds at most 1 GiB; stop the node and copy its folder instead");
        }
        PrivateFile.create(file, bytes.toByteArray());
    }

    private static byte[] archive(Map<String, byte[]> content) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, byte[]> file : content.entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue());
            }
        }
        return bytes.toByteArray();
    }

    /**
     * Reads such a file.
     *
     * @throws InvalidIdentityException if it is none, damaged, or sealed with another passphrase
     */
    public static Map<String, byte[]> read(Path file, char @Nullable [] passphrase) {
        try {
            if (Files.size(file) > BYTES_MAX) {
                throw new InvalidIdentityException(file + ": is not a backup of a node: it is too long");
            }
            DataInputStream in = new DataInputStream(new ByteArrayInputStream(Files.readAllBytes(file)));
            if (!Arrays.equals(in.readNBytes(MARK.length), MARK)) {
                throw new InvalidIdentityException(file + ": is not a backup of a node, or is from a newer version");
            }
            byte[] archive = in.readBoolean() ? unsealed(file, in, passphrase) : in.readAllBytes();
            Map<String, byte[]> content = new LinkedHashMap<>();
            try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(archive))) {
                for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                    content.put(entry.getName(), zip.readAllBytes());
                }
            }
            if (content.isEmpty()) {
                throw damaged(file);
            }
            return content;
        } catch (EOFException | ZipException | IllegalArgumentException e) {
            throw new InvalidIdentityException(file + DAMAGED, e);
        } catch (IOException e) {
            throw new InvalidIdentityException(file + ": cannot be read: " + FileTrouble.reason(e), e);
        }
    }

    /** The error for a bundle that lacks a part. */
    public static InvalidIdentityException damaged(Path file) {
        return new InvalidIdentityException(file + DAMAGED);
    }

    private static byte[] unsealed(Path file, DataInputStream in, char @Nullable [] passphrase) throws IOException {
        PassphraseSeal seal =
                new PassphraseSeal(in.readInt(), in.readInt(), ByteString.of(in.readNBytes(in.readUnsignedByte())));
        if (!seal.isWithinBounds()) {
            throw damaged(file);
        }
        if (passphrase == null) {
            throw new InvalidIdentityException(file + ": is encrypted; give its passphrase, with --seal-file");
        }
        byte[] archive = seal.open(passphrase, LABEL, in.readAllBytes());
        if (archive == null) {
            throw new InvalidIdentityException(file + ": the passphrase is wrong, or the file is damaged");
        }
        return archive;
    }
}
