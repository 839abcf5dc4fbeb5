package io.omerta.sim.network.session.ledger;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.crypto.SimulatedIdentities;
import io.omerta.protocol.money.LedgerSetup;
import io.omerta.protocol.money.MoneyObserver;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.PeerLedger;
import io.omerta.protocol.money.node.MoneyNode;
import io.omerta.protocol.money.node.MoneySetup;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.PeerId;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AuditedNodesTest {
    /** A network in which one node has joined. */
    private record OneLedger(int count, int place, PeerId id, MoneySetup setup, MoneyNode money)
            implements AuditedNodes {
        @Override
        public String name(int node) {
            return "node_" + node;
        }

        @Override
        public PeerId peer(int node) {
            return id;
        }

        @Override
        public int node(PeerId peer) {
            return place;
        }

        @Override
        public boolean isHonest(int node) {
            return true;
        }

        @Override
        public LedgerSetup setup(int node) {
            return setup;
        }

        @Override
        public Optional<PeerLedger> money(int node) {
            return node == place ? Optional.of(money) : Optional.empty();
        }

        @Override
        public long clockSeconds(long timeNanos) {
            return 0;
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "32, 31", "1000, 992"})
    void anAuditEndsTheRunAtAnOverflowedBalance(int count, int place) {
        SimulatedIdentities identities = new SimulatedIdentities(1);
        NodeIdentity identity = new NodeIdentity(
                identities.signer(0), new Sha256Hasher(), identities.verifier(), ByteString.of(new byte[1]));
        MoneySetup setup = new MoneySetup(MoneyTerms.of(Map.of(identity.peerId(), 5L)), new TreeMap<>(), 3, 1);
        AuditedNodes nodes = new OneLedger(
                count, place, identity.peerId(), setup, new MoneyNode(identity, setup, MoneyObserver.none()));
        nodes.requireInvariants();
        MoneyNode.of(nodes.ledger(place)).orElseThrow().books().correct(identity.peerId(), Long.MAX_VALUE);
        String message = assertThrows(IllegalStateException.class, nodes::requireInvariants)
                .getMessage();
        assertTrue(message.startsWith("node_" + place + ": ledger invariant money_adds_up is broken"), message);
    }
}
