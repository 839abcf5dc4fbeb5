package io.omerta.scenarios.shard;

import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.run.FoundReplication;
import io.omerta.scenarios.run.folder.WriterLock;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * The file to which a part of a study adds what each replication found, as soon as it has. It grows under a name of its own
 * and gets its final one when whole, so that whoever sees that can rely on it. Broken off, it is gone on with: what was being
 * written at the end is dropped. Safe for use by several threads; a lock keeps other processes away, and goes with the
 * process that holds it.
 */
public final class PartFile implements AutoCloseable {
    /** How the names of these files end. */
    public static final String ENDING = ".part";

    private static final String GROWING = ".running";

    private final Path file;
    private final Path growing;
    private final FileChannel channel;
    private final Map<ReplicationKey, PartReader.Place> found = new HashMap<>();
    private long headerBytes;
    private long end;

    /** Another process is running the part. */
    public static final class TakenException extends InvalidInputException {
        private static final long serialVersionUID = 1L;

        private TakenException(String message) {
            super(message);
        }
    }

    private PartFile(Path file, Path growing, FileChannel channel) {
        this.file = file;
        this.growing = growing;
        this.channel = channel;
    }

    /**
     * Opens the file of a part, or goes on with it.
     *
     * @param file its final name
     * @return null if it is whole already
     * @throws InvalidInputException if another process is writing it, or it cannot be written
     */
    public static @Nullable PartFile open(Path file, StudyHeader header) {
        Path growing = growing(file);
        if (isWhole(file, header)) {
            return null;
        }
        reopenIfDamaged(file, header);
        try {
            Files.createDirectories(file.toAbsolutePath().resolveSibling(""));
            FileChannel channel = FileChannel.open(
                    growing, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
            try {
                lock(channel, growing);
                if (isWhole(file, header)) { // finished by whoever held the lock until now
                    channel.close();
                    return null;
                }
                PartFile part = new PartFile(file, growing, channel);
                part.begin(header);
                return part;
            } catch (IOException | RuntimeException failure) {
                channel.close();
                throw failure;
            }
        } catch (IOException e) {
            throw unwritable(growing, e, "");
        }
    }

    /**
     * Opens a file that never becomes whole, and keeps its name. It is emptied if it has another header.
     *
     * @throws TakenException if another process has it open
     */
    static PartFile openEndless(Path file, StudyHeader header) {
        try {
            FileChannel channel = FileChannel.open(
                    file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
            try {
                lock(channel, file);
                PartFile part = new PartFile(file, file, channel);
                part.begin(header);
                return part;
            } catch (IOException | RuntimeException failure) {
                channel.close();
                throw failure;
            }
        } catch (IOException e) {
            throw unwritable(file, e, "");
        }
    }

    /** Whole replications in an unfinished shard, given by its final name; 0 if it cannot be read. */
    public static int storedSoFar(Path file) {
        try {
            PartReader part = PartReader.open(growing(file));
            return part == null ? 0 : part.keys().size();
        } catch (IOException absent) {
            return 0;
        }
    }

    /** The name that a file has until it is whole. */
    static Path growing(Path file) {
        return file.resolveSibling(file.getFileName() + GROWING);
    }

    /** The folder with the events of its replications, if they are kept: files of {@code EventLog}. */
    public static Path events(Path file) {
        return file.resolveSibling(String.valueOf(file.getFileName()).replaceFirst("\\.part(\\.running)?$", ".events"));
    }

    private static boolean isWhole(Path file, StudyHeader header) {
        try {
            PartReader own = PartReader.open(file);
            return own != null && own.header().isSameStudy(header) && own.isComplete();
        } catch (IOException unreadable) {
            return false;
        }
    }

    /**
     * Takes the final name from a file that has been damaged, as by a copy that broke off, so that its part is gone on with.
     *
     * @throws InvalidInputException if it cannot be renamed
     */
    public static void reopenIfDamaged(Path file, StudyHeader header) {
        if (!Files.isRegularFile(file) || isWhole(file, header)) {
            return;
        }
        try {
            if (Files.exists(growing(file))) {
                Files.deleteIfExists(file);
            } else {
                Files.move(file, growing(file), StandardCopyOption.ATOMIC_MOVE);
            }
        } catch (NoSuchFileException byAnotherProcess) {
            return;
        } catch (IOException e) {
            throw unwritable(file, e, "");
        }
    }

    /** Whether the file system of a folder has locks: those of some clusters have none. */
    public static boolean hasLocks(Path folder) {
        try {
            Path trial = Files.createTempFile(folder, "lock", "");
            try (FileChannel channel = FileChannel.open(trial, StandardOpenOption.WRITE)) {
                return channel.tryLock() != null;
            } finally {
                Files.delete(trial);
            }
        } catch (IOException none) {
            return false;
        }
    }

    private static void lock(FileChannel channel, Path growing) throws IOException {
        if (!WriterLock.acquire(channel)) {
            throw new TakenException("another process is writing " + growing
                    + "; wait until it has ended, or choose another folder with --out DIR");
        }
    }

    /** Keeps what is there if it belongs to the same study. */
    private void begin(StudyHeader header) throws IOException {
        PartReader before = PartReader.read(growing, Channels.newInputStream(channel));
        if (before != null && before.header().isSameStudy(header)) {
            found.putAll(before.places());
            headerBytes = before.headerBytes();
            end = before.end();
            channel.truncate(end);
        } else {
            channel.truncate(0);
            write((header.toLine() + "\n").getBytes(StandardCharsets.UTF_8));
            headerBytes = end;
        }
    }

    /** Those that need not be run again. */
    public synchronized Set<ReplicationKey> found() {
        return Set.copyOf(found.keySet());
    }

    /**
     * Adds what a replication found.
     *
     * @throws InvalidInputException if there is no room for it
     */
    public void add(ReplicationKey key, FoundReplication replication) {
        try {
            add(key, FoundReplicationBytes.of(replication));
        } catch (IOException e) {
            throw unwritable(growing, e, "");
        }
    }

    /** The same for a study whose tasks have records of their own kind. */
    public void add(ReplicationKey key, byte[] content) {
        try {
            byte[] record = record(key, content);
            synchronized (this) {
                write(record);
                found.put(key, new PartReader.Place(end - content.length, content.length));
            }
        } catch (IOException e) {
            throw unwritable(growing, e, "; " + found().size() + " replications are kept, and not run again");
        }
    }

    private static byte[] record(ReplicationKey key, byte[] content) throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(body);
        out.writeUTF(key.run());
        out.writeInt(key.replication());
        out.write(content);
        CRC32 checksum = new CRC32();
        checksum.update(body.toByteArray());
        return ByteBuffer.allocate(PartReader.RECORD_HEAD_BYTES + body.size())
                .putInt(body.size())
                .putInt((int) checksum.getValue())
                .put(body.toByteArray())
                .array();
    }

    /** In bytes. */
    synchronized long size() {
        return end;
    }

    /** Drops the replications of all other runs. Records only move towards the beginning, so none is overwritten before it is read. */
    synchronized void retain(Set<String> runs) {
        List<ReplicationKey> keys = found.keySet().stream()
                .sorted(Comparator.comparingLong(
                        key -> Objects.requireNonNull(found.get(key)).from()))
                .toList();
        try {
            end = headerBytes;
            for (ReplicationKey key : keys) {
                byte[] content = runs.contains(key.run()) ? content(key) : null;
                found.remove(key);
                if (content != null) {
                    add(key, content);
                }
            }
            channel.truncate(end);
        } catch (IOException e) {
            throw unwritable(growing, e, "");
        }
    }

    synchronized boolean has(ReplicationKey key) {
        return found.containsKey(key);
    }

    /**
     * What was added under a key, read through the open channel: closing another would give up the lock.
     *
     * @return null if there is nothing, or if it has been overwritten, as it may be on a file system without locks
     */
    synchronized byte @Nullable [] content(ReplicationKey key) throws IOException {
        PartReader.Place place = found.get(key);
        if (place == null) {
            return null;
        }
        int head = record(key, new byte[0]).length;
        byte[] stored =
                Channels.newInputStream(channel.position(place.from() - head)).readNBytes(head + place.length());
        byte[] content = Arrays.copyOfRange(stored, Math.min(head, stored.length), stored.length);
        return Arrays.equals(stored, record(key, content)) ? content : null;
    }

    private synchronized void write(byte[] bytes) throws IOException {
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        try {
            long at = end;
            while (buffer.hasRemaining()) {
                at += channel.write(buffer, at);
            }
            end = at;
        } catch (IOException e) {
            channel.truncate(end);
            throw e;
        }
    }

    /** Gives the file its final name. */
    public void finish() {
        try {
            channel.force(true);
            Files.move(growing, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            // Where a lock holds on one node alone, another node may have written the same file, and renamed it.
            if (Files.exists(growing) || !Files.isRegularFile(file)) {
                throw unwritable(file, e, "");
            }
        }
    }

    private static InvalidInputException unwritable(Path file, IOException e, String kept) {
        return new InvalidInputException(
                "cannot write " + file + ": " + e.getMessage()
                        + "; free disk space, or choose another folder with --out DIR, and repeat the command" + kept,
                e);
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            throw unwritable(growing, e, "");
        }
    }
}
