package io.omerta.node.recording;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.store.FileJournal;
import io.omerta.protocol.host.Effects;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.Machine;
import io.omerta.protocol.host.NoEffects;
import io.omerta.protocol.peer.AddressBook;
import io.omerta.protocol.transaction.ComputePort;
import io.omerta.protocol.wire.Fingerprint;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplayTest {
    private static final PeerId SOMEBODY = PeerId.of(new byte[PeerId.BYTES]);

    @TempDir
    Path folder;

    /** Adds up what it is sent, and answers to where somebody is. */
    private static final class Adder implements Machine {
        private final AddressBook addresses;
        private final long step;
        private long sum;

        Adder(AddressBook addresses, long step) {
            this.addresses = addresses;
            this.step = step;
        }

        @Override
        public void on(long nowNanos, Input input, Effects effects) {
            if (input instanceof Input.Start start) {
                start.journal().forEach(entry -> sum += entry[0]);
            } else if (input instanceof Input.MessageReceived message) {
                sum += message.payload()[0] * step;
                effects.append(new byte[] {(byte) sum});
                addresses.address(SOMEBODY).ifPresent(address -> effects.send(address, new byte[] {(byte) sum}));
            }
        }

        Fingerprint state() {
            return new Fingerprint(sum, 0);
        }
    }

    /** Where nobody is known. */
    private static final AddressBook NOBODY = new AddressBook() {
        @Override
        public OptionalInt address(PeerId peer) {
            return OptionalInt.empty();
        }

        @Override
        public Optional<PeerId> peer(int address) {
            return Optional.empty();
        }
    };

    private static final AddressBook EVERYBODY = new AddressBook() {
        @Override
        public OptionalInt address(PeerId peer) {
            return OptionalInt.of(9);
        }

        @Override
        public Optional<PeerId> peer(int address) {
            return Optional.of(SOMEBODY);
        }
    };

    private static Replay.Subject adder(RecordedPorts ports, long step) {
        Adder machine = new Adder(ports.addresses(NOBODY), step);
        return new Replay.Subject(machine, machine::state);
    }

    private Path file() {
        return folder.resolve("recording");
    }

    @BeforeEach
    void record() throws IOException {
        try (Recorder recorder = Recorder.begin(file(), 1_000_000)) {
            Adder adder = new Adder(recorder.ports().addresses(EVERYBODY), 1);
            Machine machine = recorder.recorded(adder, adder::state);
            Effects effects = new NoEffects();
            machine.on(1, new Input.Start(List.of(new byte[] {5}, new byte[] {6})), effects);
            machine.on(2, new Input.MessageReceived(3, new byte[] {7}), effects);
            machine.on(3, new Input.TimerFired(4), effects);
            machine.on(4, new Input.Command("stop", new byte[] {1}), effects);
        }
    }

    @Test
    void theSameMachineComesToTheSameWithoutItsPorts() {
        assertEquals(new Replay.Result(4, new Fingerprint(18, 0), null), Replay.run(file(), ports -> adder(ports, 1)));
    }

    @Test
    void anotherMachineIsFoundOutAtTheFirstInputThatItTakesOtherwise() {
        Replay.Result result = Replay.run(file(), ports -> adder(ports, 2));
        assertEquals(1, result.steps());
        assertEquals("input 2, message of 1 bytes from 3: its effects differ from the recording", result.difference());
    }

    @Test
    void aMachineThatAsksLessIsFoundOut() {
        Replay.Result result = Replay.run(file(), ports -> {
            Adder machine = new Adder(NOBODY, 1);
            return new Replay.Subject(machine, machine::state);
        });
        assertEquals(
                "input 2, message of 1 bytes from 3: does not ask for all that was asked for when it was recorded",
                result.difference());
    }

    @Test
    void aRecordingWhoseEndIsMissingReplaysUpToThere() throws IOException {
        byte[] whole = Files.readAllBytes(file());
        Files.write(file(), Arrays.copyOf(whole, whole.length - 1));
        assertEquals(3, Replay.run(file(), ports -> adder(ports, 1)).steps());
    }

    @Test
    void anotherJournalIsNoRecording() throws IOException {
        Path other = folder.resolve("journal");
        try (FileJournal journal = FileJournal.open(other)) {
            journal.append(new byte[] {1, 2, 3});
        }
        assertThrows(NoRecordingException.class, () -> Replay.run(other, ports -> adder(ports, 1)));
    }

    @Test
    void aRecordingGrowsNoLongerThanAllowed() throws IOException {
        Path file = folder.resolve("short");
        try (Recorder recorder = Recorder.begin(file, 500)) {
            Adder adder = new Adder(NOBODY, 1);
            Machine machine = recorder.recorded(adder, adder::state);
            for (int i = 0; i < 100; i++) {
                machine.on(i, new Input.TimerFired(i), new NoEffects());
            }
        }
        assertTrue(Files.size(file) > 300 && Files.size(file) < 600, Files.size(file) + " bytes");
    }

    /** An answer that is not recorded would be another one in a replay, and on a live node always the usual one. */
    @Test
    void everyAnswerAboutMachinesIsRecorded() {
        for (Method question : ComputePort.class.getMethods()) {
            if (!Modifier.isStatic(question.getModifiers())) {
                assertDoesNotThrow(
                        () -> HeardCompute.class.getDeclaredMethod(question.getName(), question.getParameterTypes()),
                        question.getName());
            }
        }
    }
}
