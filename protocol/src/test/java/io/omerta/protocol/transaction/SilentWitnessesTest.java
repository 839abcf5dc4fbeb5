package io.omerta.protocol.transaction;

import static io.omerta.protocol.transaction.MoneyForge.struct;
import static io.omerta.protocol.transaction.MoneyHarness.CONSUMER;
import static io.omerta.protocol.transaction.MoneyHarness.CREDIT;
import static io.omerta.protocol.transaction.MoneyHarness.HOUR;
import static io.omerta.protocol.transaction.MoneyScripts.MINUTE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.node.MoneyNode;
import io.omerta.protocol.money.node.UnsignedLock;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Witnesses who hold their signatures back can delay an owner for a day, and do nothing else to it. */
class SilentWitnessesTest {
    private final MoneyHarness harness = MoneyHarness.ofAcquaintances(1);
    private final MoneyForge forge = new MoneyForge(harness);

    @BeforeEach
    void appointWitnessesWhoFallSilent() {
        harness.runSeconds(5 * MINUTE);
        MoneyScripts.counted(harness);
        MoneyScripts.lose(harness, "LOCK_SIGNED");
    }

    private Value of(Hash session, String variable) {
        return harness.variable(CONSUMER, "00", session, "Consumer", variable);
    }

    /** Shows the provider a lock under the signatures of others. */
    private void show(Hash session, List<Integer> signers) {
        Value lock = of(session, "lock_hash");
        List<Struct> signatures = signers.stream()
                .map(signer -> struct(
                        "WitnessSignature",
                        "witness signature",
                        harness.peer(signer),
                        forge.sign(harness.peers.get(signer).identity, "witnessed lock", lock)))
                .toList();
        Struct whole = Forge.changed((Struct) of(session, "whole"), "witnessed", ValueList.of(signatures));
        ByteString salt = harness.salt(CONSUMER);
        forge.send(
                "00@2",
                forge.session(CONSUMER, salt),
                CONSUMER,
                MoneyHarness.PROVIDER,
                "Witness",
                struct("LOCK_PROPOSED", "salt lock line", salt, whole, ValueList.of(whole)));
    }

    /** Asks every half hour until it is served. */
    private Hash lockWithin(long hours) {
        for (long tries = 0; tries < 2 * hours; tries++) {
            Hash session = harness.lock(CREDIT, 1, false);
            harness.runSeconds(MINUTE);
            if (harness.state(CONSUMER, "01", session, "Consumer").equals("METERED")) {
                return session;
            }
            harness.runSeconds(29 * MINUTE);
        }
        throw new AssertionError("not served within " + hours + " h");
    }

    @Test
    void theyCannotMakeARivalOfWhatTheyHaveHeldBack() {
        Hash held = harness.lock(CREDIT, 1, false);
        harness.runSeconds(MINUTE);
        assertEquals("UNSIGNED", harness.state(CONSUMER, "00", held, "Consumer"));
        Hash served = lockWithin(25);

        List<Integer> witnesses = ((ValueList) of(held, "signers"))
                .elements(PeerId.class).stream()
                        .map(witness -> harness.address(witness).orElseThrow())
                        .toList();
        show(held, witnesses);
        harness.runSeconds(5 * HOUR);

        for (MoneyPeer peer : harness.peers) {
            assertEquals(List.of(), peer.money.belief().excluded());
            assertTrue(peer.money.books().firm().counts((Hash) of(served, "lock_hash")), "peer " + peer.index);
            assertEquals(0, harness.paid(peer.index, (Hash) of(held, "lock_hash")));
        }
        harness.assertSound();
    }

    @Test
    void anOwnerIsToldWhomItWaitsForAndUntilWhen() {
        MoneyNode owner = harness.peers.get(CONSUMER).money;
        assertEquals(Optional.empty(), UnsignedLock.of(owner));
        Hash held = harness.lock(CREDIT, 1, false);
        harness.runSeconds(MINUTE);

        UnsignedLock lock = UnsignedLock.of(owner).orElseThrow();

        assertEquals(((ValueList) of(held, "signers")).elements(PeerId.class), lock.witnesses());
        harness.runSeconds(lock.aloneFromSeconds() - owner.books().nowSeconds() - 2 * MINUTE);
        assertEquals(Optional.of(lock), UnsignedLock.of(owner));
        harness.runSeconds(4 * MINUTE);
        assertEquals(Optional.empty(), UnsignedLock.of(owner));
    }

    @Test
    void anOwnerCannotStandInForThemWhileTheyAreInOffice() {
        Hash held = harness.lock(CREDIT, 1, false);
        harness.runSeconds(MINUTE);

        show(held, List.of(CONSUMER));

        assertFalse(harness.provider().money.books().isKnown((Hash) of(held, "lock_hash")));
    }
}
