package io.omerta.node.folder;

import io.omerta.node.file.DurableFile;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;

/** Makes room for a node in a folder. Nothing is removed but what a command has left there that was cut off. */
public final class NewFolder {
    private static final List<String> IDENTITY = List.of("identity.key", "machine.key");

    private static final String LOCK = ".making.lock";

    private final Path root;
    private final FolderOrigin origin;

    NewFolder(Path root, FolderOrigin origin) {
        this.root = root;
        this.origin = origin;
    }

    /** Something that makes a node; it gives who that is. */
    public interface Making<E extends Exception> {
        PeerId make() throws E;
    }

    /**
     * Keeps other commands out meanwhile, which would take the folder for that of one that was cut off.
     *
     * @throws NodeRefusedException if one is at work there, or the folder cannot be made
     */
    public <E extends Exception> PeerId alone(Making<E> making) throws E {
        Path file = root.resolve(LOCK);
        try {
            Files.createDirectories(root);
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                if (channel.tryLock() == null) {
                    throw new OverlappingFileLockException();
                }
                try {
                    return making.make();
                } finally {
                    Files.deleteIfExists(file);
                }
            }
        } catch (OverlappingFileLockException e) {
            throw new NodeRefusedException(root + ": another command is making a node here; let it end", e);
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    private NodeRefusedException unusable(IOException e) {
        return new NodeRefusedException(
                root + ": the folder cannot be created, or belongs to another user: " + FileTrouble.reason(e), e);
    }

    /**
     * Marks the folder as that of a node that is being made. An identity that is there stays.
     *
     * @throws NodeRefusedException if it cannot be made, or something else is in it
     */
    void begin() {
        if (origin.isMaking()) {
            clear(IDENTITY);
        } else if (!isPrepared()) {
            makeEmpty();
        }
        origin.beginMaking();
    }

    /** Whether there is an identity, and nothing else. */
    private boolean isPrepared() {
        try {
            List<String> names = names();
            return names.contains(IDENTITY.get(0)) && IDENTITY.containsAll(names);
        } catch (IOException e) {
            return false; // what is wrong with it is said by who tries to write there
        }
    }

    private List<String> names() throws IOException {
        try (Stream<Path> content = Files.list(root)) {
            return content.map(file -> file.getFileName().toString())
                    .filter(name -> !name.equals(LOCK) && !name.equals(FolderOrigin.FILE + DurableFile.DRAFT))
                    .toList();
        }
    }

    /**
     * Makes the folder, for its owner alone.
     *
     * @throws NodeRefusedException if it cannot be made, or something is in it
     */
    public void makeEmpty() {
        try {
            Files.createDirectories(root);
            // What else is in the folder would be the owner's alone from now on, and might be taken for a part of the
            // node.
            if (!names().isEmpty()) {
                throw new NodeRefusedException(root + ": the folder is not empty; give a new or empty one");
            }
            Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwx------"));
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    /** Removes the files of a node that was not finished, but for some; its mark goes last, or stays if any file does. */
    public void clear(List<String> kept) {
        try {
            for (String name : names()) {
                if (!kept.contains(name) && !name.equals(FolderOrigin.FILE)) {
                    Files.delete(root.resolve(name));
                }
            }
            if (kept.isEmpty()) {
                Files.deleteIfExists(root.resolve(FolderOrigin.FILE));
            }
        } catch (IOException e) {
            throw new NodeRefusedException(root + ": the folder cannot be emptied: " + FileTrouble.reason(e), e);
        }
    }
}
