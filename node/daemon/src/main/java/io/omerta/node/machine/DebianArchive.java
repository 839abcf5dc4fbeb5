package io.omerta.node.machine;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.apache.commons.compress.archivers.ar.ArArchiveEntry;
import org.apache.commons.compress.archivers.ar.ArArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.compressors.CompressorStreamFactory;

/** Unpacks a Debian package without dpkg. */
final class DebianArchive {
    private DebianArchive() {}

    static void unpack(Path deb, Path to) throws IOException {
        try (ArArchiveInputStream members =
                new ArArchiveInputStream(new BufferedInputStream(Files.newInputStream(deb)))) {
            for (ArArchiveEntry member = members.getNextEntry(); member != null; member = members.getNextEntry()) {
                if (member.getName().startsWith("data.tar.")) {
                    try (TarArchiveInputStream files = new TarArchiveInputStream(new CompressorStreamFactory()
                            .createCompressorInputStream(new BufferedInputStream(members)))) {
                        unpack(files, to.toAbsolutePath().normalize());
                    }
                    return;
                }
            }
        }
        throw new IOException(deb + " has no compressed data.tar");
    }

    private static void unpack(TarArchiveInputStream files, Path root) throws IOException {
        for (TarArchiveEntry entry = files.getNextEntry(); entry != null; entry = files.getNextEntry()) {
            if (entry.isDirectory()) {
                continue;
            }
            Path file = below(root, entry.getName());
            Files.createDirectories(file.getParent());
            // Files are replaced because some kernel modules, none of them needed, differ only in case.
            if (entry.isLink()) {
                Files.copy(below(root, entry.getLinkName()), file, StandardCopyOption.REPLACE_EXISTING);
            } else if (!entry.isSymbolicLink()) {
                Files.copy(files, file, StandardCopyOption.REPLACE_EXISTING);
            } else if (entry.getLinkName()
                    .matches("lib[^/]*\\.so[^/]*")) { // a library's soname; it cannot lead outside
                Files.deleteIfExists(file);
                Files.createSymbolicLink(file, Path.of(entry.getLinkName()));
            }
        }
    }

    private static Path below(Path root, String name) throws IOException {
        Path file = root.resolve(name).normalize();
        if (!file.startsWith(root)) {
            throw new IOException("the path " + name + " leaves its package");
        }
        return file;
    }
}
