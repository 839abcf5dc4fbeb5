package io.omerta.mesh;

import io.omerta.node.file.FileTrouble;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashSet;
import java.util.Set;

/** Keeps two peers from running with the keys of one folder. */
final class FolderLock {
    /** Checked first, because on POSIX closing a second channel to the file would release this process's lock. */
    private static final Set<Path> HELD = new LinkedHashSet<>();

    private final Path file;
    private final FileChannel channel;

    private FolderLock(Path file, FileChannel channel) {
        this.file = file;
        this.channel = channel;
    }

    /** Creates the folder if it is missing. */
    static FolderLock acquire(Path folder) throws IOException {
        synchronized (HELD) {
            try {
                Path file = (Files.isDirectory(folder) ? folder : Files.createDirectories(folder))
                        .toRealPath()
                        .resolve("lock");
                if (!HELD.contains(file)) {
                    FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                    if (channel.tryLock() != null) {
                        HELD.add(file);
                        return new FolderLock(file, channel);
                    }
                    channel.close();
                }
            } catch (IOException e) {
                throw new IOException(folder + " cannot be used as a folder: " + FileTrouble.reason(e), e);
            }
        }
        throw new IOException(folder + " is in use by another peer; close that one, or use another folder");
    }

    void release() throws IOException {
        synchronized (HELD) {
            if (channel.isOpen()) {
                HELD.remove(file);
                channel.close();
            }
        }
    }
}
