package io.omerta.scenarios.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.run.FoundReplication;
import io.omerta.sim.kernel.Trace;
import io.omerta.sim.record.RunResult.ReplicationTrace;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.ReplicationFindings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PartFileTest {
    private static final ReplicationKey FIRST = new ReplicationKey("a", 0);
    private static final ReplicationKey SECOND = new ReplicationKey("a", 1);

    @TempDir
    private Path folder;

    private static StudyHeader header(String part, String content) {
        return new StudyHeader(
                Shard.parse(part),
                "study",
                "program " + content,
                "program",
                List.of("run", "a.yaml"),
                "a.yaml",
                "/",
                Map.of("a.yaml", "same", "net.yaml", content),
                2);
    }

    private static FoundReplication found(double value) {
        return new FoundReplication(
                new ReplicationFindings(
                        new ReplicationTrace(0, Long.MIN_VALUE, 7, "ab"),
                        new Trace.Marks(1024, new long[] {-1, 5}),
                        List.of(new Observation("m", "Delay", "ms", value)),
                        List.of(),
                        List.of()),
                List.of("decided"));
    }

    private Path part(String name) {
        return folder.resolve(name);
    }

    private void write(Path file, StudyHeader header, ReplicationKey... keys) {
        try (PartFile part = PartFile.open(file, header)) {
            assertNotNull(part);
            for (ReplicationKey key : keys) {
                part.add(key, found(key.replication() + 0.1));
            }
            part.finish();
        }
    }

    @Test
    void aLargeStoreKeepsOnlyWhatItsSweepCanUse() throws IOException {
        Path file = folder.resolve("replications.cache");
        List<String> runs = List.of("a", "b", "c", "d");
        try (ReplicationStore store = ReplicationStore.at(file, "build")) {
            runs.forEach(run -> store.offer(run, found(runs.indexOf(run))));
            store.keepFor(Stream.of("b"));
        }
        long whole = Files.size(file);

        try (ReplicationStore store = ReplicationStore.at(file, "build")) {
            assertNotNull(store.find("a", 0));
            store.keepFor(Stream.of("b", "d", "e"), whole - 1);
            assertEquals(found(3).findings().observations(), observed(store, "d"));
            store.offer("e", found(4));
        }

        assertTrue(Files.size(file) < whole);
        try (ReplicationStore store = ReplicationStore.at(file, "build")) {
            assertNull(store.find("a", 0));
            assertNull(store.find("c", 0));
            Map.of("b", 1, "d", 3, "e", 4)
                    .forEach(
                            (run, value) -> assertEquals(found(value).findings().observations(), observed(store, run)));
        }
    }

    private static List<Observation> observed(ReplicationStore store, String run) {
        return Objects.requireNonNull(store.find(run, 0)).findings().observations();
    }

    @Test
    void whatWasFoundComesBackToTheBit() {
        write(part("1-of-1.part"), header("1/1", "x"), FIRST, SECOND);
        FoundParts parts = FoundParts.read(List.of(folder));
        parts.requireAll();

        FoundReplication second = parts.find("a", 1);
        assertNotNull(second);
        assertEquals(1.1, second.findings().observations().get(0).value());
        assertEquals(Long.MIN_VALUE, second.findings().trace().seed());
        assertEquals(5, second.findings().marks().digests()[1]);
        assertEquals(List.of("decided"), second.decisions());
        assertNull(parts.find("a", 2));
    }

    @Test
    void aPartThatWasCutOffGoesOnAfterItsLastWholeRecord() throws IOException {
        Path file = part("1-of-1.part");
        write(file, header("1/1", "x"), FIRST, SECOND);
        byte[] whole = Files.readAllBytes(file);
        Files.delete(file);
        Files.write(PartFile.growing(file), Arrays.copyOf(whole, whole.length - 3));

        try (PartFile again = PartFile.open(file, header("1/1", "x"))) {
            assertNotNull(again);
            assertEquals(Set.of(FIRST), again.found());
            again.add(SECOND, found(1.1));
            again.finish();
        }
        assertNotNull(FoundParts.read(List.of(file)).find("a", 1));
        assertFalse(Files.exists(PartFile.growing(file)));
    }

    @Test
    void whatAnotherStudyLeftThereIsNotUsed() {
        Path file = part("1-of-1.part");
        write(file, header("1/1", "old"), FIRST, SECOND);
        try (PartFile again = PartFile.open(file, header("1/1", "new"))) {
            assertNotNull(again);
            assertEquals(Set.of(), again.found());
        }
    }

    @Test
    void aWholePartIsNotRunAgain() {
        write(part("1-of-1.part"), header("1/1", "x"), FIRST, SECOND);
        assertNull(PartFile.open(part("1-of-1.part"), header("1/1", "x")));
    }

    @Test
    void aPartHasAsManyReplicationsAsItsShareOfThem() {
        for (int all = 0; all < 9; all++) {
            for (int number = 1; number <= 4; number++) {
                Shard shard = new Shard(number, 4);
                assertEquals(shard.of(Collections.nCopies(all, "")).size(), shard.sizeOf(all));
            }
        }
    }

    @Test
    void twoProcessesDoNotWriteOnePart() {
        Path file = part("1-of-1.part");
        try (PartFile first = PartFile.open(file, header("1/1", "x"))) {
            assertNotNull(first);
            String message = assertThrows(PartFile.TakenException.class, () -> PartFile.open(file, header("1/1", "x")))
                    .getMessage();
            assertTrue(message.contains("another process is writing"), message);
            first.add(FIRST, found(1)); // the one that was refused has not harmed it
        }
        try (PartFile later = PartFile.open(file, header("1/1", "x"))) {
            assertNotNull(later);
            assertEquals(Set.of(FIRST), later.found());
        }
    }

    @Test
    void partsOfOtherInputsAreRefusedByName() {
        write(part("1-of-2.part"), header("1/2", "old"), FIRST);
        write(part("2-of-2.part"), header("2/2", "new"), SECOND);
        String message = assertThrows(InvalidInputException.class, () -> FoundParts.read(List.of(folder)))
                .getMessage();
        assertTrue(message.contains("2-of-2.part does not belong"), message);
        assertTrue(message.contains("a different version of net.yaml"), message);
    }

    @Test
    void whatIsMissingIsNamedWithTheCommandThatRunsIt() {
        write(part("1-of-2.part"), header("1/2", "x"), FIRST);
        String message = assertThrows(
                        InvalidInputException.class,
                        () -> FoundParts.read(List.of(folder)).requireAll())
                .getMessage();
        assertTrue(message.startsWith("1 of 2 replications are missing, those of shard 2 of 2"), message);
        assertTrue(message.endsWith("omerta run a.yaml --shard 2/2"), message);
    }

    @Test
    void anotherFileIsNotAPart() throws IOException {
        Path other = Files.writeString(part("notes.part"), "hello");
        assertTrue(assertThrows(InvalidInputException.class, () -> FoundParts.read(List.of(other)))
                .getMessage()
                .contains("is not a shard of a study"));
    }
}
