package io.omerta.node.machine;

import io.omerta.node.platform.Architecture;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Starts QEMU without a guest, but with the bubblewrap and sandbox options that VMs get. */
final class QemuProbe {
    private static final String QUIT = "echo quit | \"$@\" 2>&1 >/dev/null; echo \"exit status $?\"";
    private static final long PATIENCE_SECONDS = 60;

    private QemuProbe() {}

    /** A protection is dropped only if this computer lacks it. Any other failure is an error. */
    static QemuCheck run(String program, String version, String bubblewrap, Architecture architecture)
            throws IOException {
        boolean confined = failure(List.of(bubblewrap, "--ro-bind", "/", "/", "--unshare-all", "true"))
                .isEmpty();
        Optional<String> failure = failure(new QemuCommand(program, confined, true, architecture).probe(bubblewrap));
        boolean sandboxed = failure.filter(said -> said.contains("-sandbox")).isEmpty();
        if (!sandboxed) {
            failure = failure(new QemuCommand(program, confined, false, architecture).probe(bubblewrap));
        }
        if (failure.isPresent()) {
            throw new QemuCheck.ProbeException(program + " does not start"
                    + (confined ? " in bubblewrap, which must be able to mount /proc and shows it only /usr" : "")
                    + " (" + failure.get() + "); correct that, or set machines.kind to none");
        }
        return new QemuCheck(program, version, confined, sandboxed, architecture);
    }

    private static Optional<String> failure(List<String> command) throws IOException {
        List<String> shell = new ArrayList<>(List.of("/bin/sh", "-c", QUIT, "sh"));
        shell.addAll(command);
        String said = QemuCheck.output(shell, PATIENCE_SECONDS)
                .orElseThrow(() -> new QemuCheck.ProbeException(
                        command.get(0) + " did not exit within " + PATIENCE_SECONDS + " s; try again"))
                .strip();
        return said.endsWith("exit status 0") ? Optional.empty() : Optional.of(said.replace("\n", "; "));
    }

    /** The real path of a program, because bubblewrap clears PATH. */
    static Optional<String> locate(String name, String searchPath) throws IOException {
        for (String folder : searchPath.split(File.pathSeparator, -1)) {
            Path file = Path.of(folder, name);
            if (Files.isRegularFile(file) && Files.isExecutable(file)) {
                return Optional.of(file.toRealPath().toString());
            }
        }
        return Optional.empty();
    }
}
