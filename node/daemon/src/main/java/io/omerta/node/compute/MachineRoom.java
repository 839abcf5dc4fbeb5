package io.omerta.node.compute;

import io.omerta.node.file.FileTrouble;
import io.omerta.node.store.FileJournal;
import io.omerta.node.store.JournalException;
import io.omerta.protocol.chain.Journal;
import io.omerta.protocol.wire.Hash;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Makes machines so that none is ever forgotten: that one is to be made is on the disk before anything of it is, and that it
 * is gone only when nothing of it is left. For use by several threads, but one for each machine.
 */
final class MachineRoom implements Closeable {
    private static final byte MADE = 1;
    private static final byte GONE = 2;

    private static final String JOURNAL = "journal";

    /** Digits of the session in a folder's name: a socket's path may have about 100 characters. */
    private static final int NAME_DIGITS = 16;

    private final Machines machines;
    private final Path folder;
    private final UnaryOperator<Journal> watched;
    private FileJournal journal;
    private boolean failed;
    private final Set<Hash> present = new LinkedHashSet<>();

    /**
     * Opens the room and removes what an earlier life has left in it. What cannot be removed stays {@link #present}.
     *
     * @param folder for the machines' folders and the journal; made if it is missing
     * @param troubles is told what could not be removed
     */
    MachineRoom(Machines machines, Path folder, Consumer<String> troubles) throws IOException {
        this(machines, folder, troubles, UnaryOperator.identity());
    }

    /** @param watched stands between the room and what it writes to its journal */
    MachineRoom(Machines machines, Path folder, Consumer<String> troubles, UnaryOperator<Journal> watched)
            throws IOException {
        this.watched = watched;
        this.machines = machines;
        this.folder = Files.createDirectories(folder);
        this.journal = FileJournal.open(folder.resolve(JOURNAL));
        for (byte[] entry : journal.readAll()) {
            Hash session = Hash.of(Arrays.copyOfRange(entry, 1, entry.length));
            if (entry[0] == MADE) {
                present.add(session);
            } else {
                present.remove(session);
            }
        }
        adoptFolders(troubles);
        for (Hash session : present()) {
            try {
                remove(session);
            } catch (IOException e) {
                troubles.accept("VM of session " + session.toHex() + " is still there: " + FileTrouble.describe(e));
            }
        }
        if (!failed) {
            watched.apply(journal)
                    .replace(present.stream().map(left -> entry(MADE, left)).toList());
        }
    }

    /** If the journal was lost, a folder's name says enough of its session to find the rest of the machine. */
    private void adoptFolders(Consumer<String> troubles) throws IOException {
        try (Stream<Path> content = Files.list(folder)) {
            for (Path path : content.filter(Files::isDirectory).toList()) {
                String name = path.getFileName().toString();
                if (!name.matches("[0-9a-f]{16}|[0-9a-f]{64}")) {
                    try {
                        delete(path);
                    } catch (IOException e) {
                        troubles.accept("a folder among the VMs cannot be deleted: " + FileTrouble.describe(e));
                    }
                } else if (present.stream().noneMatch(left -> folderOf(left).equals(path))) {
                    present.add(Hash.of(Arrays.copyOf(HexFormat.of().parseHex(name), Hash.BYTES)));
                }
            }
        }
    }

    Machines.Running create(Hash session) throws IOException {
        synchronized (this) {
            note(MADE, session);
            present.add(session);
        }
        return machines.create(
                session,
                Files.createDirectories(
                        folderOf(session),
                        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"))));
    }

    /** Removes a machine, if there is one, and everything that belongs to it. */
    void remove(Hash session) throws IOException {
        if (present().contains(session)) {
            Path own = folderOf(session);
            machines.remove(session, own);
            delete(own);
            synchronized (this) {
                note(GONE, session);
                present.remove(session);
            }
        }
    }

    /** The sessions whose machines are there, or may be. */
    synchronized List<Hash> present() {
        return new ArrayList<>(present);
    }

    private Path folderOf(Hash session) {
        Path old = folder.resolve(session.toHex());
        return Files.exists(old) ? old : folder.resolve(session.toHex().substring(0, NAME_DIGITS));
    }

    private static void delete(Path folder) throws IOException {
        if (Files.exists(folder)) {
            try (Stream<Path> content = Files.walk(folder)) {
                for (Path path : content.sorted(Comparator.reverseOrder()).toList()) {
                    Files.deleteIfExists(path);
                }
            } catch (UncheckedIOException e) {
                if (!(e.getCause() instanceof NoSuchFileException)) {
                    throw e.getCause();
                }
                delete(folder); // something in it has gone by itself meanwhile
            }
        }
    }

    private static byte[] entry(byte what, Hash session) {
        return ByteBuffer.allocate(1 + Hash.BYTES)
                .put(what)
                .put(session.toByteArray())
                .array();
    }

    private void note(byte what, Hash session) throws IOException {
        try {
            if (failed) { // a journal takes nothing after a failed write, but a full disk may have room again
                journal = FileJournal.open(folder.resolve(JOURNAL));
                failed = false;
            }
            Journal written = watched.apply(journal);
            written.append(entry(what, session));
            written.sync();
        } catch (JournalException e) {
            close();
            failed = true;
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public synchronized void close() throws IOException {
        if (!failed) {
            journal.close();
        }
    }
}
