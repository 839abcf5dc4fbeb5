package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.mesh.RawMember;
import io.omerta.node.rent.socket.DeskClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node in a process of its own, with a third of the usual heap, and a member who has as many names as it likes. */
@Timeout(300)
class HostileNeighboursTest {
    @TempDir
    Path temporary;

    private final List<RawMember> names = new ArrayList<>();
    private NodeFolder folder;
    private Process process;

    private void start(RunningNode... inviters) throws Exception {
        folder = TestNodes.made(temporary.resolve("node"));
        folder.introduce(List.of(inviters).stream().map(TestNodes::address).toList());
        process = NodeProcess.start(folder, temporary.resolve("log"), "-Xmx128m", "-XX:+ExitOnOutOfMemoryError");
        while (peersConnected() < inviters.length) {
            assertTrue(process.isAlive(), Files.readString(temporary.resolve("log")));
            Thread.sleep(20);
        }
    }

    /** -1 until the node listens, which is a moment after its socket exists. */
    private int peersConnected() {
        try {
            return status().path("peers_connected").asInt();
        } catch (IOException notYet) {
            return -1;
        }
    }

    private JsonNode status() throws IOException {
        return DeskClient.ask(
                folder.machineSocket(), JsonNodeFactory.instance.objectNode().put("command", "status"));
    }

    private RawMember anotherName() throws IOException {
        RawMember name = new RawMember(
                1 + names.size(), folder.network(), status().path("port").asInt());
        names.add(name);
        return name;
    }

    @AfterEach
    void stop() throws InterruptedException {
        names.forEach(RawMember::close);
        process.destroyForcibly().waitFor();
    }

    @Test
    void messagesThatAreOnlyBegunDoNotFillTheHeap() throws Exception {
        start();
        RawMember member = anotherName();

        for (int i = 0; i < 2_000; i++) {
            member.beginLongMessages();
            if (i % 50 == 0) {
                member.awaitPong();
            }
        }

        assertEquals(1, status().path("peers_connected").asInt());
    }

    @Test
    void unfinishedMessagesOfManyNamesDoNotFillTheHeap() throws Exception {
        start();

        for (int i = 0; i < 45; i++) {
            RawMember member = anotherName();
            for (int messages = 0; messages < 3; messages++) {
                member.leaveAMessageUnfinished();
            }
        }

        assertTrue(status().path("peers_connected").asInt() > 0);
    }

    private void claimATwinUnderThreeNames() throws IOException {
        for (int i = 0; i < 3; i++) {
            anotherName();
        }
        for (RawMember name : names) {
            name.claimATwin();
            name.awaitPong();
        }
    }

    @Test
    void freeNamesCannotEndANodeWhoseInviterKnowsOfNoTwin() throws Exception {
        try (RunningNode inviter = TestNodes.start(TestNodes.made(temporary.resolve("inviter")))) {
            start(inviter);

            claimATwinUnderThreeNames();

            assertFalse(process.waitFor(3, TimeUnit.SECONDS), Files.readString(temporary.resolve("log")));
        }
    }

    @Test
    void aNodeThatHearsNobodyWhomItBelievesEndsOnTheWordOfMostNeighbours() throws Exception {
        start();
        RawMember only = anotherName();

        do { // as a neighbour does: a node that has run for a while first gives its twin time to end
            only.claimATwin();
        } while (!process.waitFor(1, TimeUnit.SECONDS));

        assertEquals(1, process.exitValue());
        assertTrue(Files.readString(temporary.resolve("log")).contains("This one began later and ends"));
    }
}
