package io.omerta.protocol.money.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** After a split beyond the grace period, owners are told what no rule can repair. */
class LongSplitTest {
    private static final long CR = 1_000_000;

    private MoneyMesh mesh;
    private HonestPayments payments;

    private void found(int founders) {
        mesh = MoneyMesh.ofLiveNodes(6, 4, founders, 1).listed();
        payments = new HonestPayments(mesh);
        mesh.runMinutes(5);
    }

    private void putOnSide(int side) {
        mesh.nodes.subList(2, 4).forEach(node -> node.side = side);
    }

    @Test
    void blockedMembersAreNamedUntilTheOwnersTrustThem() {
        found(2);
        payments.pay(0, 2, 4 * CR, 1);
        mesh.runMinutes(130);
        putOnSide(1);
        for (int hours : new int[] {1, 60, 1}) {
            payments.pay(2, 3, CR / 2, 1);
            mesh.runMinutes(60 * hours);
        }
        putOnSide(0);
        mesh.runMinutes(12 * 60);

        for (MoneyMesh.Node node : mesh.nodes.subList(0, 2)) {
            assertEquals(List.of(mesh.peer(2)), LedgerDoubts.of(node.money).blocked());
            node.money.trust(mesh.peer(2), 20 * CR);
            node.money.trust(mesh.peer(3), 20 * CR);
        }
        mesh.runMinutes(30 * 60);

        assertEquals(List.of(), payments.errors());
        mesh.nodes.forEach(node -> assertEquals(
                new LedgerDoubts(0, List.of(), 0, 0, List.of(), Optional.empty()), LedgerDoubts.of(node.money)));
    }

    @Test
    void aProviderIsToldOfIncomeThatReachedTheOthersTooLate() {
        found(2);
        MoneyMesh.Node provider = closeAfterTheSplit();
        for (int hours : new int[] {1, 60}) {
            payments.pay(0, 1, CR, 1);
            mesh.runMinutes(60 * hours);
        }
        putOnSide(0);
        mesh.runMinutes(30 * 60);

        assertEquals(4 * CR, LedgerDoubts.of(provider.money).deductedMicros());
        provider.start();
        assertEquals(4 * CR, LedgerDoubts.of(provider.money).deductedMicros());
        provider.restartFromCheckpoint();
        assertEquals(4 * CR, LedgerDoubts.of(provider.money).deductedMicros());
    }

    @Test
    void everyNodeShowsAClaimThatCountsForBothSides() {
        found(4);
        closeAfterTheSplit();
        for (int i = 0; i < 3; i++) {
            mesh.runMinutes(70);
            payments.pay(0, 1, 1_000, 1);
            payments.pay(2, 3, 1_000, 1);
        }
        mesh.runMinutes(60 * 60);
        mesh.nodes.forEach(node -> node.isAsleep = true);
        mesh.runMinutes(30 * 60);
        mesh.nodes.forEach(node -> node.isAsleep = false);
        putOnSide(0);
        mesh.runMinutes(24 * 60);

        for (MoneyMesh.Node node : mesh.nodes) {
            assertEquals(4 * CR, LedgerDoubts.of(node.money).excessMicros(), CR / 10.0);
        }
    }

    /** Everybody has the lock, and only the provider's side its closing of 4 cr. */
    private MoneyMesh.Node closeAfterTheSplit() {
        HonestPayments.Payment rental = payments.lock(0, 2, 4 * CR, 1);
        putOnSide(1);
        MoneyMesh.Node provider = mesh.nodes.get(2);
        provider.hear(provider.writer()
                .closing(
                        rental.lock().id(),
                        4 * CR,
                        mesh.nodes.get(0).writer().receipt(rental.lock().id(), 4 * CR)));
        return provider;
    }
}
