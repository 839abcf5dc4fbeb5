package io.omerta.node.machine;

import io.omerta.node.file.FileTrouble;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Packs the files of a Linux system, as they lie in a folder or in a container's image, into a disk that a machine starts from. */
public final class RootDisk {
    private static final int ROOT = 0;

    /** With which SquashFS begins. */
    private static final String MARK = "hsqs";

    /** What a running system has there is its own. */
    private static final List<String> EMPTIED = List.of("proc/*", "sys/*", "dev/*", "run/*", "tmp/*");

    private RootDisk() {}

    /**
     * Packs a folder. The same files give the same disk, so that providers that have it need no other.
     *
     * @throws IOException with the next step for whoever asked, if that is not possible
     */
    public static void pack(Path folder, Path to) throws IOException {
        if (!Files.exists(folder.resolve("bin/sh")) && !Files.isSymbolicLink(folder.resolve("bin/sh"))) {
            throw new IOException(folder + " is no root of a Linux system: it has no bin/sh");
        }

        // Of a link to the folder, the link alone would be packed.
        List<String> command = new ArrayList<>(List.of(
                "mksquashfs",
                folder.toRealPath().toString(),
                to.toString(),
                "-noappend",
                "-no-progress",
                "-mkfs-time",
                "0"));
        if (!Files.getAttribute(folder, "unix:uid").equals(ROOT)) {
            command.add("-all-root"); // whoever has unpacked it could not give files to others
        }
        command.addAll(List.of("-wildcards", "-e"));
        command.addAll(EMPTIED);
        run(folder, command, null);
    }

    /** The same for the image of a container. */
    public static void packContainer(Path file, Path to) throws IOException {
        ContainerArchive archive;
        try {
            archive = new ContainerArchive(file);
        } catch (EOFException e) {
            throw new IOException(file + ": it is cut short", e);
        } catch (IOException e) {
            throw new IOException(file + ": " + FileTrouble.reason(e), e);
        }
        List<String> command =
                new ArrayList<>(List.of("mksquashfs", "-", to.toString(), "-tar", "-noappend", "-no-progress"));
        command.addAll(
                List.of("-mkfs-time", "0", "-root-time", "0", "-root-mode", "755", "-root-uid", "0", "-root-gid", "0"));
        run(file, command, archive);
    }

    /** Whether a file is a disk of the kind that is packed here, from which alone the small image starts a system. */
    public static boolean isPacked(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(MARK.length()), StandardCharsets.ISO_8859_1).equals(MARK);
        }
    }

    private static void run(Path source, List<String> command, @Nullable ContainerArchive input) throws IOException {
        if (QemuCheck.output(List.of("mksquashfs", "-version")).isEmpty()) {
            throw new IOException("packing a system needs mksquashfs: on Debian and Ubuntu \"apt-get install"
                    + " squashfs-tools\" brings it");
        }
        Path log = Files.createTempFile("omerta-root-", ".log");
        try {
            Process process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            try (OutputStream out = process.getOutputStream()) {
                if (input != null) {
                    input.flatten(out);
                }
            } catch (IOException e) {
                if (!FileTrouble.reason(e).matches("Broken pipe|Stream closed")) { // otherwise the program says why
                    process.destroyForcibly().waitFor();
                    throw e;
                }
            }
            if (process.waitFor() != 0) {
                String said = Files.readString(log, StandardCharsets.ISO_8859_1).strip();
                throw new IOException(source + " cannot be packed: " + said.substring(said.lastIndexOf('\n') + 1));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } finally {
            Files.deleteIfExists(log);
        }
    }
}
