package io.omerta.node.machine;

import io.omerta.node.platform.Architecture;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Lets a machine of a few instructions run, to see how fast machines are here. It needs no image, and is over in a second. */
public final class MachineTrial {
    private static final int FIRMWARE_BYTES = 64 << 10;

    /** Where a processor of this kind begins. */
    private static final int BEGINNING = FIRMWARE_BYTES - 16;

    /** Writes 16 to port 0x501, which ends the program with twice as much and one. */
    private static final int[] INSTRUCTIONS = {0xb0, 0x10, 0xba, 0x01, 0x05, 0xee, 0xf4};

    private static final int ENDED_ITSELF = 33;
    private static final long PATIENCE_SECONDS = 30;

    private MachineTrial() {}

    /** Present if VMs will be emulated, as far as that is known without a guest. */
    public static Optional<Emulation> emulation(QemuCheck check) {
        Accelerator present = Accelerator.presentFor(check.architecture());
        return present == Accelerator.TCG || fails(check, present)
                ? Optional.of(Emulation.here(check.architecture()))
                : Optional.empty();
    }

    /** Whether an accelerator fails where emulation works. The instructions are for amd64 only. */
    static boolean fails(QemuCheck check, Accelerator accelerator) {
        return check.architecture() == Architecture.AMD64 && !runs(check, accelerator) && runs(check, Accelerator.TCG);
    }

    private static boolean runs(QemuCheck check, Accelerator accelerator) {
        try {
            Path folder = Files.createTempDirectory("omerta-trial-");
            Path firmware = folder.resolve("firmware");
            try {
                byte[] content = new byte[FIRMWARE_BYTES];
                for (int i = 0; i < INSTRUCTIONS.length; i++) {
                    content[BEGINNING + i] = (byte) INSTRUCTIONS[i];
                }
                Files.write(firmware, content);
                return endsItself(command(check, accelerator, firmware));
            } finally {
                Files.deleteIfExists(firmware);
                Files.delete(folder);
            }
        } catch (IOException e) {
            return false;
        }
    }

    private static List<String> command(QemuCheck check, Accelerator accelerator, Path firmware) {
        List<String> command = new ArrayList<>(List.of(check.program(), "-machine", "q35", "-m", "16"));
        command.addAll(accelerator.options(Architecture.AMD64));
        command.addAll(List.of("-nodefaults", "-no-user-config", "-display", "none", "-monitor", "none", "-no-reboot"));
        command.addAll(List.of("-bios", firmware.toString(), "-device", "isa-debug-exit,iobase=0x501,iosize=1"));
        return command;
    }

    private static boolean endsItself(List<String> command) throws IOException {
        Process process = new ProcessBuilder(command)
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            return process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS) && process.exitValue() == ENDED_ITSELF;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } finally {
            process.destroyForcibly();
        }
    }
}
