package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeout;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.node.peer.LiveLedger;
import io.omerta.protocol.peer.v3.LedgerCommand;
import io.omerta.protocol.peer.v3.V3Observer;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An error of {@code pay} means that nothing was paid, whatever else happens meanwhile. */
@Timeout(120)
class PayOutcomeIT {
    @TempDir
    Path root;

    private V3Network net;
    private RunningNode ann;
    private RunningNode bob;

    @BeforeEach
    void found() throws Exception {
        net = new V3Network(root);
        ann = net.create("ann");
        bob = net.admitted("bob");
    }

    @AfterEach
    void stop() {
        net.close();
    }

    private JsonNode pay() {
        return net.ask(bob, "pay", "peer", ann.peerId().toHex(), "amount", "5", "id", "invoice");
    }

    @Test
    void onlyTheLedgersAnswerToAnOrderRefusesIt() {
        LiveLedger ledger = bob.ledger();
        ledger.listen(new V3Observer() {
            @Override
            public void taken(Statement statement) {
                bob.peer().book().ofLedger().membersChanged();
            }
        });

        assertEquals("paid", pay().path("state").asText());
        assertThrows(LiveLedger.Refused.class, () -> ledger.pay(ann.peerId(), V3Network.GRANT_MICROS));
    }

    @Test
    void theAnswerSaysIfNoMemberCanHaveHeardOfThePayment() throws Exception {
        assertEquals(1, pay().path("peers_connected").asInt());
        net.stop(ann);
        TestNodes.await(() -> bob.connected().isEmpty());

        assertEquals(0, pay().path("peers_connected").asInt(-1));
    }

    /** For each payment from now on, whether it was ordered without a wait for its payee. */
    private List<Boolean> awayInEachOrder() {
        List<Boolean> away = new CopyOnWriteArrayList<>();
        bob.ledger().listen(new V3Observer() {
            @Override
            public void obeying(LedgerCommand command) {
                if (command instanceof LedgerCommand.Pay pay) {
                    away.add(pay.isPayeeAway());
                }
            }
        });
        return away;
    }

    @Test
    void aPaymentDoesNotWaitForAMemberThatHasLeftUntilItIsBack() throws Exception {
        List<Boolean> away = awayInEachOrder();
        String payee = ann.peerId().toHex();
        net.stop(ann);
        TestNodes.await(() -> bob.neighbours().isAway(ann.peerId()));
        assertEquals(
                "paid",
                net.ask(bob, "pay", "peer", payee, "amount", "1").path("state").asText());

        ann = net.start("ann");
        TestNodes.await(() -> bob.isConnected(ann.peerId()));
        assertEquals(
                "paid",
                net.ask(bob, "pay", "peer", payee, "amount", "1").path("state").asText());

        assertEquals(List.of(true, false), away);
        net.awaitBalance(ann, ann.peerId(), V3Network.GRANT_MICROS + 2_000_000);
    }

    @Test
    void ordersOvertakeAPaymentThatWaitsAndEachGetsItsOwnOutcome() throws Exception {
        LiveLedger ledger = bob.ledger();
        PeerId silent = PeerId.of(new byte[PeerId.BYTES]);
        List<FutureTask<Hash>> waiting = Stream.generate(() -> new FutureTask<>(() -> ledger.pay(silent, 1)))
                .limit(20)
                .toList();
        waiting.forEach(payment -> new Thread(payment).start());
        TestNodes.await(() -> ledger.read(own -> own.node().links().isReconcilingWith(silent)));

        assertThrows(LiveLedger.Refused.class, () -> ledger.pay(ann.peerId(), V3Network.GRANT_MICROS));
        Set<Hash> payments = new HashSet<>(Set.of(ledger.pay(ann.peerId(), 1)));

        // One after the other, they would take a minute.
        assertTimeout(Duration.ofSeconds(45), () -> {
            for (FutureTask<Hash> payment : waiting) {
                payments.add(payment.get());
            }
        });
        assertEquals(21, payments.size());
    }

    @Test
    void aNodeThatStopsAfterItHasSignedReportsNoErrorAndPaysOnce() throws Exception {
        RunningNode payer = bob;
        Thread stopping = new Thread(() -> net.stop(payer));
        payer.ledger().listen(new V3Observer() {
            @Override
            public void paid(PeerId payee, long micros, Hash payment) {
                stopping.start();
            }
        });

        String state = pay().path("state").asText();
        stopping.join();
        bob = net.start("bob");

        assertTrue(List.of("paid", "signing").contains(state), state);
        assertTrue(pay().path("paid_before").asBoolean());
        net.awaitBalance(ann, ann.peerId(), V3Network.GRANT_MICROS + 5_000_000);
    }
}
