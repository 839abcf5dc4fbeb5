package io.omerta.cli.machine;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * An archive from a machine on its way into a folder. The machine's provider decides what is in it, so it is unpacked in an empty
 * folder, where tar lets no link lead out, and only what was asked for is taken from there.
 */
final class FetchedFiles implements Closeable {
    private static final Set<PosixFilePermission> OWN = PosixFilePermissions.fromString("rwx------");

    private final Path to;
    private final Path draft;
    private final Path unpacked;

    FetchedFiles(Path to) throws IOException {
        this.to = to;
        this.draft = Files.createTempDirectory(to, ".omerta-");
        this.unpacked = Files.createDirectory(draft.resolve("files")); // an archive may open this one to others
    }

    /** The command that takes the archive as its input. */
    List<String> unpacking() {
        return List.of("tar", "-xf", "-", "--no-same-owner", "--no-same-permissions", "-C", unpacked.toString());
    }

    /** Gives those of some names that have come as links, and leaves them out. */
    List<String> dropLinks(Collection<String> names) throws IOException {
        List<String> links = new ArrayList<>();
        for (Path each : content(unpacked)) {
            String name = String.valueOf(each.getFileName());
            if (names.contains(name) && Files.isSymbolicLink(each)) {
                Files.delete(each);
                links.add(name);
            }
        }
        return links;
    }

    /**
     * Moves files and folders to their place.
     *
     * @param names what was asked for; an empty one stands for all
     * @return the names of what else was there
     */
    List<String> keep(Collection<String> names) throws IOException {
        List<String> unasked = new ArrayList<>();
        for (Path each : content(unpacked)) {
            String name = String.valueOf(each.getFileName());
            if (names.contains(name) || names.contains("")) {
                move(each, to.resolve(name));
            } else {
                unasked.add(name);
            }
        }
        return unasked;
    }

    /** Follows no link, neither a new one nor one that an earlier copy has left. Devices and pipes stay behind. */
    private static void move(Path from, Path to) throws IOException {
        if (Files.isDirectory(from, LinkOption.NOFOLLOW_LINKS)) {
            Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(from);
            FileTime changed = Files.getLastModifiedTime(from);
            if (!Files.isDirectory(to, LinkOption.NOFOLLOW_LINKS)) {
                Files.deleteIfExists(to);
                Files.createDirectory(to);
            }
            Files.setPosixFilePermissions(to, OWN);
            for (Path each : content(from)) {
                move(each, to.resolve(String.valueOf(each.getFileName())));
            }
            Files.setLastModifiedTime(to, changed);
            Files.setPosixFilePermissions(to, permissions);
        } else if (Files.isSymbolicLink(from) || Files.isRegularFile(from)) {
            Files.move(from, to, StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private static List<Path> content(Path folder) throws IOException {
        Files.setPosixFilePermissions(folder, OWN);
        try (Stream<Path> content = Files.list(folder)) {
            return content.sorted().toList();
        }
    }

    /** Deletes what was not kept. */
    @Override
    public void close() throws IOException {
        delete(draft);
    }

    private static void delete(Path path) throws IOException {
        if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            for (Path each : content(path)) {
                delete(each);
            }
        }
        Files.delete(path);
    }
}
