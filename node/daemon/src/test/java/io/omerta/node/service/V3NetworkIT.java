package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.node.config.ConfigKey;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.maintenance.FolderReplay;
import io.omerta.node.monitoring.V3Metrics;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.recording.Replay;
import io.omerta.protocol.peer.v3.LedgerCommand;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.v3.statement.Refusal;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class V3NetworkIT {
    private static final long GRANT = V3Network.GRANT_MICROS;
    private static final long FEE = 1_000;

    @TempDir
    Path root;

    @Test
    void aRecordingReplaysFromTheLedgerThatItBeganWith() throws Exception {
        try (V3Network net = new V3Network(root)) {
            RunningNode ann = net.create("ann");
            net.stop(net.admitted("bob"));
            NodeFolder folder = net.folder("bob");
            Files.writeString(folder.config(), "recording: {enabled: true}\n", StandardOpenOption.APPEND);
            for (int run = 1; run <= 3; run++) {
                RunningNode bob = net.start("bob");
                net.ask(bob, "pay", "peer", ann.peerId().toHex(), "amount", "5");
                net.awaitBalance(ann, ann.peerId(), GRANT + run * 5_000_000L);
                net.ask(bob, "status");
                net.stop(bob);
            }
            NodeConfig config = NodeConfig.read(folder.config());

            for (String name : List.of("recording", "recording.earlier")) {
                Replay.Result result =
                        new FolderReplay(folder).run(folder.root().resolve(name), config, null);
                assertNull(result.difference());
                assertTrue(result.steps() > 3, name);
            }
            Path alone = Files.copy(folder.recording(), root.resolve("alone"));
            assertTrue(assertThrows(NodeRefusedException.class, () -> new FolderReplay(folder).run(alone, config, null))
                    .getMessage()
                    .contains("alone.ledger"));
        }
    }

    @Test
    void turnsAndTheOwnersPriorityAreOnByDefault() throws Exception {
        try (V3Network net = new V3Network(root)) {
            RunningNode ann = net.create("ann");
            NodeConfig usual = ann.config();

            assertEquals(600_000, usual.get(ConfigKey.MACHINES_TURNS));
            assertTrue(usual.get(ConfigKey.MACHINES_OWNER_FIRST));
        }
    }

    @Test
    void aNewcomerPaysAThirdMemberAsSoonAsItIsAdmitted() throws Exception {
        try (V3Network net = new V3Network(root)) {
            RunningNode ann = net.create("ann");
            assertEquals(GRANT, net.balanceMicros(ann, ann.peerId()));
            assertEquals(
                    Refusal.values().length,
                    new V3Metrics(ann)
                            .collect().stream()
                                    .filter(metric ->
                                            metric.getMetadata().getName().equals("omerta_statement_refusals"))
                                    .mapToInt(metric -> metric.getDataPoints().size())
                                    .sum());
            RunningNode lab = net.admitted("lab");
            RunningNode bob = net.admitted("bob");
            net.ask(bob, "pay", "peer", lab.peerId().toHex(), "amount", "5");
            for (RunningNode each : List.of(ann, lab, bob)) {
                net.awaitBalance(each, lab.peerId(), GRANT + 5_000_000);
                assertEquals(GRANT - 5_000_000 - FEE, net.balanceMicros(each, bob.peerId()));
                assertEquals(GRANT, net.balanceMicros(each, ann.peerId()));
                assertEquals("[]", net.ask(each, "status").path("troubles").toString());
            }
        }
    }

    @Test
    void noAnswerShowsAPaymentThatIsNotOnTheDiskYet() throws Exception {
        ExecutorService owners = Executors.newCachedThreadPool();
        try (V3Network net = new V3Network(root)) {
            RunningNode ann = net.create("ann");
            Hash session = Hash.ofWords(1, 2, 3, 4);
            List<Future<JsonNode>> answers;
            // The thread that syncs stops here, at the block.
            synchronized (ann.journalCare().journal()) {
                ann.peer().command(new SessionCommand.Record(ArchivedChainIT.routine(0)));
                ann.peer().command(new LedgerCommand.Pay(CrashScript.PAYEE, 1, session).toInput());
                TestNodes.await(() -> ann.ledger().read(own -> own.readings().isSigned(session)));
                answers = List.of(
                        owners.submit(() -> net.ask(ann, "payment", "session", session.toHex())),
                        owners.submit(() -> net.ask(ann, "wallet")));

                for (Future<JsonNode> answer : answers) {
                    assertThrows(TimeoutException.class, () -> answer.get(500, TimeUnit.MILLISECONDS));
                }
            }
            assertEquals("paid", answers.get(0).get().path("state").asText());
        } finally {
            owners.shutdownNow();
        }
    }

    @Test
    void aReplacedWitnessReturnsOnlyWhenTheStewardNamesIt() throws Exception {
        try (V3Network net = new V3Network(root)) {
            RunningNode ann = net.create("ann");
            PeerId laptop = net.admitted("laptop").peerId();
            PeerId bob = net.admitted("bob").peerId();
            PeerId lab = net.admitted("lab").peerId();
            Supplier<Set<PeerId>> witnesses = () -> Set.copyOf(ann.ledger()
                    .<List<PeerId>>read(own -> own.node().history().members().witnesses()));
            net.ask(ann, "witnesses", "peers", List.of(laptop.toHex()), "replace", true);
            assertEquals(Set.of(ann.peerId()), witnesses.get());

            PeerId kim = net.admitted("kim").peerId();
            assertEquals(Set.of(ann.peerId(), bob, lab, kim), witnesses.get());
            net.ask(ann, "witnesses", "peers", List.of(kim.toHex()), "replace", true);
            assertEquals(Set.of(ann.peerId()), witnesses.get());

            net.ask(ann, "witnesses", "peers", List.of(laptop.toHex()));
            ann.admissions().admit(List.of(CrashScript.PAYEE), false, true);
            assertEquals(Set.of(ann.peerId(), laptop, bob, lab), witnesses.get());
        }
    }
}
