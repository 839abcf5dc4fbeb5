package io.omerta.scenarios.shard;

import io.omerta.scenarios.run.FoundReplication;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/** Reads what {@link PartFile} has written, up to the first record that is cut off or damaged. */
final class PartReader {
    /** Length and checksum of the body that follows. */
    static final int RECORD_HEAD_BYTES = 8;

    private static final int LONGEST_HEADER = 16 << 20;
    private static final int LONGEST_RECORD = 1 << 30;

    private final Path file;
    private final StudyHeader header;
    private final Map<ReplicationKey, Place> places = new LinkedHashMap<>();
    private final long headerBytes;
    private long end;

    /** Of the body of a record, in bytes. */
    record Place(long from, int length) {}

    private PartReader(Path file, StudyHeader header, long end) {
        this.file = file;
        this.header = header;
        this.headerBytes = end;
        this.end = end;
    }

    /** Finds every record; null if the file is of another kind. */
    static @Nullable PartReader open(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return read(file, in);
        }
    }

    /** {@link #open} for a file that is open already; leaves it open, since closing would give up the locks on it. */
    static @Nullable PartReader read(Path file, InputStream open) throws IOException {
        DataInputStream in = new DataInputStream(new BufferedInputStream(open, 1 << 16));
        String line = line(in);
        StudyHeader header = line == null ? null : StudyHeader.ofLine(line);
        if (line == null || header == null) {
            return null;
        }
        PartReader reader = new PartReader(file, header, line.getBytes(StandardCharsets.UTF_8).length + 1L);
        reader.index(in);
        return reader;
    }

    private static @Nullable String line(InputStream in) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0 || line.size() > LONGEST_HEADER || line.size() == 0 && next != '{') {
                return null;
            }
            line.write(next);
        }
        return line.toString(StandardCharsets.UTF_8);
    }

    private void index(DataInputStream in) throws IOException {
        try {
            while (true) {
                int length = in.readInt();
                int expected = in.readInt();
                byte[] body = length < 0 || length > LONGEST_RECORD ? new byte[0] : in.readNBytes(length);
                CRC32 checksum = new CRC32();
                checksum.update(body);
                if (body.length != length || (int) checksum.getValue() != expected) {
                    return;
                }
                DataInputStream fields = new DataInputStream(new ByteArrayInputStream(body));
                ReplicationKey key = new ReplicationKey(fields.readUTF(), fields.readInt());
                int head = length - fields.available();
                places.putIfAbsent(key, new Place(end + RECORD_HEAD_BYTES + head, length - head));
                end += RECORD_HEAD_BYTES + length;
            }
        } catch (EOFException last) {
            return;
        }
    }

    Path file() {
        return file;
    }

    StudyHeader header() {
        return header;
    }

    Map<ReplicationKey, Place> places() {
        return places;
    }

    Set<ReplicationKey> keys() {
        return places.keySet();
    }

    /** Whether every replication of its part could be read. */
    boolean isComplete() {
        return places.size() >= Shard.parse(header.part()).sizeOf(header.replications());
    }

    long headerBytes() {
        return headerBytes;
    }

    /** Where the last whole record ends, in bytes. */
    long end() {
        return end;
    }

    FoundReplication read(ReplicationKey key) throws IOException {
        return FoundReplicationBytes.read(content(key));
    }

    byte[] content(ReplicationKey key) throws IOException {
        Place place = places.get(key);
        if (place == null) {
            throw new IllegalArgumentException(file + " does not hold " + key);
        }
        try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
            byte[] bytes = new byte[place.length()];
            in.seek(place.from());
            in.readFully(bytes);
            return bytes;
        }
    }
}
