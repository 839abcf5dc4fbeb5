package io.omerta.node.machine;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;

/**
 * A disk of one machine. What it writes is encrypted with a key that is never on a disk: its file lies in the computer's memory until
 * the machine has read it, and nobody can read the disk when the machine is gone.
 *
 * @param file in the machine's folder
 * @param key file with the key
 */
record ScratchDisk(Path file, Path key) {
    private static final Path MEMORY = Path.of("/dev/shm");
    private static final int KEY_BYTES = 32;

    /** What is said if the program that makes disks is missing. */
    private static final String REMEDY = "a scratch disk needs qemu-img; \"apt-get install qemu-utils\" brings it";

    static Path keyOf(String name) {
        return MEMORY.resolve(name + ".key");
    }

    /**
     * Makes a disk.
     *
     * @param name of the machine, by which the key is found when it is to be removed
     */
    static ScratchDisk make(String name, Path folder, long bytes) throws IOException {
        return make(name, folder, bytes, "luks", "key-secret=k,iter-time=10");
    }

    /** Makes a disk for what a machine changes of a cloud image. Only the confined program opens that image. */
    static ScratchDisk overlay(String name, Path folder, long bytes) throws IOException {
        return make(name, folder, bytes, "qcow2", "encrypt.format=luks,encrypt.key-secret=k,encrypt.iter-time=10");
    }

    /** @throws IOException if no disks can be made here, with the remedy */
    static void requireProgram() throws IOException {
        if (QemuCheck.output(List.of("qemu-img", "--version")).isEmpty()) {
            throw new IOException(REMEDY);
        }
    }

    private static ScratchDisk make(String name, Path folder, long bytes, String format, String options)
            throws IOException {
        if (!Files.isWritable(MEMORY)) {
            throw new IOException("a scratch disk needs " + MEMORY + ", for its key");
        }
        byte[] secret = new byte[KEY_BYTES];
        new SecureRandom().nextBytes(secret);
        Path key = keyOf(name);
        Files.deleteIfExists(key);
        Files.createFile(key, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(key, HexFormat.of().formatHex(secret));
        Path file = folder.resolve("scratch");
        create(
                file,
                List.of(
                        "qemu-img",
                        "create",
                        "-q",
                        "-f",
                        format,
                        "--object",
                        "secret,id=k,file=" + key,
                        "-o",
                        options,
                        file.toString(),
                        Long.toString(bytes)));
        return new ScratchDisk(file, key);
    }

    private static void create(Path file, List<String> command) throws IOException {
        Process process;
        try {
            process = new ProcessBuilder(command)
                    .redirectInput(new File("/dev/null"))
                    .redirectErrorStream(true)
                    .start();
        } catch (IOException missing) {
            throw new IOException(REMEDY, missing);
        }
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        try {
            if (process.waitFor() != 0) {
                throw new IOException("no scratch disk can be made: "
                        + said.substring(said.lastIndexOf('\n') + 1)
                                .replace("qemu-img: ", "")
                                .replace(file + ": ", ""));
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }
}
