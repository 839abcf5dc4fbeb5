package io.omerta.protocol.transaction;

import static io.omerta.protocol.transaction.MoneyForge.struct;
import static io.omerta.protocol.transaction.MoneyHarness.CONSUMER;
import static io.omerta.protocol.transaction.MoneyHarness.CREDIT;
import static io.omerta.protocol.transaction.MoneyHarness.PROVIDER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The bounds of queries (03), audits (04) and health checks (05), and which answers count in them. */
class MoneyQuestionGuardsTest {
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

    private MoneyMachine audit() {
        return begin(
                ASKER, "04", "Auditor", "audit", harness.peer(CONSUMER), two, MoneyScripts.peers(harness, PROVIDER));
    }

    private MoneyMachine fetch() {
        return begin(
                ASKER,
                "03",
                "Requester",
                "fetch",
                harness.peer(2),
                harness.peer(CONSUMER),
                forge.hash(harness.peer(CONSUMER)));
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

    private static Struct holds(String message, Value locks, Value closings, Value totals) {
        return struct(message, "held", struct("HeldStatements", "locks closings totals", locks, closings, totals));
    }

    private static Value times(int count, Value value) {
        return ValueList.of(Collections.nCopies(count, value));
    }

    private TransactionSpec with(ShippedTransactions shipped, String parameter, long value) {
        return Variant.of(shipped).parameter(parameter, new Value.Int(value)).compile();
    }

    /** By the shipped parameters the time is over with the last retry; a scenario may set others. */
    @Test
    void silentPeersAreAskedAgainOnlySoOftenAlsoIfThereIsTimeForMore() {
        harness.peers
                .get(ASKER)
                .turnBad(
                        with(ShippedTransactions.WORDS, "RETRIES", 1),
                        with(ShippedTransactions.EVIDENCE, "RETRIES", 1),
                        with(ShippedTransactions.WITNESS_HEALTH, "RETRIES", 1));
        MoneyScripts.silence(harness, ASKER);
        List<MoneyMachine> askers = List.of(
                begin(ASKER, "03", "Requester", "query", two, NONE, two),
                fetch(),
                audit(),
                begin(ASKER, "05", "Owner", "check", two));
        long first = harness.messages;
        harness.runSeconds(60);
        assertEquals(2 * first, harness.messages);
        assertEquals(
                List.of("UNANSWERED", "UNANSWERED", "CLEAN", "DONE"),
                askers.stream().map(MoneyMachine::state).toList());
    }

    @Test
    void aWordThatTheBooksRefuseIsNoAnswer() {
        whole();
        ValueList accounts = MoneyScripts.peers(harness, CONSUMER);
        begin(ASKER, "03", "Requester", "query", two, NONE, accounts).await("COMPLETE");
        MoneyScripts.answer(harness.peers.get(ASKER), "omerta.money", "hear_word", Value.Bool.FALSE);
        MoneyMachine requester = begin(ASKER, "03", "Requester", "query", two, NONE, accounts);
        harness.runSeconds(60);
        assertEquals("UNANSWERED", requester.state());
    }

    @Test
    void aRequesterReadsOnlySoManyPages() {
        Struct whole = whole();
        harness.peers.get(ASKER).turnBad(with(ShippedTransactions.WORDS, "PAGES_MAX", 1));
        MoneyMachine requester = fetch();
        assertTrue(requester.takes(2, struct("LINE", "after locks", requester.get("after"), ValueList.of(whole))));
        assertEquals("COMPLETE", requester.state());
    }

    @Test
    void aSubjectShowsAllPagesThatARequesterReadsAndOneMore() {
        ByteString salt = harness.salt(ASKER);
        MoneyMachine subject = forge.machine(2, "03", forge.session(ASKER, salt), "Subject");
        Struct request = struct("LINE_REQUEST", "salt account after", salt, harness.peer(CONSUMER), forge.hash());
        for (int page = 1; page <= 257; page++) {
            assertTrue(subject.takes(ASKER, request), "page " + page);
        }
        assertFalse(subject.takes(ASKER, request));
    }

    @Test
    void anAnswerToAnAuditCountsUnlessItIsTooLongOrAllFalse() {
        Struct whole = whole();
        Hash lock = forge.hash(Forge.field(whole, "lock"));
        Struct closing = forge.closing(PROVIDER, lock);
        Struct total = forge.total(2, lock, 1);
        MoneyMachine auditor = audit();
        List<String> byPeer = List.of("SUBJECT_HOLDS", "COUNTERPARTY_HOLDS", "WITNESS_HOLDS");
        for (int peer = 0; peer < byPeer.size(); peer++) {
            String name = byPeer.get(peer);
            assertFalse(auditor.takes(peer, holds(name, times(1, forge.spoiled(rival(whole))), NONE, NONE)), name);
            assertFalse(auditor.takes(peer, holds(name, times(33, whole), NONE, NONE)), name);
            assertFalse(auditor.takes(peer, holds(name, times(1, whole), times(33, closing), NONE)), name);
            assertFalse(auditor.takes(peer, holds(name, times(1, whole), NONE, times(33, total))), name);
            assertTrue(auditor.takes(peer, holds(name, times(32, whole), times(32, closing), times(32, total))), name);
        }
        assertEquals("CLEAN", auditor.state());
    }

    @Test
    void aRivalThatAWitnessShowsIsRecordedAgainstItsOwner() {
        Struct rival = rival(whole());
        MoneyMachine auditor = audit();
        auditor.takes(2, holds("WITNESS_HOLDS", ValueList.of(rival), NONE, NONE));
        auditor.await("LIAR");
        assertEquals(
                List.of(MoneyScripts.peers(harness, CONSUMER)),
                harness.blocks(ASKER, "AUDIT_RECORD").stream()
                        .map(block -> Forge.field(block, "culprits"))
                        .toList());
    }

    @Test
    void aRoutineAuditIsRecordedOnlyIfItFindsAProof() {
        Struct rival = rival(whole());
        MoneyMachine clean = audit();
        clean.trigger("routine");
        clean.await("CLEAN");
        assertEquals(NONE, clean.get("culprits"));
        assertEquals(List.of(), harness.blocks(ASKER, "AUDIT_RECORD"));

        MoneyMachine finder = audit();
        finder.trigger("routine");
        finder.takes(2, holds("WITNESS_HOLDS", ValueList.of(rival), NONE, NONE));
        finder.await("LIAR");
        assertEquals(1, harness.blocks(ASKER, "AUDIT_RECORD").size());
    }

    @Test
    void nobodyAuditsItselfOrChecksNobody() {
        assertEquals(
                "FAILED",
                begin(ASKER, "04", "Auditor", "audit", harness.peer(ASKER), two, NONE)
                        .state());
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
