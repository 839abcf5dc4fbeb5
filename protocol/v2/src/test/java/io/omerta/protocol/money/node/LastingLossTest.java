package io.omerta.protocol.money.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.Anchors;
import io.omerta.protocol.money.Belief;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.wire.PeerId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A provider serves a trusted consumer for an hour, and is then offline for over 30 days. */
class LastingLossTest {
    private static final long SERVED = 2_000_000;

    private final MoneyMesh mesh = new MoneyMesh(9, 4);
    private final MoneyMesh.Node provider = mesh.nodes.get(1);
    private final PeerId consumer = mesh.peer(0);

    private void serve(boolean isPaid) {
        HonestPayments payments = new HonestPayments(mesh);
        mesh.runMinutes(5);
        HonestPayments.Payment payment = payments.lock(0, 1, SERVED, 0);
        provider.money.risk().provider().risk(payment.lock().id());
        // Without two hours online in a row, the lock never becomes firm and its risk stays.
        if (isPaid) {
            payments.close(payment);
            mesh.runMinutes(70);
            provider.isAsleep = true;
            mesh.runMinutes(60);
            provider.isAsleep = false;
            mesh.runMinutes(5);
        }
        assertTrue(provider.money.belief().riskOf(payment.lock().id()).isPresent());
    }

    private long atRiskAfterDays(long days) {
        mesh.nowMillis += 1000 * days * MoneyTerms.DAY;
        provider.money.advance(mesh.nowMillis);
        Belief belief = provider.money.belief();
        return belief.believedMicros(consumer, mesh.nowMillis / 1000)
                - belief.spareMicros(consumer, mesh.nowMillis / 1000);
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void unpaidServiceStaysAtRiskOverRestartsAndHalvesUntilTheOwnerSetsTheTrust(boolean isPaid, boolean compacts) {
        Runnable restart = compacts ? provider::restartFromCheckpoint : provider::start;
        long lost = isPaid ? 0 : SERVED;
        serve(isPaid);
        restart.run();
        assertEquals(lost, atRiskAfterDays(31));
        assertEquals(Anchors.INTRODUCED_MICROS, provider.money.weightMicros(consumer));
        restart.run();
        assertEquals(lost / 2, atRiskAfterDays(Belief.HALVING_DAYS));

        provider.money.trust(consumer, 5 * SERVED);
        assertEquals(0, atRiskAfterDays(0));
        restart.run();
        assertEquals(0, atRiskAfterDays(0));
    }
}
