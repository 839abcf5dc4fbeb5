package io.omerta.node.machine;

import io.omerta.node.file.TemporaryFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** Hands a disk's key to QEMU through a named pipe where there is no {@code /dev/shm}, as on macOS. The key never reaches a disk. */
final class KeyPipe {
    private KeyPipe() {}

    /** Creates the pipe. Its first reader gets the key. */
    static Path offer(Path pipe, String key) throws IOException {
        if (QemuCheck.output(List.of("mkfifo", "-m", "600", pipe.toString())).isEmpty()) {
            throw new IOException("mkfifo cannot create " + pipe + " for a disk's key; " + TemporaryFiles.REMEDY);
        }
        Thread writer = new Thread(() -> write(pipe, key), "disk key");
        writer.setDaemon(true);
        writer.start();
        return pipe;
    }

    private static void write(Path pipe, String key) {
        try {
            Files.writeString(pipe, key, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
        } catch (IOException removed) {
            // The VM was removed before it read the key.
        }
    }

    /** Removes a pipe or file. Opening it first releases a writer that still waits. */
    static void remove(Path pipe) throws IOException {
        try {
            FileChannel reader = FileChannel.open(
                    pipe, StandardOpenOption.READ, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
            try (reader) {
                Files.delete(pipe);
            }
        } catch (IOException unopened) {
            Files.deleteIfExists(pipe);
        }
    }
}
