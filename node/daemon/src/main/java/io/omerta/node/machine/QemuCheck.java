package io.omerta.node.machine;

import io.omerta.node.platform.Architecture;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What this computer has for machines.
 *
 * @param program of QEMU
 * @param confined whether it can be kept from seeing other files, processes and networks
 * @param sandboxed whether QEMU can filter its own system calls
 */
public record QemuCheck(
        String program, String version, boolean confined, boolean sandboxed, Architecture architecture) {
    private static final Pattern VERSION = Pattern.compile("version ([0-9]+)\\.([0-9]+)");

    /** The first version with a network card that is a Unix socket. */
    private static final int MAJOR_MIN = 7;

    private static final int MINOR_MIN = 2;
    private static final long PATIENCE_SECONDS = 20;

    /** What a shell is told so that QEMU is there. */
    public static final String REMEDY = remedy(Architecture.host());

    /** How to get confinement. */
    private static final String CONFINEMENT_REMEDY =
            "run \"apt-get install bubblewrap\" and allow it user namespaces (on Ubuntu 24.04: \"apt-get install apparmor-profiles"
                    + " && cp /usr/share/apparmor/extra-profiles/bwrap-userns-restrict /etc/apparmor.d/"
                    + " && apparmor_parser -r /etc/apparmor.d/bwrap-userns-restrict\")";

    /** RHEL and its relatives have only this QEMU, for their own architecture. */
    private static final Path QEMU_KVM = Path.of("/usr/libexec/qemu-kvm");

    /** QEMU is installed, but does not start with the options that VMs get. */
    public static final class ProbeException extends IOException {
        private static final long serialVersionUID = 1;

        ProbeException(String message) {
            super(message);
        }
    }

    /** For a QEMU that has its sandbox. */
    public QemuCheck(String program, String version, boolean confined) {
        this(program, version, confined, true, Architecture.AMD64);
    }

    /** The protection that is missing and how to get it; empty if VMs have both bubblewrap and the sandbox. */
    public Optional<String> weakness() {
        List<String> missing = new ArrayList<>();
        if (!confined) {
            missing.add("QEMU is not confined and can read this user's files: " + CONFINEMENT_REMEDY);
        }
        if (!sandboxed) {
            missing.add("QEMU has no -sandbox: use Linux and a QEMU built with seccomp");
        }
        return missing.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", missing));
    }

    /**
     * Looks for QEMU.
     *
     * @throws IOException with what is missing and how to get it
     */
    public static QemuCheck find() throws IOException {
        return find(Architecture.host());
    }

    private static String remedy(Architecture architecture) {
        return "on Debian and Ubuntu run \"apt-get install qemu-system-"
                + (architecture == Architecture.AMD64 ? "x86" : "arm")
                + " bubblewrap\", on Fedora and RHEL \"dnf install qemu-kvm bubblewrap\", on macOS \"brew install qemu\"";
    }

    /** The same for guests of an architecture, which is emulated if it is not this computer's. */
    public static QemuCheck find(Architecture architecture) throws IOException {
        String program = program(architecture, System.getenv().getOrDefault("PATH", "/usr/bin"), QEMU_KVM);
        String said = output(List.of(program, "--version"))
                .orElseThrow(() -> new IOException(program + " is not there: " + remedy(architecture)));
        Matcher version = VERSION.matcher(said);
        if (!version.find()) {
            throw new IOException(program + " does not say its version, but \"" + said.strip() + "\"");
        }
        int major = Integer.parseInt(version.group(1));
        int minor = Integer.parseInt(version.group(2));
        if (major < MAJOR_MIN || (major == MAJOR_MIN && minor < MINOR_MIN)) {
            throw new IOException("QEMU " + major + "." + minor + " is too old: VMs need " + MAJOR_MIN + "." + MINOR_MIN
                    + ", which Debian has from 12 on and Ubuntu from 24.04 on");
        }
        return QemuProbe.run(program, major + "." + minor, "bwrap", architecture);
    }

    static String program(Architecture architecture, String searchPath, Path qemuKvm) throws IOException {
        String name = "qemu-system-" + architecture.kernelName();
        return QemuProbe.locate(name, searchPath)
                .orElse(architecture.isNative() && Files.isExecutable(qemuKvm) ? qemuKvm.toString() : name);
    }

    /** @throws IOException if machines can have no disks here, with the remedy */
    public void requireDisks() throws IOException {
        QemuImg.INSTALLED.require();
    }

    /** What a program prints, or nothing if it is missing, fails or hangs. */
    static Optional<String> output(List<String> command) {
        return output(command, PATIENCE_SECONDS);
    }

    static Optional<String> output(List<String> command, long patienceSeconds) {
        try {
            Process process = new ProcessBuilder(command)
                    .redirectInput(new File("/dev/null"))
                    .redirectErrorStream(true)
                    .start();
            // On a thread of its own: it takes as long as the program keeps its output open.
            FutureTask<byte[]> output = new FutureTask<>(process.getInputStream()::readAllBytes);
            Thread reader = new Thread(output, "output");
            reader.setDaemon(true);
            reader.start();
            try {
                return process.waitFor(patienceSeconds, TimeUnit.SECONDS) && process.exitValue() == 0
                        ? Optional.of(new String(output.get(patienceSeconds, TimeUnit.SECONDS), StandardCharsets.UTF_8))
                        : Optional.empty();
            } finally {
                process.toHandle().destroyForcibly();
            }
        } catch (IOException | ExecutionException | TimeoutException failed) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }
}
