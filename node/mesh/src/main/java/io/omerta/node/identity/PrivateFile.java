package io.omerta.node.identity;

import io.omerta.node.file.DurableFile;
import io.omerta.node.file.FileTrouble;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** Files that nobody but their owner may read; where the file system knows no such thing, nothing is enforced. */
final class PrivateFile {
    private static final Set<PosixFilePermission> OWNER_ONLY = PosixFilePermissions.fromString("rw-------");
    private static final int BYTES_MAX = 1 << 16;

    private PrivateFile() {}

    /**
     * Reads a file.
     *
     * @throws InvalidIdentityException if it is missing, cannot be read, or others can read or change it
     */
    static byte[] read(Path file) {
        try {
            if (isPosix(file)) {
                Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(file);
                if (!OWNER_ONLY.containsAll(permissions)) {
                    throw new InvalidIdentityException(file + ": others may use it ("
                            + PosixFilePermissions.toString(permissions)
                            + "), so that its key may be known to them; make a new key, or run: chmod 600 " + file);
                }
            }
            if (Files.size(file) > BYTES_MAX) {
                throw new InvalidIdentityException(file + ": is not a key file: it has " + Files.size(file) + " bytes");
            }
            return Files.readAllBytes(file);
        } catch (NoSuchFileException e) {
            throw new InvalidIdentityException(file + ": there is no such file", e);
        } catch (IOException e) {
            throw new InvalidIdentityException(file + ": cannot be read: " + FileTrouble.reason(e), e);
        }
    }

    /**
     * Writes a new file, so that there is either all of it or nothing.
     *
     * @throws InvalidIdentityException if there is one already, or it cannot be written
     */
    static void create(Path file, byte[] content) {
        try {
            if (Files.exists(file)) {
                throw new FileAlreadyExistsException(file.toString());
            }
            DurableFile.writePrivate(file, content);
        } catch (FileAlreadyExistsException e) {
            throw new InvalidIdentityException(
                    file + ": exists already and is left as it is; move it away to make a new one", e);
        } catch (IOException e) {

            throw new InvalidIdentityException(file + ": cannot be written: " + FileTrouble.reason(e), e);
        }
    }

    private static boolean isPosix(Path file) {
        return file.getFileSystem().supportedFileAttributeViews().contains("posix");
    }
}
