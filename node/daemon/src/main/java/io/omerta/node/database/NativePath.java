package io.omerta.node.database;

import io.omerta.node.file.FileTrouble;
import io.omerta.node.file.TemporaryFiles;
import io.omerta.node.store.JournalException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The name by which RocksDB finds a file. JNI passes text in modified UTF-8, which spells a character beyond U+FFFF, such as an emoji,
 * otherwise than the file system does. Such a path is reached through a link in a private temporary folder.
 */
final class NativePath implements AutoCloseable {
    private final Path file;
    private final @Nullable Path link;

    NativePath(Path file) {
        this.file = file;
        this.link = isSpelledAlike(file) ? null : linkTo(file.toAbsolutePath().resolveSibling(""));
        if (link != null) {
            keepFresh(link);
        }
    }

    private static boolean isSpelledAlike(Path path) {
        return path.toString().codePoints().allMatch(Character::isBmpCodePoint);
    }

    private static Path linkTo(Path folder) {
        try {
            Path temporary = isSpelledAlike(TemporaryFiles.folder()) ? TemporaryFiles.folder() : Path.of("/tmp");
            return Files.createSymbolicLink(
                    Files.createTempDirectory(temporary, "omerta-").resolve("history"), folder);
        } catch (IOException e) {
            throw JournalException.ofHistory(
                    folder + ": the database library needs a link to a folder with such a name, and none can be made ("
                            + FileTrouble.describe(e) + "); rename the folder, or " + TemporaryFiles.REMEDY,
                    FileTrouble.isPassing(e),
                    e);
        }
    }

    /** Systems remove temporary files that nobody has touched for some days. */
    private static void keepFresh(Path link) {
        CompletableFuture.delayedExecutor(1, TimeUnit.DAYS).execute(() -> {
            try {
                FileTime now = FileTime.from(Instant.now());
                Files.getFileAttributeView(link, BasicFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
                        .setTimes(now, now, null);
                keepFresh(link);
            } catch (IOException closed) {
                // There is nothing left to keep.
            }
        });
    }

    String text() {
        return (link == null ? file : link.resolve(file.getFileName())).toString();
    }

    /** False if somebody has removed the link. RocksDB then misses files that are there. */
    boolean isIntact() {
        return link == null || Files.isSymbolicLink(link);
    }

    /** A message of RocksDB, with the path that the owner knows. */
    String inOwnersTerms(String message) {
        return isIntact() ? message.replace(text(), file.toString()) : "the link " + link + " to it was removed";
    }

    @Override
    public void close() {
        if (link != null) {
            boolean unused =
                    link.toFile().delete() && link.resolveSibling("").toFile().delete();
        }
    }
}
