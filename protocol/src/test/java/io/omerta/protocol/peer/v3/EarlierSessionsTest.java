package io.omerta.protocol.peer.v3;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.money.Settled;
import io.omerta.protocol.peer.JournalAccess;
import io.omerta.protocol.session.NativeLibrary;
import io.omerta.protocol.session.Programs;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.wire.Fingerprint;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Peers run the transactions of release 0.5, and then start from those journals with the present ones. */
class EarlierSessionsTest {
    private static final List<TransactionSpec> EARLIER = JournalAccess.transactionsOfRelease05();
    private static final StructShape NEXT_LOCK =
            StructShape.of("NextLock", "before", "signers", "alone_from", "free", "witnesses", "line");

    private final Town town = Town.founded(3, 1);
    private final Resident consumer = town.get(1);
    private final Resident provider = town.get(2);

    EarlierSessionsTest() {
        for (Resident resident : List.of(consumer, provider)) {
            resident.programs = Programs.of(EARLIER, resident.identity);
            resident.senses = EarlierSessionsTest::earlierNatives;
            resident.restart();
        }
    }

    private static NativeLibrary earlierNatives(NativeLibrary present) {
        String money = LedgerNatives.MONEY;
        return present.with(money, "locks_at_once", (at, in) -> Value.Bool.TRUE)
                .with(money, "believed_peers", (at, in) -> ValueList.EMPTY)
                .changed(money, "next_lock", usual -> (at, in) -> {
                    Struct next = (Struct) usual.call(at, in);
                    return Struct.of(
                            NEXT_LOCK,
                            next.get(0),
                            ValueList.EMPTY,
                            new Value.Timestamp(0),
                            next.get(1),
                            ValueList.EMPTY,
                            next.get(2));
                });
    }

    private void install(Resident resident) {
        resident.journal = JournalAccess.asOfRelease05(resident.journal);
        resident.programs = town.programs;
        resident.senses = UnaryOperator.identity();
    }

    /** Follows a rental that has ended. */
    private Rental openRental() {
        Rental first = consumer.rent(provider, 10 * Town.CREDIT);
        town.run(65);
        first.stop();
        town.run(10);
        Rental open = consumer.rent(provider, 10 * Town.CREDIT);
        town.run(125);
        assertTrue(open.isRunning());
        return open;
    }

    private long lastReceipt(Rental rental) {
        return ((Value.Int) consumer.variable(ShippedTransactions.METERING, rental.session(), "Consumer", "total"))
                .value();
    }

    private void assertClosed(Rental rental, long signedMicros) {
        town.run(Town.MINUTE);
        Settled counted = town.get(0).ledger().counted();
        long paid = counted.paidMicros(rental.lock());
        assertTrue(paid > 0);
        assertEquals(signedMicros, paid);
        assertEquals(paid, counted.capMicros(rental.lock()), "the rest is free");
        assertEquals("PAID", rental.closingState());
        town.assertAgreement();
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true"})
    void anOpenRentalIsClosedForItsLastReceiptAndTheChainsGoOn(boolean ofConsumer, boolean ofProvider) {
        Rental rental = openRental();
        long signed = lastReceipt(rental);
        List<Resident> upgraded = Stream.of(consumer, provider)
                .filter(each -> each == consumer ? ofConsumer : ofProvider)
                .toList();
        List<Chain> before = upgraded.stream().map(each -> each.peer().chain()).toList();
        for (Resident resident : upgraded) {
            install(resident);
            resident.restart();
        }
        assertClosed(rental, signed);
        for (int i = 0; i < upgraded.size(); i++) {
            Chain after = upgraded.get(i).peer().chain();
            assertTrue(after.contains(before.get(i).checkpoint()));
            assertEquals(before.get(i).height() + 1, after.height());
        }
        Rental next = consumer.rent(provider, Town.CREDIT);
        town.run(30);
        assertTrue(next.isRunning());
    }

    @Test
    void theClosingOutlastsACompactionBeforeTheFirstStartAndIsNotRepeated() {
        Rental rental = openRental();
        long signed = lastReceipt(rental);
        for (Resident resident : List.of(consumer, provider)) {
            install(resident);
            resident.compact();
            resident.restart();
        }
        assertClosed(rental, signed);
        Rental next = consumer.rent(provider, Town.CREDIT);
        town.run(30);
        for (Resident resident : List.of(consumer, provider)) {
            Fingerprint state = resident.peer().fingerprint();
            resident.restart();
            assertEquals(state, resident.peer().fingerprint());
            resident.compact();
            assertFalse(resident.journal.stream().anyMatch(entry -> entry[0] == 1), "an earlier entry is left");
            resident.restart();
            assertEquals(state, resident.peer().fingerprint());
        }
        town.run(Town.MINUTE);
        assertTrue(next.isRunning());
    }

    @Test
    void aClosingThatWasUnderWayIsTakenUpAgain() {
        Rental rental = openRental();
        town.split(provider);
        rental.stop();
        long signed = rental.signedMicros();
        assertTrue(signed > lastReceipt(rental));
        install(consumer);
        consumer.restart();
        town.heal();
        assertClosed(rental, signed);
    }

    @Test
    void whatChainGossipHasLeftInAJournalIsPassedOver() {
        openRental();
        Chain chain = provider.peer().chain();
        install(provider);
        for (byte tag : new byte[] {2, 3, 4, 6}) {
            provider.journal.add(0, new byte[] {tag, 4});
        }
        provider.restart();
        assertEquals(chain, provider.peer().chain());
    }

    @ParameterizedTest
    @CsvSource({"5, imported", "9, not of this version"})
    void aJournalWithAnOldLedgerOrOfALaterReleaseIsRefused(byte tag, String reason) {
        provider.journal.add(new byte[] {tag, 0});
        for (Runnable use : List.<Runnable>of(provider::compact, provider::restart)) {
            String message =
                    assertThrows(IllegalArgumentException.class, use::run).getMessage();
            assertTrue(message.contains(reason), message);
        }
    }
}
