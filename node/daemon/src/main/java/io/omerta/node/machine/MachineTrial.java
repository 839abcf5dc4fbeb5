package io.omerta.node.machine;

import io.omerta.node.file.TemporaryFiles;
import io.omerta.node.platform.Architecture;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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
    private static final Path KVM = Path.of("/dev/kvm");

    private MachineTrial() {}

    /** How machines will run here as far as that is known without a guest, in words, with what would make them faster. */
    public static String speed(QemuCheck check) {
        if (check.architecture() != Architecture.AMD64) {
            return "at a speed that only a booted guest shows";
        }
        if (TemporaryFiles.trouble().isPresent()) {
            return "at a speed that cannot be tried without temporary files";
        }
        Accelerator.Choice choice = Accelerator.Choice.ofUser();
        Accelerator best = choice.best();
        if (best != Accelerator.TCG && runs(check, best)) {
            return "at full speed (" + best + ")" + (choice.isProved() ? "" : " if that boots Linux");
        }
        return runs(check, Accelerator.TCG) ? emulated() : "but none runs: \"" + check.program() + "\" fails";
    }

    /** That machines are slow here, and why. */
    static String emulated() {
        String slow = "emulated in software, ten times slower than they could be: ";
        if (Accelerator.present() != Accelerator.TCG) {
            return slow + "this computer's " + Accelerator.present() + " boots none, which is usual inside a VM";
        }
        return slow
                + (Files.exists(KVM)
                        ? "this user may not open /dev/kvm; \"sudo usermod -aG kvm $USER\" and a new login allow it"
                        : "there is no /dev/kvm; virtualisation may be off in the firmware");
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
        List<String> command = new ArrayList<>(List.of(check.program(), "-machine", "pc", "-m", "16"));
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
