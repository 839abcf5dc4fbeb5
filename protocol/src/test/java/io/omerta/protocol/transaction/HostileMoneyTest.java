package io.omerta.protocol.transaction;

import static io.omerta.protocol.transaction.MoneyHarness.CONSUMER;
import static io.omerta.protocol.transaction.MoneyHarness.CREDIT;
import static io.omerta.protocol.transaction.MoneyHarness.PROVIDER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.session.SessionId;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Statements that cannot be, under genuine signatures, change nothing, and each is counted. */
class HostileMoneyTest {
    private static final long FAR = 1L << 60;

    private final MoneyHarness harness = MoneyHarness.ofAcquaintances(5);
    private final MoneyForge forge = new MoneyForge(harness);
    private final Hash session = harness.lock(10 * CREDIT, 5, false);
    private final NodeIdentity consumer = harness.consumer().identity;

    private Struct variable(String name) {
        return (Struct) harness.variable(CONSUMER, "00", session, "Consumer", name);
    }

    private static Struct message(String name, List<String> fields, Value... values) {
        return Struct.of(StructShape.of(name, fields), List.of(values));
    }

    /** What a peer has of the session and of everybody's money. */
    private List<Object> kept(int peer) {
        MoneyPeer node = harness.peers.get(peer);
        return List.of(
                harness.states("01", session),
                node.host.chain(),
                node.money.heldLocks(),
                harness.free(peer, CONSUMER),
                harness.free(peer, PROVIDER),
                harness.variable(PROVIDER, "01", session, "Provider", "total"));
    }

    private int counted(int peer) {
        MoneyPeer node = harness.peers.get(peer);
        return node.drops.size() + node.refusals.size() + node.faults.size();
    }

    private void assertRefused(String what, int peer, Runnable message) {
        List<Object> before = kept(peer);
        int counted = counted(peer);
        message.run();
        assertEquals(before, kept(peer), what);
        assertTrue(counted(peer) > counted, what + " is not counted");
    }

    private Struct receipt(NodeIdentity signer, Hash lock, long total) {
        Struct like = Struct.of(
                StructShape.of("Receipt", List.of("lock", "total", "signature")),
                List.of(lock, new Value.Int(0), forge.sign(signer, "receipt")));
        return message("RECEIPT", List.of("receipt"), forge.receipt(signer, like, lock, total));
    }

    @Test
    void aReceiptIsForItsLockByItsConsumerAndNotAboveIt() {
        harness.runSeconds(100);
        Hash lock = (Hash) harness.variable(CONSUMER, "00", session, "Consumer", "lock_hash");
        NodeIdentity stranger = harness.peers.get(3).identity;
        Map<String, Runnable> hostile = new LinkedHashMap<>();
        hostile.put("above the lock", () -> tell(consumer, receipt(consumer, lock, 10 * CREDIT + 1)));
        hostile.put("beyond all numbers", () -> tell(consumer, receipt(consumer, lock, Long.MAX_VALUE)));
        hostile.put("below the last one", () -> tell(consumer, receipt(consumer, lock, 1)));
        hostile.put("by a stranger", () -> tell(consumer, receipt(stranger, lock, CREDIT)));
        hostile.put("from a stranger", () -> tell(stranger, receipt(consumer, lock, CREDIT)));
        hostile.put("for another lock", () -> tell(consumer, receipt(consumer, forge.hash(), CREDIT)));
        hostile.forEach((what, receipt) -> assertRefused("a receipt " + what, PROVIDER, receipt));
        tell(consumer, receipt(consumer, lock, CREDIT));
        assertEquals(new Value.Int(CREDIT), harness.variable(PROVIDER, "01", session, "Provider", "total"));
    }

    private void tell(NodeIdentity sender, Struct receipt) {
        forge.send("01@2", session, sender, PROVIDER, "Provider", receipt);
    }

