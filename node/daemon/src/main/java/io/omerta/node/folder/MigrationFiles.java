package io.omerta.node.folder;

import io.omerta.importer.Carried;
import io.omerta.node.file.DurableFile;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.peer.NetworkTerms;
import io.omerta.node.wallet.PastMoney;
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
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/** The files that an import adds to a node's folder. Every method throws a {@link NodeRefusedException} for a file that fails. */
public record MigrationFiles(NodeFolder folder) {
    public static final String BASE = "base";
    public static final String AUDITS = "audits";

    /** The chain of a reserve's holder, and the mark that it was read to its end. */
    public static final Pattern AUDIT = Pattern.compile(AUDITS + "/[0-9a-f]{64}(\\.read)?");

    public static final String CARRIED = "carried";
    public static final String IMPORTED = "imported";
    public static final String FORMER_JOURNAL = "journal.v2";

    /** Is followed by a checksum, and by the row that a store would keep. */
    private static final byte VERSION = 1;

    private static final int HEADER_BYTES = 1 + Integer.BYTES;
    private static final Codec<Carried> CARRIED_CODEC = Codec.of(Carried.class);
    private static final Codec<PastMoney> PAST_CODEC = Codec.of(PastMoney.class);

    /** The journal as the import has found it. */
    public Path formerJournal() {
        return file(FORMER_JOURNAL);
    }

    /** The folder's {@link #AUDIT} files, by their paths within it. */
    public List<String> audits() {
        return Stream.of(Objects.requireNonNullElse(file(AUDITS).toFile().list(), new String[0]))
                .map(name -> AUDITS + "/" + name)
                .filter(AUDIT.asMatchPredicate())
                .sorted()
                .toList();
    }

    /** The file that an import writes last says so. */
    public boolean isImported() {
        return Files.exists(file(IMPORTED));
    }

    /** The same for the switch to the base. */
    public boolean hasSwitched() {
        return Files.exists(file(CARRIED));
    }

    /** Empty unless the folder has exactly this base. */
    public Optional<BaseDocument> base(Hash id) {
        return read(BASE).flatMap(bytes -> parse(bytes, id));
    }

    public static Optional<BaseDocument> parse(byte[] bytes, Hash id) {
        return BaseDocument.read(ByteString.of(bytes)) instanceof Parsed.Read<BaseDocument> read
                        && read.record().id(new Sha256Hasher()).equals(id)
                ? Optional.of(read.record())
                : Optional.empty();
    }

    public BaseDocument requireBase(Hash id) {
        return base(id).orElseThrow(() -> new NodeRefusedException(
                file(BASE) + ": is missing or damaged; copy it from another member, all have the same"));
    }

    public void write(BaseDocument base) {
        write(BASE, base.bytes().toByteArray());
    }

    public Carried carried() {
        return CARRIED_CODEC.decode(row(CARRIED, "put a backup into an empty folder with \"omerta node restore\""));
    }

    /** Empty before an import, and where release 0.5 has switched and the old journal is gone. */
    public Optional<PastMoney> past() {
        return isImported()
                ? Optional.of(PAST_CODEC.decode(
                        row(IMPORTED, "delete it, and the next start reads " + FORMER_JOURNAL + " again")))
                : Optional.empty();
    }

    private byte[] row(String name, String ifDamaged) {
        byte[] bytes = read(name).orElse(new byte[0]);
        if (bytes.length > 0 && bytes[0] > VERSION) {
            throw new NodeRefusedException(file(name) + ": was written by a later version; upgrade omerta");
        }
        byte[] row = Arrays.copyOfRange(bytes, Math.min(HEADER_BYTES, bytes.length), bytes.length);
        if (row.length == 0 || ByteBuffer.wrap(bytes).getInt(1) != checksum(row)) {
            throw new NodeRefusedException(file(name) + ": is damaged; " + ifDamaged);
        }
        return row;
    }

    public void write(Carried carried) {
        writeRow(CARRIED, CARRIED_CODEC.encode(carried));
    }

    public void write(PastMoney past) {
        writeRow(IMPORTED, PAST_CODEC.encode(past));
    }

    private void writeRow(String name, byte[] row) {
        write(
                name,
                ByteBuffer.allocate(HEADER_BYTES + row.length)
                        .put(VERSION)
                        .putInt(checksum(row))
                        .put(row)
                        .array());
    }

    /**
     * The terms of a folder that is being restored with an invite. A node that has switched keeps its base, and what it has
     * carried or stored for one base is void with another.
     */
    public NetworkTerms reconcile(NetworkTerms invited) {
        NetworkTerms own = hasSwitched() && Files.exists(folder.terms()) ? TermsFile.read(folder.terms()) : null;
        Hash base = own == null ? null : own.base();
        if (own != null && base != null && (invited.base() == null || base.equals(invited.base()))) {
            return own;
        }
        if (base != null && Files.exists(folder.chain())) {
            throw new NodeRefusedException(
                    "the invite has another base than the backup, so the network was moved to protocol v3 twice; to change sides, name a folder with the keys instead of the backup");
        }
        if (hasSwitched()) {
            setAside(IMPORTED, CARRIED);
        }
        return invited;
    }

    /** Keeps files that no longer belong to the others under another name. */
    public void setAside(String... names) {
        for (String name : names) {
            try {
                if (Files.exists(file(name))) {
                    DurableFile.rename(file(name), file(name + ".earlier"));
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
