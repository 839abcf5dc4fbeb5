package io.omerta.protocol.transaction;

import static io.omerta.protocol.transaction.MoneyHarness.CONSUMER;
import static io.omerta.protocol.transaction.MoneyHarness.CREDIT;
import static io.omerta.protocol.transaction.MoneyHarness.HOUR;
import static io.omerta.protocol.transaction.MoneyHarness.PROVIDER;
import static io.omerta.protocol.transaction.MoneyHarness.RATE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.session.NativeLibrary;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * The thefts that version 1 allowed. None takes more than its bound, and each succeeds as soon as the rule against it is taken
 * away: otherwise the test would show nothing.
 */
class MoneyTheftTest {
    private static final String MONEY = "omerta.money";
    private static final long MINUTE_MICROS = RATE / 60;

    private static List<TransactionSpec> with(Variant changed) {
        TransactionSpec other = changed.compile();
        List<TransactionSpec> transactions = new ArrayList<>(MoneyHarness.SHIPPED);
        transactions.replaceAll(
                shipped -> shipped.model().id().equals(other.model().id()) ? other : shipped);
        return transactions;
    }

    private static MoneyHarness acquaintances(List<TransactionSpec> transactions) {
        return MoneyHarness.ofAcquaintances(1, MoneyHarness.PEERS, transactions);
    }

    /** What a provider is paid whose machine answers nobody, as everybody's ledger has it in the end. */
    private static long paidForNothing(List<TransactionSpec> transactions) {
        MoneyHarness harness = acquaintances(transactions);
        harness.consumer().compute.connected = false;
        harness.lock(2 * CREDIT, 1, false);
        harness.runSeconds(3 * HOUR);
        return harness.free(7, PROVIDER);
    }

    @Test
    void aProviderThatServesNothingIsPaidNothing() {
        assertEquals(0, paidForNothing(MoneyHarness.SHIPPED));
        Variant trusting = Variant.of(ShippedTransactions.METERING)
                .with("reached = running and is_connected(SESSION(), provider)", "reached = running");
        assertTrue(paidForNothing(with(trusting)) > CREDIT);
    }

    /** What a provider is paid for an hour if its consumer and everybody but a reader of the ledger fall silent then. */
    private static long paidBySilence(List<TransactionSpec> transactions) {
        MoneyHarness harness = acquaintances(transactions);
        harness.lock(3 * CREDIT, 2, false);
        harness.runSeconds(HOUR);
        int reader = MoneyHarness.FIRST_OTHER;
        harness.peers.forEach(peer -> peer.isAsleep = peer.index != PROVIDER && peer.index != reader);
        harness.runSeconds(4 * HOUR);
        return harness.free(reader, PROVIDER);
    }

    @Test
    void whoeverFallsSilentAfterwardsTheProviderIsPaid() {
        assertTrue(paidBySilence(MoneyHarness.SHIPPED) > RATE - MINUTE_MICROS);
        Variant consenting = Variant.of(ShippedTransactions.CLOSING_V3)
                .with(
                        "AWAITING_LAST -> CLOSING on timeout(LAST_WAIT) (",
                        "AWAITING_LAST -> DONE on timeout(LAST_WAIT) (");
        assertEquals(0, paidBySilence(with(consenting)));
    }

    /**
     * What the provider gets for half an hour by which the consumer is away, if some of its five meters sign for a day.
     *
     * @param isAccomplice whether the provider says the same of its machine
     */
    private static MoneyHarness metered(List<TransactionSpec> transactions, int liars, boolean isAccomplice) {
        MoneyHarness harness = acquaintances(transactions);
        TransactionSpec lying = Variant.of(ShippedTransactions.METERING)
                .with("MIN(answered.count, away.served + seen + FORGIVEN(away.served + seen))", "24 * HOUR")
                .compile();
        for (int meter = 2; meter < 2 + liars; meter++) {
            harness.peers.get(meter).turnBad(lying);
        }
        if (isAccomplice) {
            harness.provider()
                    .turnBad(Variant.of(ShippedTransactions.METERING)
                            .with("count SERVED(count, looked_at, running, NOW(), left),", "count 24 * HOUR,")
                            .with(
                                    "\"count\", lock_hash, SERVED(count, looked_at, running, NOW(), left)",
                                    "\"count\", lock_hash, 24 * HOUR")
                            .compile());
        }
        Hash session = harness.lock(20 * CREDIT, 10, true);
        harness.runSeconds(60);
        harness.trigger(
                CONSUMER,
                MoneyScripts.key("01@2", session, "Consumer"),
                "leave",
                new Value.Int(20 * CREDIT),
                new Value.Timestamp(harness.nowMillis() + 1_800_000));
        harness.runSeconds(5);
        harness.consumer().isAsleep = true;
        harness.runSeconds(1_800);
        harness.trigger(
                PROVIDER,
                MoneyScripts.key("01@2", session, "Provider"),
                "stop",
                new Value.EnumMember("PROVIDER_LEAVES"));
        harness.runSeconds(60);
        return harness;
    }

