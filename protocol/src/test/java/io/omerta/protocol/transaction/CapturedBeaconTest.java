package io.omerta.protocol.transaction;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.health.Beacon;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.wire.Hash;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Why version 2 draws nothing: the control of {@code MoneyTheftTest.nothingIsDrawn}. */
class CapturedBeaconTest {

    private static final int HONEST = 12;
    private static final int FREE_NAMES = 12;
    private static final long EPOCH_MILLIS = 3_600_000;

    @Test
    void oneNameThatHasMetOnlyItsOwnEndsTheBeaconOfVersionOneForGood() {
        SessionHarness harness = harness();
        StringBuilder anchors = new StringBuilder();
        for (int epoch = 0; epoch < 20; epoch++) {
            BeaconTest.make(harness);
            harness.runSeconds(10);
            anchors.append(harness.nodes
                    .get(SessionHarness.CONSUMER)
                    .beacons
                    .of(harness.nowMillis() / EPOCH_MILLIS + 1)
                    .map(next -> harness.node(next.anchor()) < HONEST ? 'h' : 'x')
                    .orElse('-'));
            harness.runSeconds(3_590);
        }
        assertTrue(anchors.toString().matches("h+x-{10,}"), "honest anchors, the attacker, then no beacon: " + anchors);
    }

    /** The honest have recorded each other and one name of the attacker; its names only each other. */
    private static SessionHarness harness() {
        TransactionSpec beacon = ShippedTransactions.BEACON.compile();
        List<TransactionSpec> transactions = List.of(ShippedTransactions.ESCROW_LOCK.compile(), beacon);
        SessionHarness harness = new SessionHarness(1, HONEST + FREE_NAMES - 2, transactions);
        long then = harness.nowMillis() - 2 * EPOCH_MILLIS;
        List<Chain> begun = harness.nodes.stream()
                .map(node -> Chain.begin(then - 1_000, node.identity.signer(), harness.hasher))
                .toList();
        for (TestNode node : harness.nodes) {
            node.chain = begun.get(node.index);
            for (int other = 0; other < begun.size(); other++) {
                if (other != node.index && (node.index < HONEST ? other <= HONEST : other >= HONEST)) {
                    node.record(begun.get(other), then);
                }
            }
        }
        Chain anchor = harness.nodes.get(SessionHarness.PROVIDER).chain;
        Beacon first = new Beacon(
                harness.nowMillis() / EPOCH_MILLIS,
                Hash.ofWords(0, 0, 0, 1),
                anchor.owner(),
                anchor.checkpoint().hash());
        for (TestNode node : harness.nodes) {
            node.become(transactions);
            node.beacons.follow(first, anchor);
        }
        return harness;
    }
}
