package io.omerta.node.machine;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The program that makes encrypted disks.
 *
 * <p>It times the derivation of a key, and gives up if a first round is over within one tick of the kernel's clock. With SHA-256 in
 * the processor that happens often. A round of SHA-512 mostly outlasts a tick, and where it does not the disk is tried again.
 */
record QemuImg(String program) {
    static final QemuImg INSTALLED = new QemuImg("qemu-img");

    /** One that gives up takes some milliseconds. */
    static final int ATTEMPTS = 20;

    private static final String TOO_QUICK = "Unable to get accurate CPU usage";

    /** What is said if the program is missing. */
    private static final String REMEDY = "a scratch disk needs qemu-img; \"apt-get install qemu-utils\" brings it";

    /** Of the file. */
    enum Format {
        LUKS("luks", "key-secret=k,iter-time=10,hash-alg=sha512"),
        QCOW2("qcow2", "encrypt.format=luks,encrypt.key-secret=k,encrypt.iter-time=10,encrypt.hash-alg=sha512");

        private final String word;
        private final String options;

        Format(String word, String options) {
            this.word = word;
            this.options = options;
        }
    }

    /** @throws IOException if no disks can be made here, with the remedy */
    void require() throws IOException {
        if (QemuCheck.output(List.of(program, "--version")).isEmpty()) {
            throw new IOException(REMEDY);
        }
    }

    /** @param secret by which the disk is encrypted */
    void create(Path file, Format format, long bytes, String secret) throws IOException {
        for (int attempt = 1; ; attempt++) {
            Optional<String> complaint = attempt(file, format, bytes, secret);
            if (complaint.isEmpty()) {
                return;
            }
            if (!complaint.get().contains(TOO_QUICK) || attempt == ATTEMPTS) {
                throw new IOException("cannot create a scratch disk: " + complaint.get());
            }
        }
    }

    /** The last words of the program, if it fails. */
    private Optional<String> attempt(Path file, Format format, long bytes, String secret) throws IOException {
        Process process;
        try {
            process = new ProcessBuilder(
                            program,
                            "create",
                            "-q",
                            "-f",
                            format.word,
                            "--object",
                            "secret,id=k,file=/dev/stdin",
                            "-o",
                            format.options,
                            file.toString(),
                            Long.toString(bytes))
                    .redirectErrorStream(true)
                    .start();
        } catch (IOException missing) {
            throw new IOException(REMEDY, missing);
        }
        try (OutputStream input = process.getOutputStream()) {
            input.write(secret.getBytes(StandardCharsets.US_ASCII));
        }
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        try {
            return process.waitFor() == 0
                    ? Optional.empty()
                    : Optional.of(said.substring(said.lastIndexOf('\n') + 1)
                            .replace("qemu-img: ", "")
                            .replace(file + ": ", ""));
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }
}
