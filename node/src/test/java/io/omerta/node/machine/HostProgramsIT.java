package io.omerta.node.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.platform.Architecture;
import io.omerta.node.rent.provider.Hosting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Computers whose QEMU, bubblewrap or apt differ from the usual ones. Scripts stand in for the programs. */
class HostProgramsIT {
    @TempDir
    private Path folder;

    private String program(String name, String script) throws IOException {
        Path file = Files.writeString(folder.resolve(name), "#!/bin/sh\n" + script + "\n");
        assertTrue(file.toFile().setExecutable(true));
        return file.toString();
    }

    @Test
    void aBubblewrapThatFailsOnlyWithTheRealOptionsIsAnError() throws IOException {
        String bubblewrap = program("bwrap", "case $* in *--proc*) echo 'cannot mount proc' >&2; exit 1; esac");
        IOException failure = assertThrows(
                QemuCheck.ProbeException.class, () -> QemuProbe.run("true", "7.2", bubblewrap, Architecture.AMD64));
        assertTrue(failure.toString().contains("cannot mount proc"), failure.toString());
    }

    @Test
    void withoutBubblewrapTheSandboxRemains() throws IOException {
        String qemu = Guests.qemu().program();
        assertTrue(Path.of(qemu).isAbsolute());
        assertEquals(
                new QemuCheck(qemu, "7.2", false, true, Architecture.AMD64),
                QemuProbe.run(qemu, "7.2", "false", Architecture.AMD64));
    }

    @Test
    void theSandboxIsDroppedOnlyIfQemuRefusesIt() throws IOException {
        String qemu = program("qemu", "case $* in *-sandbox*) echo 'qemu: -sandbox on: not enabled' >&2; exit 1; esac");
        assertFalse(QemuProbe.run(qemu, "7.2", "false", Architecture.AMD64).sandboxed());
        program("qemu", "case $* in *-sandbox*) exit 137; esac");
        assertThrows(QemuCheck.ProbeException.class, () -> QemuProbe.run(qemu, "7.2", "false", Architecture.AMD64));
    }

    @ParameterizedTest
    @CsvSource({
        "E: No packages found, there is no package",
        "E: The list is corrupt, apt-cache failed: E: The list is corrupt"
    })
    void aFailureOfAptIsNotAMissingPackage(String said, String reported) throws IOException {
        DebianPackages packages =
                new DebianPackages(folder, Architecture.AMD64, program("apt-cache", "echo " + said + " >&2; exit 100"));
        String message = assertThrows(IOException.class, packages::kernel).toString();
        assertTrue(message.contains(reported), message);
    }

    @Test
    void qemuHasEnoughOpenFilesForManyProcessorsAndTwoDisks() throws Exception {
        String script = "echo quit | \"$0\" -machine q35 -S -smp 128 -m 16 -nodefaults -display none -monitor stdio"
                + " -drive driver=null-co,if=virtio".repeat(2) + " && touch started";
        Guard guard = Guard.start(List.of("sh", "-c", script, Guests.qemu().program()), folder, 1 << 20, 128);
        try {
            Console console = new Console();
            FutureTask<Boolean> ended = new FutureTask<>(() -> Files.exists(folder.resolve("started")));
            guard.watch(console, ended);
            assertTrue(ended.get(2, TimeUnit.MINUTES), console::text);
        } finally {
            guard.end();
        }
    }

    @Test
    void aVmOutlastsTheSignalsThatATerminalOrSupervisorSendsToAllOfANodesProcesses() throws Exception {
        String script = "for signal in HUP INT TERM; do kill -$signal $PPID $$; done; sleep 1;"
                + " [ $(cut -d ' ' -f 4 /proc/$$/stat) = $PPID ] && touch guarded";
        Guests.require(Files.isDirectory(Path.of("/proc/self")), "this reads /proc");
        Guard guard = Guard.start(List.of("sh", "-c", script), folder, 1 << 20, 1);
        try {
            FutureTask<Boolean> ended = new FutureTask<>(() -> Files.exists(folder.resolve("guarded")));
            guard.watch(new Console(), ended);
            assertTrue(ended.get(1, TimeUnit.MINUTES));
        } finally {
            guard.end();
        }
    }

    @ParameterizedTest
    @CsvSource({"omerta.service", "omerta-provider.service"})
    void systemdSignalsOnlyTheNodeAndWaitsForTwiceItsLongestNotice(String unit) throws IOException {
        List<String> lines = Files.readAllLines(Path.of("deploy", unit));

        assertTrue(lines.contains("KillMode=mixed"));
        assertTrue(lines.contains("TimeoutStopSec=" + 2 * Hosting.STOP_NOTICE_MILLIS_MAX / 1_000));
    }

    @Test
    void qemuReadsADiskKeyFromAPipe() throws IOException {
        Guests.program("qemu-img", "qemu-utils");
        Path disk = folder.resolve("disk");
        QemuImg.INSTALLED.create(disk, QemuImg.Format.LUKS, 1 << 20, "right");
        Path pipe = folder.resolve("key");
        for (String key : List.of("right", "wrong")) {
            KeyPipe.offer(pipe, key);
            assertFalse(Files.isRegularFile(pipe));
            assertEquals(
                    key.equals("right"),
                    Guests.succeeds(
                            "qemu-io",
                            "--object",
                            "secret,id=k,file=" + pipe,
                            "--image-opts",
                            "driver=luks,key-secret=k,file.filename=" + disk,
                            "-c",
                            "length"));
            KeyPipe.remove(pipe);
            assertFalse(Files.exists(pipe));
        }
    }
}
