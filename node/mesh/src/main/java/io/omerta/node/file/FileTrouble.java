package io.omerta.node.file;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;

/** Why something could not be done with a file, of which Java often gives only the name. */
public final class FileTrouble {
    private FileTrouble() {}

    /** The reason in words, without the file. */
    public static String reason(IOException trouble) {
        if (trouble instanceof AccessDeniedException) {
            return "permission denied";
        } else if (trouble instanceof NoSuchFileException) {
            return "it does not exist";
        } else if (trouble instanceof DirectoryNotEmptyException) {
            return "it is a folder that is not empty; move it away";
        } else if (trouble instanceof FileAlreadyExistsException || trouble instanceof NotDirectoryException) {
            return "there is a file of this name, which is not a folder";
        }
        String reason = trouble instanceof FileSystemException of ? of.getReason() : trouble.getMessage();
        return reason == null ? trouble.toString() : reason;
    }

    /** Whether the same may work later, without a change to the files: on a full disk, say, but not without permission. */
    public static boolean isPassing(IOException trouble) {
        String reason = reason(trouble);
        return !(reason.contains("ermission denied")
                || reason.contains("not supported")
                || reason.contains("amily unavailable")
                || trouble instanceof AccessDeniedException
                || trouble instanceof NoSuchFileException
                || trouble instanceof DirectoryNotEmptyException
                || trouble instanceof FileAlreadyExistsException
                || trouble instanceof NotDirectoryException);
    }

    /** Whether the disk, or the user's quota on it, is full. */
    public static boolean isFullDisk(IOException trouble) {
        String reason = reason(trouble);
        return reason.contains("No space left") || reason.contains("quota exceeded");
    }

    /** The file and the reason; {@code place} where Java names no file, as on a full disk. */
    public static String describe(IOException trouble, Path place) {
        return trouble instanceof FileSystemException ? describe(trouble) : place + ": " + reason(trouble);
    }

    /** The file, if there is one, and the reason. */
    public static String describe(IOException trouble) {
        String file = trouble instanceof FileSystemException of ? of.getFile() : null;
        return file == null ? reason(trouble) : file + ": " + reason(trouble);
    }
}
