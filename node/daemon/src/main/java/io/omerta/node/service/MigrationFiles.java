package io.omerta.node.service;

import io.omerta.node.file.DurableFile;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.migration.Carried;
import io.omerta.node.peer.NetworkTerms;
import io.omerta.protocol.chain.Parsed;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.v3.statement.BaseDocument;
import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.CRC32C;

/** The files that a move from protocol v2 to v3 adds to a node's folder. Every method throws a {@link NodeRefusedException} for a file that fails. */
record MigrationFiles(NodeFolder folder) {
    static final String BASE = "base";
    static final String CARRIED = "carried";

    /** Is followed by a checksum, and by the row that a store would keep. */
    private static final byte CARRIED_VERSION = 1;

    private static final int HEADER_BYTES = 1 + Integer.BYTES;
    private static final Codec<Carried> CODEC = Codec.of(Carried.class);

    /** The journal of protocol v2 as the switch has found it. Nothing reads it afterwards. */
    Path formerJournal() {
        return folder.root().resolve("journal.v2");
    }

    /** The file that is written last says so. */
    boolean hasSwitched() {
        return Files.exists(file(CARRIED));
    }

    /** Empty unless the folder has exactly this base. */
    Optional<BaseDocument> base(Hash id) {
        return read(BASE).flatMap(bytes -> parse(bytes, id));
    }

    static Optional<BaseDocument> parse(byte[] bytes, Hash id) {
        return BaseDocument.read(ByteString.of(bytes)) instanceof Parsed.Read<BaseDocument> read
                        && read.record().id(new Sha256Hasher()).equals(id)
                ? Optional.of(read.record())
                : Optional.empty();
    }

    BaseDocument requireBase(Hash id) {
        return base(id).orElseThrow(() -> new NodeRefusedException(
                file(BASE) + ": is missing or damaged; copy it from another member, all have the same"));
    }

    void write(BaseDocument base) {
        write(BASE, base.bytes().toByteArray());
    }

    Carried carried() {
        byte[] bytes = read(CARRIED).orElse(new byte[0]);
        if (bytes.length > 0 && bytes[0] > CARRIED_VERSION) {
            throw new NodeRefusedException(file(CARRIED) + ": was written by a later version; upgrade omerta");
        }
        byte[] row = Arrays.copyOfRange(bytes, Math.min(HEADER_BYTES, bytes.length), bytes.length);
        if (row.length == 0 || ByteBuffer.wrap(bytes).getInt(1) != checksum(row)) {
            throw new NodeRefusedException(
                    file(CARRIED) + ": is damaged; put a backup into an empty folder with \"omerta node restore\"");
        }
        return CODEC.decode(row);
    }

    void write(Carried carried) {
        byte[] row = CODEC.encode(carried);
        write(
                CARRIED,
                ByteBuffer.allocate(HEADER_BYTES + row.length)
                        .put(CARRIED_VERSION)
                        .putInt(checksum(row))
                        .put(row)
                        .array());
    }

    /**
     * The terms of a folder that is being restored with an invite. A node that has switched never returns to protocol v2, and what it has
     * carried or stored for one base is void with another.
     */
    NetworkTerms reconcile(NetworkTerms invited) {
        NetworkTerms own = hasSwitched() && Files.exists(folder.terms()) ? TermsFile.read(folder.terms()) : null;
        Hash base = own == null ? null : own.base();
        if (own != null && base != null && (invited.base() == null || base.equals(invited.base()))) {
            return own;
        }
        if (base != null && Files.exists(folder.chain())) {
            throw new NodeRefusedException(
                    "the invite has another base than the backup, so the network was moved to protocol v3 twice; to change sides, name a folder with the keys instead of the backup");
        }
        forgetEarlierSwitch();
        return invited;
    }

    /** Sets aside what an earlier switch has left, as in a folder over which an older backup was copied. */
    void forgetEarlierSwitch() {
        for (Path stale : new Path[] {file(CARRIED), formerJournal()}) {
            try {
                if (Files.exists(stale)) {
                    DurableFile.rename(stale, stale.resolveSibling(stale.getFileName() + ".earlier"));
                }
            } catch (IOException e) {
                throw NodeRefusedException.of(FileTrouble.describe(e), e, FileTrouble.isPassing(e));
            }
        }
    }

    private static int checksum(byte[] row) {
        CRC32C sum = new CRC32C();
        sum.update(row);
        return (int) sum.getValue();
    }

    private Path file(String name) {
        return folder.root().resolve(name);
    }

    private Optional<byte[]> read(String name) {
        try {
            return Optional.of(Files.readAllBytes(file(name)));
        } catch (NoSuchFileException none) {
            return Optional.empty();
        } catch (IOException e) {
            throw new NodeRefusedException(file(name) + ": cannot be read: " + FileTrouble.reason(e), e);
        }
    }

    private void write(String name, byte[] content) {
        try {
            DurableFile.write(file(name), content);
        } catch (IOException e) {
            throw NodeRefusedException.of(
                    file(name) + ": cannot be written: " + FileTrouble.reason(e), e, FileTrouble.isPassing(e));
        }
    }
}
