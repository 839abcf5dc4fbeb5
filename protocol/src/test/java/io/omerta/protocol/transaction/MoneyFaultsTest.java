package io.omerta.protocol.transaction;

import static io.omerta.protocol.transaction.MoneyHarness.CONSUMER;
import static io.omerta.protocol.transaction.MoneyHarness.CREDIT;
import static io.omerta.protocol.transaction.MoneyHarness.HOUR;
import static io.omerta.protocol.transaction.MoneyHarness.PROVIDER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Sessions whose messages are lost, repeated and late, and whose peers stop at any moment. */
class MoneyFaultsTest {

    private static void stop(MoneyHarness harness, Hash session) {
        harness.trigger(CONSUMER, MoneyScripts.key("01@2", session, "Consumer"), "stop", new Value.EnumMember("DONE"));
    }

    @Test
    void lossAloneNeverMakesAMachinePause() {
        for (long seed = 1; seed <= 2; seed++) {
            MoneyHarness harness = MoneyHarness.ofAcquaintances(seed);
            harness.network.lossRate = 0.05;
            harness.network.duplicateRate = 0.05;
            harness.network.reordering = seed == 2;
            harness.transcript = new Transcript();
            Hash session = harness.lock(10 * CREDIT, 5, false);
            harness.runSeconds(HOUR);
            stop(harness, session);
            harness.runSeconds(300);
            String text = harness.transcript.text();
            assertFalse(text.contains("Provider to PAUSED"), "seed " + seed + ":\n" + text);
            assertEquals("PAID CLOSED", harness.states("02", session), "seed " + seed);
            harness.assertSound();
        }
    }

    /** A second session, half a minute long, and its end. */
    private static MoneyHarness lived(int peer, int crashAtEntry, boolean lucky) {
        MoneyHarness harness = MoneyHarness.ofAcquaintances(11);
        Hash first = harness.lock(CREDIT, 1, false);
        harness.runSeconds(15);
        stop(harness, first);
        harness.runSeconds(15);
        MoneyPeer crashing = harness.peers.get(peer);
        crashing.crashAtEntry = crashAtEntry < 0 ? -1 : crashing.entries() + crashAtEntry;
        crashing.crashIsLucky = lucky;
        Hash session = harness.lock(CREDIT, 1, false);
        harness.runSeconds(30);
        stop(harness, session);
        harness.runSeconds(300);
        return harness;
    }

    /** Statements of one kind on all chains, of which no two may speak of the same thing. */
    private static void assertNoContradiction(MoneyHarness harness, String block, String when, String... about) {
        for (MoneyPeer peer : harness.peers) {
            List<Value> spoken = new ArrayList<>();
            List<Struct> blocks = harness.blocks(peer.index, block);
            new HashSet<>(blocks).forEach(body -> spoken.add(Forge.field(body, about)));
            assertEquals(spoken.size(), new HashSet<>(spoken).size(), when + ": " + block + " of " + peer.index);
        }
    }

    private static void crashAtEveryEntry(int peer, int entries) {
        for (boolean lucky : new boolean[] {false, true}) {
            for (int entry = 0; entry < entries; entry++) {
                String when = "peer " + peer + ", entry " + entry + (lucky ? " durable" : " lost");
                MoneyHarness harness = lived(peer, entry, lucky);
                assertEquals(-1, harness.peers.get(peer).crashAtEntry, when + " was not reached");
                assertNoContradiction(harness, "MONEY_LOCK", when, "lock", "before");
                assertNoContradiction(harness, "MONEY_CLOSED", when, "closing", "lock");
                assertEquals(List.of(), harness.violations, when);
                for (MoneyPeer each : harness.peers) {
                    assertEquals(List.of(), each.faults, when);
                    for (Struct block : harness.blocks(CONSUMER, "MONEY_LOCK")) {
                        Hash lock = new MoneyForge(harness).hash(Forge.field(block, "lock"));
                        assertTrue(each.money.counted().counts(lock), when + ": a lock has lost its slot");
                    }
                }
                MoneyPeer crashed = harness.peers.get(peer);
                Chain chain = crashed.host.chain();
                crashed.restart();
                assertEquals(chain, crashed.host.chain(), when);
            }
        }
    }

    @Test
    void aConsumerThatCrashesAtAnyEntryContradictsNobody() {
        crashAtEveryEntry(CONSUMER, 10);
    }

    @Test
    void aProviderThatCrashesAtAnyEntryContradictsNobody() {
        crashAtEveryEntry(PROVIDER, 8);
    }
}
