package io.omerta.protocol.transaction;

import static io.omerta.protocol.transaction.SessionHarness.PROVIDER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.envelope.ReplayWindow;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.session.SessionLimits;
import io.omerta.protocol.session.SessionRefusal;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import org.junit.jupiter.api.Test;

/** Free names send messages that move nothing, to the sessions of others and to sessions that there are not. */
class IdleMessagesTest {
    private static final TransactionSpec ESCROW = ShippedTransactions.ESCROW_LOCK.compile();

    private final SessionHarness harness = SessionHarness.of(1, ESCROW);
    private final TestNode provider = harness.nodes.get(PROVIDER);
    private final TestNode witness = harness.nodes.get(SessionHarness.FIRST_CANDIDATE);

    private void bound(long bytes) {
        for (TestNode node : harness.nodes) {
            node.limits = SessionLimits.DEFAULT.withIdleBytes(bytes);
            node.restart();
        }
    }

    private EscrowSession lockAmidAThousandNames() {
        Hash id = harness.lock(300);
        harness.runUntil(10, () -> provider.host.configuration(EscrowSession.key(id, "Provider")) != null);
        Forge forge = new Forge(harness, ESCROW, id);
        Value one = new Value.Int(1);
        for (int i = 0; i < ReplayWindow.ENTRIES_MAX + 10; i++) {
            NodeIdentity stranger = harness.stranger(i);
            Struct intent = forge.make(
                    stranger,
                    "LOCK_INTENT",
                    "session_salt",
                    ByteString.of(new byte[32]),
                    "consumer",
                    stranger.peerId(),
                    "provider",
                    provider.identity.peerId(),
                    "amount",
                    one,
                    "hourly_rate",
                    one,
                    "consumer_commitment",
                    id,
                    "provider_checkpoint",
                    id,
                    "consumer_chain_head",
                    id);
            forge.send(stranger, PROVIDER, "Provider", intent);
        }
        harness.runSeconds(10);
        return new EscrowSession(harness, id);
    }

    @Test
    void aThousandNamesDoNotMakeASessionDeaf() {
        bound(4 << 20);

        EscrowSession session = lockAmidAThousandNames();

        session.assertLocked();
        assertTrue(provider.refusals.contains(SessionRefusal.TOO_MANY_IDLE));
        provider.restart();
        session.assertLocked();
    }

    /** The control. */
    @Test
    void withoutTheBoundTheyDo() {
        assertNotEquals("SERVICE_PHASE", lockAmidAThousandNames().provider());
        assertTrue(provider.refusals.contains(SessionRefusal.NOT_ADMITTED));
    }

    private Hash early(int session, int name) {
        Hash id = new Forge(harness, ESCROW, Hash.of(new byte[Hash.BYTES])).hash(new Value.Int(session));
        Forge forge = new Forge(harness, ESCROW, id);
        NodeIdentity stranger = harness.stranger(name);
        Struct opinion = forge.make(
                stranger,
                "WITNESS_PRELIMINARY",
                "witness",
                stranger.peerId(),
                "verdict",
                new Value.EnumMember("ACCEPT"),
                "observed_balance",
                new Value.Int(1),
                "reserved_elsewhere",
                new Value.Int(0));
        forge.send(stranger, witness.index, "Witness", opinion);
        return id;
    }

    @Test
    void messagesThatWaitAreBoundedAlsoAfterARestartAndEachSessionHasRoomForSome() {
        bound(50_000);
        for (int name = 0; name < 200; name++) {
            early(0, name);
        }
        int entries = witness.entries();
        assertTrue(entries > 40 && entries < 100, entries + " entries");

        witness.restart();
        early(0, 200);
        assertEquals(entries, witness.entries());

        assertNotNull(witness.host.configuration(EscrowSession.key(early(1, 201), "Witness")));
    }

    @Test
    void whatASessionHasTakenIsFreeAgainWhenItIsGone() {
        bound(300_000);
        for (int name = 0; name < 1_000; name++) {
            early(name, name);
        }
        int entries = witness.entries();

        for (int name = 0; name < 50; name++) {
            early(-1, name);
        }

        assertEquals(entries + 50, witness.entries());
    }
}
