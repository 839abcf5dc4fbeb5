package io.omerta.scenarios.run.folder;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;

/** Keeps a second process from writing the same result file, where the file system has locks. */
public final class WriterLock {
    private WriterLock() {}

    /** False if somebody else holds the lock. Without locks, as on some network shares, the caller goes on unguarded. */
    public static boolean acquire(FileChannel file) {
        try {
            return file.tryLock() != null;
        } catch (OverlappingFileLockException heldByThisProcess) {
            return false;
        } catch (IOException withoutLocks) {
            return true;
        }
    }
}
