package io.omerta.node.folder;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.file.DurableFile;
import io.omerta.node.identity.ShortPeerId;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PeerNamesTest {
    @TempDir
    private Path folder;

    /** Read anew each time, as after a restart. */
    private PeerNames names() {
        return new NodeFolder(folder).names();
    }

    private static PeerId peer(int number) {
        return PeerId.of(ByteBuffer.allocate(PeerId.BYTES).putInt(number).array());
    }

    private static String id(int number) {
        return ShortPeerId.of(peer(number)).hex();
    }

    @Test
    void aCommandThatIsToBeCopiedGetsNoName() {
        names().adopt(peer(1), "lab");
        String advice = "; run \"omerta node admit " + id(1) + "\" for ";

        assertEquals(id(1) + " lab" + advice + id(1) + " lab", names().annotate(id(1) + advice + id(1)));
    }

    @Test
    void aSecondClaimMakesANameAmbiguousInAnyLetterCaseButRevokesNoGrant() {
        assertTrue(names().adopt(peer(1), "lab"));
        assertFalse(names().adopt(peer(2), "Lab"));
        for (String name : List.of("lab", "Lab")) {
            String why = assertThrows(NodeRefusedException.class, () -> names().idOf(name))
                    .getMessage();
            assertTrue(why.contains(id(1) + " (had it first), " + id(2)), why);
        }
        assertEquals(Optional.of(id(1)), names().holderOf("lab"));
    }

    @Test
    void theOwnersDecisionOutlastsRepeatedClaimsAndCanBeCorrected() {
        names().adopt(peer(1), "lab");
        names().adopt(peer(2), "lab");
        for (int chosen : List.of(2, 1)) {
            names().put(id(chosen), "lab");
            names().adopt(peer(3 - chosen), "lab");
            assertEquals(Optional.of(id(chosen)), names().idOf("lab"));
            assertEquals(List.of(), names().warnings());
        }
        assertThrows(NodeRefusedException.class, () -> names().put(id(3), "lab"));
        names().adopt(peer(3), "lab");
        assertEquals(1, names().warnings().size());
        names().put(id(3), "attic");
        assertEquals(Optional.of(id(1)), names().idOf("lab"));
    }

    @Test
    void aPeerChangesTheNameThatItHasSuggestedButNotTheOwners() {
        names().adopt(peer(1), "lab");
        names().put(id(2), "attic");
        assertTrue(names().adopt(peer(1), "cellar"));
        assertFalse(names().adopt(peer(2), "roof"));
        assertEquals(List.of("cellar", "attic"), List.of(names().of(peer(1)), names().of(peer(2))));
    }

    @Test
    void anExpulsionEndsAClaimAndARevocationThoseOfAllUnlisted() {
        List.of(1, 2, 3).forEach(each -> names().adopt(peer(each), "lab"));
        names().settle(Set.of(id(1)), Set.of(id(2)), false);
        assertEquals(Set.of(id(3)), names().claims().keySet());
        names().settle(Set.of(id(1)), Set.of(id(2)), true);
        assertEquals(List.of(), names().warnings());
    }

    @Test
    void anExpelledHolderLosesItsNameOnlyToAListedClaimant() {
        List.of(1, 2).forEach(each -> names().adopt(peer(each), "lab"));
        names().settle(Set.of(), Set.of(id(1)), false);
        assertFalse(names().adopt(peer(2), "lab"));
        names().settle(Set.of(id(2)), Set.of(id(1)), false);
        assertTrue(names().adopt(peer(2), "lab"));
        assertMeansTheSecondOnlyIfTheOwnerSaysSo();
    }

    @Test
    void aNameThatItsHolderHasLeftTakesNoPaymentToTheNextHolder() {
        names().adopt(peer(1), "lab");
        names().adopt(peer(1), "cellar");
        assertEquals(Optional.empty(), names().idOf("lab"));
        assertTrue(names().adopt(peer(1), "lab"));
        assertEquals(Optional.of(id(1)), names().idOf("lab"));

        names().adopt(peer(1), "cellar");
        assertTrue(names().adopt(peer(2), "lab"));
        assertMeansTheSecondOnlyIfTheOwnerSaysSo();
    }

    private void assertMeansTheSecondOnlyIfTheOwnerSaysSo() {
        assertEquals(List.of(), names().warnings());
        assertEquals(
                "the name \"lab\" has passed from %s to %s. If you mean its new holder, run \"omerta node name %2$s=lab\""
                        .formatted(id(1), id(2)),
                assertThrows(NodeRefusedException.class, () -> names().idOf("lab"))
                        .getMessage());
        names().put(id(2), "lab");
        assertEquals(Optional.of(id(2)), names().idOf("lab"));
    }

    @Test
    void aLongRowOfNewNamesIsBounded() throws IOException {
        Files.write(
                folder.resolve("names"),
                IntStream.range(1, 4_096)
                        .mapToObj(i -> "former " + id(1) + " lab" + i)
                        .toList());
        assertTrue(names().adopt(peer(1), "attic"));
        assertFalse(names().adopt(peer(1), "cellar"));
    }

    @Test
    void aFloodOfClaimsIsBoundedAndHidesNoOther() throws IOException {
        for (int sybil = 10; sybil < 60; sybil++) {
            names().adopt(peer(sybil), "attic");
        }
        names().adopt(peer(1), "lab");
        names().adopt(peer(2), "lab");
        assertEquals(2, names().warnings().size());
        assertEquals(6, Files.readAllLines(folder.resolve("names")).size());
    }

    @Test
    void aFailedWriteLosesNoName() throws IOException {
        Files.writeString(folder.resolve("names"), "\uFEFF" + id(1) + "\tlab\r\n");
        Files.createDirectories(folder.resolve("names" + DurableFile.DRAFT).resolve("obstacle"));
        PeerNames running = names();
        assertThrows(NodeRefusedException.class, () -> running.put(id(1), "attic"));
        assertEquals("lab", running.of(peer(1)));
        assertEquals("lab", names().of(peer(1)));
    }
}
