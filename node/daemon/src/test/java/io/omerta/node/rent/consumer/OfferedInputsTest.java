package io.omerta.node.rent.consumer;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.omerta.node.machine.ImageStore;
import io.omerta.node.rent.offer.InputNotes;
import io.omerta.node.rent.offer.InputNotes.Outcome;
import io.omerta.node.rent.offer.Note;
import io.omerta.node.swarm.CachedInputs;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OfferedInputsTest {
    private static final PeerId ANN = PeerId.ofHex("aa".repeat(32));
    private static final PeerId BOB = PeerId.ofHex("bb".repeat(32));
    private static final byte[] CONTENT = {1, 2, 3};

    @TempDir
    private Path folder;

    private OfferedInputs inputs;
    private Note question;

    @BeforeEach
    void storeJobs() throws IOException {
        for (String job : List.of("cached", "plain")) {
            Path own = Files.createDirectory(folder.resolve(job));
            Files.write(own.resolve("inputs.tar"), CONTENT);
            Files.writeString(
                    own.resolve("job.json"),
                    """
                    {"id": "%s", "count": 1, "command": "true", "each": "", "machines": 1, "tries": 1, "micros_max": 0,
                     "away": false, "since_millis": 0, "machine": {}, "plan": {%s}}"""
                            .formatted(job, job.equals("cached") ? "\"cache_inputs\": true" : ""));
        }
        inputs = new OfferedInputs(new CachedInputs(folder));
        question = Note.about("part").with("hash", ImageStore.hash(folder.resolve("cached/inputs.tar")));
    }

    @Test
    void onlyTheProviderThatIsReservingGetsTheInputs() throws IOException {
        try (OfferedInputs.Offering unused = inputs.offer("cached", ANN)) {
            assertArrayEquals(CONTENT, inputs.piece(ANN, question));
            assertNull(inputs.piece(BOB, question));
        }
        assertNull(inputs.piece(ANN, question));
    }

    @Test
    void aRentalThatDoesNotAskOffersNothing() throws IOException {
        for (String network : List.of("plain", "", "cluster", "../" + folder.getFileName() + "/cached")) {
            try (OfferedInputs.Offering offering = inputs.offer(network, ANN)) {
                assertEquals(Optional.empty(), InputNotes.asked(offering.addTo(new Note())));
                assertNull(inputs.piece(ANN, question));
                assertEquals(List.of(), said(offering, new Note()));
            }
        }
    }

    @Test
    void theOwnerIsToldWhyInputsAreSentAgain() throws IOException {
        try (OfferedInputs.Offering offering = inputs.offer("cached", ANN)) {
            assertEquals(
                    List.of("inputs: not cached by this provider, and sent to each VM: its release has no input cache"),
                    said(offering, new Note()));
            assertEquals(
                    List.of("inputs: not cached by this provider, and sent to each VM: its disk is full"),
                    said(offering, InputNotes.answer(new Note(), Outcome.REFUSED, "its disk is full")));
            assertEquals(
                    List.of("inputs: the provider's cached copy was damaged, so they were sent again"),
                    said(offering, InputNotes.answer(new Note(), Outcome.REPLACED, "")));
        }
    }

    private static List<String> said(OfferedInputs.Offering offering, Note state) throws IOException {
        List<String> said = new ArrayList<>();
        ImageWatch.Port provider = new ImageWatch.Port() {
            @Override
            public Optional<Note> state() {
                return Optional.of(state.with("state", "reserved"));
            }

            @Override
            public long nanos() {
                return 0;
            }

            @Override
            public void sleep(long nanos) {}
        };
        offering.await(new ImageWatch(provider, 1, said::add), said::add);
        return said;
    }
}
