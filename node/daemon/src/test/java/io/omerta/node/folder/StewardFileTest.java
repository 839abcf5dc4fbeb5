package io.omerta.node.folder;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.ops.NodeRefusedException;
import io.omerta.protocol.members.Appointment;
import io.omerta.protocol.members.Choice;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StewardFileTest {
    private static final PeerId STEWARD = PeerId.ofHex("ab".repeat(PeerId.BYTES));

    @TempDir
    private Path folder;

    private Optional<Choice> read(String content) throws IOException {
        Files.writeString(folder.resolve("steward"), content);
        return new StewardFile(new NodeFolder(folder)).read();
    }

    @Test
    void aFileThatAnEditorHasSavedIsTheSame() throws IOException {
        assertEquals(
                Optional.of(Choice.of(new Appointment(STEWARD, "0123456789abcdef"))),
                read("\uFEFF" + STEWARD.toHex() + "\t0123456789abcdef \r\n\r\n"));
    }

    @Test
    void aTruncatedFileIsRefusedWithTheNextStep() {
        String whole = STEWARD.toHex() + " 0123456789abcdef";
        for (int length = 0; length < whole.length(); length++) {
            String part = whole.substring(0, length);
            assertTrue(assertThrows(NodeRefusedException.class, () -> read(part))
                    .getMessage()
                    .contains("copy this file"));
        }
    }

    @Test
    void theOwnersChoiceOfALaterTermIsReadAsItWasWritten() {
        Appointment first = new Appointment(STEWARD, "0123456789abcdef");
        StewardFile file = new StewardFile(new NodeFolder(folder));
        for (Choice choice : List.of(
                new Choice(first, Hash.ofWords(1, 2, 3, 4), 5), Choice.of(first).at(6), Choice.of(first))) {
            file.write(choice);
            assertEquals(Optional.of(choice), file.read());
        }
    }
}
