package io.omerta.node.database;

import io.omerta.node.file.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The folders that a store passes while it is rebuilt. As long as {@link #old} exists the rebuild is not over, and the store beside it
 * counts for nothing. So a crash at any step only repeats the work.
 *
 * @param root of the node
 */
public record StoreFolders(Path root) {
    /** The store from which the next start builds a new one. */
    public Path old() {
        return root.resolve("history.old");
    }

    /** The last old store that was damaged. Nothing uses it. */
    public Path damaged() {
        return root.resolve("history.damaged");
    }

    /** For the work of one command, which removes it before and after. */
    public Path scratch(String command) {
        return root.resolve("history." + command);
    }

    public boolean awaitsRebuild() {
        return Files.exists(old());
    }

    /** Why the old store was set aside; empty if it is intact, or comes from a backup. */
    public Optional<String> damage() {
        return Database.notedDamage(old());
    }

    public boolean keepsDamaged() {
        return Files.exists(damaged());
    }

    /** Makes the store the old one, unless there is one. */
    public void setAside(String damage) throws IOException {
        if (!awaitsRebuild()) {
            Files.createDirectories(DiskStore.folderIn(root));
            Database.noteDamage(DiskStore.folderIn(root), damage);
            DurableFile.rename(DiskStore.folderIn(root), old());
        }
    }

    /** Makes an undamaged store the old one. */
    public void setAsideIntact() throws IOException {
        DurableFile.rename(DiskStore.folderIn(root), old());
    }

    /** The size of the store. A running node may change it meanwhile. */
    public long bytes() throws IOException {
        try (Stream<Path> files = Files.list(DiskStore.folderIn(root))) {
            return files.mapToLong(file -> file.toFile().length()).sum();
        }
    }

    /** Removes what an unfinished rebuild has left. */
    public void beginRebuild() throws IOException {
        Files.deleteIfExists(root.resolve(DiskStore.MARK));
        remove(DiskStore.folderIn(root));
    }

    /** Keeps a damaged store, which may hold what the new one lacks. */
    public void endRebuild() throws IOException {
        Path last = damage().isPresent() ? damaged() : scratch("done");
        remove(last);
        DurableFile.rename(old(), last);
        remove(scratch("done"));
    }

    /** Removes every trace of a store. */
    public void removeAll() throws IOException {
        beginRebuild();
        remove(old());
    }

    /** Removes a folder with all that is in it, if it exists. */
    public static void remove(Path folder) throws IOException {
        if (Files.exists(folder, LinkOption.NOFOLLOW_LINKS)) {
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }
}
