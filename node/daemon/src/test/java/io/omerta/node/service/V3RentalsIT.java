package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.host.SetClock;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.consumer.RentingSteps;
import io.omerta.node.rent.payment.MeteredPayment;
import io.omerta.node.rent.payment.Payment;
import io.omerta.node.wallet.Amount;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.rental.Metering;
import io.omerta.protocol.session.SessionId;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Paid sessions between live nodes of protocol v3, with a provider that boots no guest. Ann is the only witness. */
@Timeout(180)
class V3RentalsIT {
    private static final long GRANT = V3Network.GRANT_MICROS;
    private static final long FEE = 1_000;

    @TempDir
    Path root;

    private V3Network net;
    private RunningNode ann;
    private RunningNode lab;
    private RunningNode bob;

    @BeforeEach
    void found() throws Exception {
        net = new V3Network(root);
        ann = net.create("ann");
        Files.writeString(
                net.invited("lab").config(), "\nmachines: {kind: process, price: 3.6}\n", StandardOpenOption.APPEND);
        lab = net.start("lab");
        TestNodes.await(() -> ann.isConnected(lab.peerId()));
        net.ask(ann, "admit", "peer", lab.peerId().toHex());
        bob = net.admitted("bob");
        net.awaitBalance(lab, bob.peerId(), GRANT);
        TestNodes.await(() -> bob.isConnected(lab.peerId()));
    }

    @AfterEach
    void stop() {
        net.close();
    }

    /** Locks over half of a grant, so that two such locks cannot be open together. */
    private Hash begin(Payment payment) {
        ByteString salt = RentingSteps.salt();
        Hash session = SessionId.of(bob.peerId(), salt, new Sha256Hasher());
        payment.begin(new Payment.Purchase(session, salt, lab.peerId(), 200_000_000, 100_000_000, false));
        return session;
    }

    @Test
    void rentalsInARowEachBeginAtOnceWithTheRemainderOfTheLast() throws Exception {
        net.stop(ann);
        Payment payment = new MeteredPayment(bob.peer(), bob::isConnected);
        long leftMicros = GRANT;

        for (int i = 0; i < 3; i++) {
            Hash session = begin(payment);
            TestNodes.await(() -> payment.standing(session).stage().compareTo(Payment.Stage.RUNNING) >= 0);
            assertEquals(new Payment.Standing(Payment.Stage.RUNNING, "", 0), payment.standing(session));
            Metering metering = payment.metering(session).orElseThrow();
            assertFalse(metering.beginsSoon() || metering.beginsLater());
            payment.end(session);
            TestNodes.await(() -> payment.standing(session).stage() == Payment.Stage.OVER);

            leftMicros -= payment.standing(session).paidMicros() + FEE;
            assertEquals(leftMicros, net.balanceMicros(bob, bob.peerId()));
        }
    }

    private static void compact(RunningNode node) {
        assertTrue(node.journalCare().compact(node.peer()));
    }

    @Test
    void anOpenRentalAndItsBillSurviveCompactionsAndRestarts() throws Exception {
        Payment before = new MeteredPayment(bob.peer(), bob::isConnected);
        Hash session = begin(before);
        TestNodes.await(() ->
                before.metering(session).filter(used -> used.signedMicros() > 0).isPresent());
        compact(bob);
        compact(lab);
        Thread.sleep(1_000); // a rental that ends in its first second is free
        net.stop(bob);
        bob = net.start("bob");
        Payment payment = new MeteredPayment(bob.peer(), bob::isConnected);
        assertEquals(Payment.Stage.RUNNING, payment.standing(session).stage());

        TestNodes.await(() -> bob.isConnected(lab.peerId()));
        payment.end(session);
        TestNodes.await(() -> payment.standing(session).stage() == Payment.Stage.OVER);
        long paid = payment.standing(session).paidMicros();
        assertTrue(paid > 0);
        net.awaitBalance(lab, lab.peerId(), GRANT + paid);
        for (RunningNode node : List.of(bob, lab)) {
            compact(node);
            net.stop(node);
        }

        assertEquals(
                Amount.text(paid),
                net.ask(net.start("bob"), "wallet").path("spent_credits").asText());
        assertEquals(
                Amount.text(paid),
                net.ask(net.start("lab"), "wallet").path("earned_credits").asText());
    }

    @Test
    void aConsumerWithAWrongClockLocksNothing() throws Exception {
        net.stop(bob);
        bob = net.start("bob", new SetClock().move(Duration.ofHours(3)));
        Payment payment = new MeteredPayment(bob.peer(), bob::isConnected);
        TestNodes.await(() -> payment.conflict(lab.peerId()).isPresent());

        String why = assertThrows(RentException.class, () -> begin(payment)).getMessage();

        assertTrue(why.contains("Set the computer's time"), why);
        assertEquals(GRANT, net.balanceMicros(bob, bob.peerId()));
    }

    /** The node releases its VMs first, so the session has ended, and only its closing is missing. */
    @Test
    void anExpulsionWaitsForTheClosingOfASlowProvider() throws Exception {
        Payment payment = new MeteredPayment(ann.peer(), ann::isConnected);
        ByteString salt = RentingSteps.salt();
        Hash session = SessionId.of(ann.peerId(), salt, new Sha256Hasher());
        long before = net.balanceMicros(ann, ann.peerId());
        payment.begin(new Payment.Purchase(session, salt, lab.peerId(), 60_000_000, 6_000_000, false));
        TestNodes.await(() -> payment.standing(session).stage() == Payment.Stage.RUNNING);
        CompletableFuture<Boolean> goesOn = new CompletableFuture<>();
        var busy = lab.peer().look(peer -> goesOn.join());
        payment.end(session);
        TestNodes.await(() -> payment.standing(session).stage() == Payment.Stage.SETTLING);

        CompletableFuture<?> expelled = CompletableFuture.runAsync(
                () -> net.ask(ann, "expel", "peers", List.of(lab.peerId().toHex())));
        // The provider is busy for two seconds, or until the steward has given up on it.
        var unused = expelled.whenComplete((done, failed) -> goesOn.complete(true));
        goesOn.completeOnTimeout(true, 2, TimeUnit.SECONDS);
        expelled.join();
        busy.join();

        assertEquals(Payment.Stage.OVER, payment.standing(session).stage());
        assertEquals(before - payment.standing(session).paidMicros() - FEE, net.balanceMicros(ann, ann.peerId()));
        assertEquals("0", net.ask(ann, "wallet").path("locked_credits").asText());
        TestNodes.await(() -> !ann.isConnected(lab.peerId()));
    }
}
