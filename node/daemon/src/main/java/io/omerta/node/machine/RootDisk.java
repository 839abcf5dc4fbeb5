package io.omerta.node.machine;

import io.omerta.node.container.ContainerArchive;
import io.omerta.node.container.ContainerImage;
import io.omerta.node.container.FlatImage;
import io.omerta.node.file.FileTrouble;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Packs the files of a Linux system, as they lie in a folder or in a container's image, into a disk that a machine starts from. */
public final class RootDisk {
    private static final int ROOT = 0;
    private static final long SECONDS_MAX = 0xffff_ffffL;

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
            throw new IOException(folder + " is not the root of a Linux system: it has no bin/sh");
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
        requireProgram();
        run(folder.toString(), command, null);
    }

    /** The same for the image of a container. */
    public static void packContainer(Path file, Path to) throws IOException {
        try (ContainerArchive archive = new ContainerArchive(file)) {
            packContainer(archive.image(), true, to, line -> {});
        } catch (IOException e) {
            throw new IOException(file + ": " + FileTrouble.reason(e), e);
        }
    }

    /**
     * Packs a container image from any source.
     *
     * @param applyConfig whether the guest applies the image's Env, User and WorkingDir
     */
    public static void packContainer(ContainerImage image, boolean applyConfig, Path to, Consumer<String> progress)
            throws IOException {
        requireProgram();
        List<String> command =
                new ArrayList<>(List.of("mksquashfs", "-", to.toString(), "-tar", "-noappend", "-no-progress"));
        command.addAll(List.of("-root-time", "0", "-root-mode", "755", "-root-uid", "0", "-root-gid", "0"));
        try (FlatImage files = image.flatten(applyConfig, progress)) {
            progress.accept("writing the root disk");
            // mksquashfs 4.5 ignores -root-time for a tar stream. Capping all times keeps the disk reproducible.
            command.addAll(0, List.of("env", "SOURCE_DATE_EPOCH=" + Math.min(files.newestSeconds(), SECONDS_MAX)));
            run("it", command, files);
        }
    }

    /** Whether a file is a disk of the kind that is packed here, from which alone the small image starts a system. */
    public static boolean isPacked(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(MARK.length()), StandardCharsets.ISO_8859_1).equals(MARK);
        }
    }

    private static void requireProgram() throws IOException {
        if (QemuCheck.output(List.of("mksquashfs", "-version")).isEmpty()) {
            throw new IOException("packing a system needs mksquashfs: on Debian and Ubuntu \"apt-get install"
                    + " squashfs-tools\" brings it");
        }
    }

    /** Buffering puts the program's ordinary output after its error. */
    private static String errorLine(String output) {
        return output.lines()
                .filter(line -> line.matches("(?i).*(error|failed|invalid|could not|cannot).*"))
                .findFirst()
                .orElse(output.substring(output.lastIndexOf('\n') + 1));
    }

    private static void run(String source, List<String> command, @Nullable FlatImage input) throws IOException {
        Path log = Files.createTempFile("omerta-root-", ".log");
        try {
            Process process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            try (OutputStream out = process.getOutputStream()) {
                if (input != null) {
                    input.write(out);
                }
            } catch (IOException e) {
                if (!FileTrouble.reason(e).matches("Broken pipe|Stream closed")) { // otherwise the program says why
                    process.destroyForcibly().waitFor();
                    throw e;
                }
            }
            if (process.waitFor() != 0) {
                String said = Files.readString(log, StandardCharsets.ISO_8859_1).strip();
                throw new IOException(source + " cannot be packed: " + errorLine(said));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } finally {
            Files.deleteIfExists(log);
        }
    }
}
