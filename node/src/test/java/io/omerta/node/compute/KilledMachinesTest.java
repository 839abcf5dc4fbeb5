package io.omerta.node.compute;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.machine.Guests;
import io.omerta.node.tunnel.Tunnels;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Kills the process that makes machines, QEMU, the guard, or several of them, at every moment around each entry of the journal, and
 * looks what is left. The build tries a few of the cases, {@code -Domerta.kills=all} each.
 */
class KilledMachinesTest {
    private static final boolean ALL = System.getProperty("omerta.kills") != null;
    private static final List<String> LIFE = List.of(
            "before MADE",
            "MADE written",
            "MADE synced",
            "folder made",
            "QEMU runs",
            "QEMU ended",
            "before GONE",
            "GONE written",
            "GONE synced");

    /** Moments of a start that finds two machines. */
    private static final int START_MOMENTS = 10;

    private static final List<String> VICTIMS =
            List.of("node", "qemu", "guard", "qemu guard", "node qemu", "node guard", "node qemu guard");

    @TempDir
    private Path folder;

    /** Processes are found by their session, so no other run on this computer may have the same. */
    private final List<String> sessions = Stream.generate(
                    () -> UUID.randomUUID().toString().replace("-", "").repeat(2))
            .limit(2)
            .toList();

    private final List<Process> nodes = new ArrayList<>();

    @BeforeAll
    static void requireMachines() throws IOException {
        Guests.qemu();
        Guests.program("qemu-img", "qemu-utils");
        Guests.image(Guests.store());
    }

    @AfterEach
    void end() {
        nodes.forEach(Process::destroyForcibly);
        processes().forEach(ProcessHandle::destroyForcibly);
    }

    static Stream<Arguments> cases() {
        if (!ALL) {
            return Stream.of(Arguments.of("node", "QEMU runs", true), Arguments.of("qemu guard", "MADE written", true));
        }
        return VICTIMS.stream().flatMap(victims -> LIFE.stream()
                .flatMap(moment -> Stream.of(true, false).map(confined -> Arguments.of(victims, moment, confined))));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void nothingIsLeftWhateverIsKilledAtAnEntry(String victims, String moment, boolean confined) throws Exception {
        Process node = start(confined, sessions);
        assertEquals(moment, advance(node, LIFE.indexOf(moment)));
        assertEquals(confined && moment.equals("QEMU runs") ? 1 : 0, keys().size());
        kill(node, victims);
        if (victims.contains("node")) {
            startAgain();
        } else {
            node.getOutputStream().close();
            assertEquals(0, node.waitFor(), "a node that lives on needs no new start");
        }
        assertNothingIsLeft();
    }

    static IntStream momentsOfAStart() {
        return ALL ? IntStream.range(0, START_MOMENTS) : IntStream.of(2);
    }

    @ParameterizedTest
    @MethodSource("momentsOfAStart")
    void nothingIsLeftIfTheNextStartIsKilledToo(int moment) throws Exception {
        orphanMachines();
        Process next = start(false, List.of());
        assertEquals(moment == START_MOMENTS - 1, advance(next, moment).equals("compacted"));
        kill(next, "node");
        startAgain();
        assertNothingIsLeft();
    }

    @Test
    void nothingIsLeftIfTheJournalIsLost() throws Exception {
        orphanMachines();
        Files.delete(folder.resolve("journal"));
        startAgain();
        assertNothingIsLeft();
    }

    private void orphanMachines() throws Exception {
        Process node = start(false, sessions);
        advance(node, LIFE.indexOf("QEMU runs"));
        kill(node, "node guard");
        assertFalse(processes().isEmpty(), "without guard and confinement, QEMU runs on");
    }

    private Process start(boolean confined, List<String> machines) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                SteppedRoom.class.getName(),
                folder.toString(),
                "" + confined));
        command.addAll(machines);
        Process node = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        nodes.add(node);
        return node;
    }

    /** Lets so many moments pass; gives the one at which it stands then. */
    private static String advance(Process node, int moments) throws IOException {
        node.getOutputStream().write("\n".repeat(moments).getBytes(StandardCharsets.US_ASCII));
        node.getOutputStream().flush();
        return node.inputReader().lines().skip(moments).findFirst().orElseThrow();
    }

    private void kill(Process node, String victims) throws InterruptedException {
        List<ProcessHandle> killed = new ArrayList<>();
        if (victims.contains("guard")) {
            assertTrue(killed.addAll(processes().stream()
                    .filter(process -> process.parent().equals(Optional.of(node.toHandle())))
                    .toList()));
        }
        if (victims.contains("qemu")) {
            assertTrue(killed.addAll(processes().stream()
                    .filter(process -> process.info().command().orElse("").contains("qemu-system"))
                    .toList()));
        }
        killed.forEach(ProcessHandle::destroyForcibly);
        if (victims.contains("node")) {
            node.destroyForcibly().waitFor();
        }
    }

    private void startAgain() throws IOException {
        try (Tunnels tunnels = new Tunnels((to, message) -> {});
                MachineRoom room =
                        new MachineRoom(SteppedRoom.machines(true, tunnels, session -> false), folder, line -> {})) {
            assertEquals(List.of(), room.present());
        }
    }

    private Stream<String> names() {
        return sessions.stream().map(session -> "omerta-" + session.substring(0, 16));
    }

    private List<ProcessHandle> processes() {
        return ProcessHandle.allProcesses()
                .filter(process -> names().anyMatch(process.info().commandLine().orElse("")::contains))
                .toList();
    }

    private List<Path> keys() {
        return names().map(name -> Path.of("/dev/shm", name + ".key"))
                .filter(Files::exists)
                .toList();
    }

    private void assertNothingIsLeft() throws IOException {
        assertEquals(List.of(), processes());
        assertEquals(List.of(), keys());
        try (Stream<Path> content = Files.list(folder)) {
            assertEquals(List.of(folder.resolve("journal")), content.toList(), "folders, and the sockets in them");
        }
    }
}