    /** The consumer's next lock, changed. Returns whether it counts at a peer that was shown it. */
    private static boolean counts(String field, Function<MoneyHarness, Value> value) {
        HostileMoneyTest test = new HostileMoneyTest();
        test.harness.runSeconds(100);
        Struct first = test.variable("lock");
        Struct next =
                Forge.changed(Forge.changed(first, "before", test.forge.hash(first)), "amount", new Value.Int(CREDIT));
        Struct lock = Forge.changed(next, field, value.apply(test.harness));
        long free = test.harness.free(2, CONSUMER);

        test.forge.show(CONSUMER, 2, test.forge.signed(test.consumer, lock, test.variable("whole")));

        boolean counts = test.harness.peers.get(2).money.counted().counts(test.forge.hash(lock));
        assertEquals(counts, test.harness.free(2, CONSUMER) != free, field);
        test.harness.assertSound();
        return counts;
    }

    @Test
    void noLockCountsThatCannotBe() {
        assertTrue(counts("amount", any -> new Value.Int(2 * CREDIT)), "the control");
        assertFalse(counts("amount", any -> new Value.Int(Long.MAX_VALUE)), "an amount beyond all numbers");
        assertFalse(counts("amount", any -> new Value.Int(95 * CREDIT)), "more than there is");
        assertFalse(counts("rate", any -> new Value.Int(Long.MAX_VALUE)), "a price beyond all numbers");
        assertFalse(counts("start", any -> new Value.Timestamp(FAR)), "a start in the far future");
        assertFalse(counts("serve_until", any -> new Value.Timestamp(FAR)), "an end in the far future");
        assertFalse(counts("serve_until", any -> new Value.Timestamp(0)), "an end before its start");
        assertFalse(counts("before", own -> new MoneyForge(own).hash()), "a gap before it");
        assertFalse(counts("witnesses", own -> ValueList.of(own.peer(2))), "one witness");
        assertFalse(counts("account", own -> own.peer(3)), "another's account");
    }

    private static Struct away(MoneyHarness harness, Hash session) {
        return (Struct) harness.variable(CONSUMER, "01", session, "Consumer", "away");
    }

    private void leave(Hash metered, long limitMicros) {
        harness.trigger(
                CONSUMER,
                MoneyScripts.key("01@2", metered, "Consumer"),
                "leave",
                new Value.Int(limitMicros),
                new Value.Timestamp(harness.nowMillis() + 1_800_000));
        harness.runSeconds(5);
    }

    @Test
    void metersSignForTheirConsumerOnlyAndNeverForLessThanItLastSaid() {
        harness.runSeconds(100);
        Hash metered = harness.lock(5 * CREDIT, 5, true);
        harness.runSeconds(100);
        leave(metered, CREDIT);
        Struct first = away(harness, metered);
        leave(metered, 2 * CREDIT);
        List<String> fields = List.of("salt", "away", "lock", "machine");
        Value whole = harness.variable(CONSUMER, "00", metered, "Consumer", "whole");
        Value machine = harness.variable(CONSUMER, "01", metered, "Consumer", "machine");
        ByteString salt = (ByteString) harness.variable(CONSUMER, "01", metered, "Consumer", "salt");
        forge.send("01@2", metered, consumer, 2, "Meter", message("AWAY", fields, salt, first, whole, machine));
        assertEquals(away(harness, metered), harness.variable(2, "01", metered, "Meter", "away"));
        NodeIdentity stranger = harness.peers.get(7).identity;
        Hash another = SessionId.of(stranger.peerId(), salt, harness.hasher);
        Struct now = away(harness, metered);
        forge.send("01@2", another, stranger, 2, "Meter", message("AWAY", fields, salt, now, whole, machine));
        assertEquals("", harness.state(2, "01", another, "Meter").replace("IDLE", ""));
    }

    @Test
    void whatIsServedBeforeALockIsFirmIsAtRisk() {
        harness.steward().isAsleep = true;
        harness.runSeconds(10);

        assertTrue(harness.riskMicros() >= MoneyHarness.RATE / 60);
    }
}
