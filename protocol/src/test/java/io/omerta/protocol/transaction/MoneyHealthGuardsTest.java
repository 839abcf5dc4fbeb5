package io.omerta.protocol.transaction;

import static io.omerta.protocol.transaction.MoneyForge.struct;
import static io.omerta.protocol.transaction.MoneyHarness.CONSUMER;
import static io.omerta.protocol.transaction.MoneyHarness.CREDIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The bounds of health checks (05), and which answers count in them. */
class MoneyHealthGuardsTest {
    private static final int ASKER = 7;
    private static final ValueList NONE = ValueList.of();

    private final MoneyHarness harness = MoneyHarness.ofAcquaintances(1);
    private final MoneyForge forge = new MoneyForge(harness);
    private final ValueList two = MoneyScripts.peers(harness, 2);

    private MoneyMachine begin(int peer, String transaction, String role, String trigger, Value... arguments) {
        ByteString salt = harness.salt(peer);
        MoneyMachine machine = forge.machine(peer, transaction, forge.session(peer, salt), role);
        List<Value> all = new ArrayList<>(List.of(arguments));
        all.add(0, salt);
        machine.trigger(trigger, all.toArray(Value[]::new));
        return machine;
    }

    /** The consumer's first lock, which everybody has heard. */
    private Struct whole() {
        Hash session = harness.lock(CREDIT, 1, false);
        harness.runSeconds(20);
        return (Struct) harness.variable(CONSUMER, "00", session, "Consumer", "whole");
    }

    private Struct rival(Struct whole) {
        return forge.signed(
                harness.consumer().identity,
                Forge.changed((Struct) Forge.field(whole, "lock"), "amount", new Value.Int(1)),
                whole);
    }

    /** By the shipped parameters the time is over with the last retry; a scenario may set others. */
    @Test
    void silentPeersAreAskedAgainOnlySoOftenAlsoIfThereIsTimeForMore() {
        harness.peers
                .get(ASKER)
                .turnBad(Variant.of(ShippedTransactions.WITNESS_HEALTH)
                        .parameter("RETRIES", new Value.Int(1))
                        .compile());
        MoneyScripts.silence(harness, ASKER);
        MoneyMachine owner = begin(ASKER, "05", "Owner", "check", two);
        assertEquals(1, harness.messages);

        harness.runSeconds(60);

        assertEquals(2, harness.messages);
        assertEquals("DONE", owner.state());
    }

    @Test
    void aCheckOfNobodyFails() {
        assertEquals("FAILED", begin(ASKER, "05", "Owner", "check", NONE).state());
    }

    @Test
    void aWitnessThatRemembersWhatTheOwnerNeverSignedHasNotAnswered() {
        Struct whole = whole();
        MoneyMachine owner = begin(CONSUMER, "05", "Owner", "check", two);
        assertFalse(
                owner.takes(2, struct("HEALTH_ANSWER", "nonce last", owner.get("nonce"), forge.spoiled(rival(whole)))));
        assertTrue(owner.takes(2, struct("HEALTH_ANSWER", "nonce last", owner.get("nonce"), whole)));
    }

    @Test
    void aWitnessRepeatsNoLongNonce() {
        ByteString salt = harness.salt(ASKER);
        MoneyMachine witness = forge.machine(2, "05", forge.session(ASKER, salt), "Witness");
        assertFalse(witness.takes(ASKER, struct("HEALTH_NONCE", "salt nonce", salt, ByteString.of(new byte[33]))));
        assertTrue(witness.takes(ASKER, struct("HEALTH_NONCE", "salt nonce", salt, ByteString.of(new byte[32]))));
    }
}