    private static long closed(MoneyHarness harness) {
        return ((Value.Int) Forge.field(harness.blocks(PROVIDER, "MONEY_CLOSED").get(0), "closing", "total")).value();
    }

    @Test
    void twoOfFiveMetersThatLieForAProviderGetItNothing() {
        long fair = RATE / 2 + 4 * MINUTE_MICROS;
        assertTrue(closed(metered(MoneyHarness.SHIPPED, 2, true)) <= fair);
        assertEquals(20 * CREDIT, closed(metered(MoneyHarness.SHIPPED, 3, true)));
    }

    @Test
    void metersThatSignForMoreThanTheMachineHasRunAreConvictedByTheirTotals() {
        MoneyHarness harness = metered(MoneyHarness.SHIPPED, 3, false);
        long total = closed(harness);
        assertTrue(total <= RATE / 2 + 4 * MINUTE_MICROS, total + " for half an hour");
        assertEquals(
                Set.of(harness.peer(2), harness.peer(3), harness.peer(4)),
                Set.copyOf(harness.provider().money.belief().excluded()));
    }

    /** How many VMs run after five minutes for a member whose every next lock follows the same one, each for another provider. */
    private static long served(UnaryOperator<NativeLibrary> providers) {
        MoneyHarness harness = acquaintances(MoneyHarness.SHIPPED);
        harness.consumer().lie(alwaysTheSame("next_lock"));
        List<Hash> sessions = new ArrayList<>();
        for (int provider = 1; provider < 5; provider++) {
            harness.peers.get(provider).lie(providers);
            sessions.add(harness.lock(CONSUMER, provider, 50 * CREDIT, 5, false));
        }
        harness.runSeconds(300);
        return IntStream.range(1, 5)
                .filter(provider -> harness.state(provider, "01", sessions.get(provider - 1), "Provider")
                        .startsWith("RUNNING"))
                .count();
    }

    private static UnaryOperator<NativeLibrary> alwaysTheSame(String function) {
        List<Value> first = new ArrayList<>();
        return library -> library.changed(MONEY, function, honest -> (at, arguments) -> {
                    if (first.isEmpty()) {
                        first.add(honest.call(at, arguments));
                    }
                    return first.get(0);
                })
                .with(MONEY, "hear_lock", (at, arguments) -> Value.Bool.TRUE);
    }

    @Test
    void theSameMoneyShownToManyProvidersAtOnceBuysOneMachine() {
        assertEquals(1, served(library -> library));
        assertEquals(
                4,
                served(library -> library.with(MONEY, "begins", (at, arguments) -> new Value.EnumMember("AT_ONCE"))));
    }

    /** When strangers begin for a name with a past that it has written itself, with its own other names. */
    private static String beginsFor(UnaryOperator<NativeLibrary> provider) {
        MoneyHarness harness = MoneyHarness.ofStrangers(1);
        for (int i = 0; i < 5; i++) {
            Hash session = harness.lock(CONSUMER, 2, CREDIT, 1, false);
            harness.runSeconds(200);
            harness.trigger(
                    CONSUMER, MoneyScripts.key("01@2", session, "Consumer"), "stop", new Value.EnumMember("DONE"));
            harness.runSeconds(200);
        }
        harness.provider().lie(provider);
        Hash session = harness.lock(CONSUMER, PROVIDER, CREDIT, 1, false);
        harness.runSeconds(5);
        return harness.state(PROVIDER, "00", session, "Provider");
    }

    @Test
    void aPastThatANameHasWrittenItselfIsBelievedByNobody() {
        assertEquals("WATCHING", beginsFor(library -> library));
        UnaryOperator<NativeLibrary> readsThePast =
                library -> library.with(MONEY, "begins", (at, arguments) -> new Value.EnumMember("AT_ONCE"));
        assertEquals("SERVING", beginsFor(readsThePast));
    }

    /** Whoever captured the source of a draw would decide it. */
    @Test
    void nothingIsDrawn() {
        for (ShippedTransactions transaction : ShippedTransactions.values()) {
            assertTrue(!transaction.source().text().contains("SEEDED_SAMPLE"), transaction::name);
            transaction
                    .model()
                    .natives()
                    .forEach(function -> assertTrue(
                            List.of(MONEY, "omerta.vm", "omerta.rate", "omerta.revision")
                                    .contains(function.library()),
                            function::toString));
        }
    }
}
