package io.omerta.protocol.money.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.money.Claim;
import io.omerta.protocol.money.Wallet;
import io.omerta.protocol.money.ledger.Outcome;
import io.omerta.protocol.money.node.MoneyMesh.Node;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.money.statement.StatementWriter;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a node claims and shows its owner. */
class WalletOfNodeTest extends TwelveNodes {
    /** A lock for the provider on which three meters have signed, as everybody hears it from a keeper. */
    private Hash metered(long total) {
        long now = mesh.nowMillis / 1000;
        StatementWriter writer = owner.writer();
        List<Node> meters = mesh.nodes.subList(6, 11);
        Struct lock = writer.lock(
                null,
                mesh.peer(5),
                AMOUNT,
                AMOUNT,
                now,
                now + 3_600,
                List.of(),
                0,
                meters.stream().map(meter -> mesh.peer(meter.place)).toList(),
                MoneyMesh.OFFER);
        Hash id = mesh.reader.id(lock);
        owner.hear(writer.signed(lock, List.of()));
        owner.hear(writer.receipt(id, total / 5));
        mesh.runMinutes(1);
        Struct count = provider.writer().count(id, 3_600);
        List<Struct> totals = meters.stream()
                .limit(3)
                .map(meter -> meter.writer().meterTotal(id, total, count))
                .toList();
        Struct metered = StatementWriter.metered(writer.away(id, AMOUNT, now + 3_600, 0, 0), totals);
        assertEquals(Outcome.NEW, mesh.nodes.get(1).hear(metered));
        mesh.runMinutes(1);
        return id;
    }

    @Test
    void aProviderClosesForWhatItHasHeardThatMetersSigned() {
        Hash id = metered(AMOUNT / 2);
        assertEquals(
                Optional.of(new Claim(id, AMOUNT / 2, true)),
                provider.money.signatures().claims().close(id).flatMap(StatementReader::claim));
    }

    @Test
    void walletsShowWhatMetersHaveSigned() {
        metered(AMOUNT / 2);
        assertEquals(AMOUNT / 2, provider.money.wallet().incomingMicros());
        assertEquals(AMOUNT / 2, owner.money.wallet().lockedMicros());
    }

    @Test
    void aLockThatTheChainHasLostIsChargedLikeOneThatItHas() {
        Struct lock = owner.lock(null, 5, AMOUNT);
        owner.hear(lock);
        mesh.runMinutes(1);

        Wallet.Charges recorded = owner.money.charges(List.of((Struct) lock.get(0)));

        assertEquals(mesh.terms.stampMicros(), recorded.depositsMicros());
        assertEquals(recorded, owner.money.charges(List.of()));
        assertEquals(new Wallet.Charges(0, 0), provider.money.charges(List.of()));
    }

    @Test
    void aWalletSaysThatAllOfAnOldLockCountsOnlyWhenItCanBeSpent() {
        Struct lock = owner.lock(null, 5, AMOUNT);
        owner.hear(lock);
        mesh.runMinutes(70);
        owner.hear(owner.writer().receipt(mesh.id(lock), AMOUNT));
        mesh.runMinutes(1);
        provider.hear(provider.money.signatures().claims().close(mesh.id(lock)).orElseThrow());
        mesh.runMinutes(5);
        assertEquals(Wallet.Step.CLOSED, provider.money.wallet().deals().get(0).step());
        mesh.runMinutes(60);
        assertEquals(Wallet.Step.COUNTS, provider.money.wallet().deals().get(0).step());
        assertEquals(0, provider.money.wallet().incomingMicros());
    }

    @Test
    void aWalletBeginsTheHourOfAPaymentAnewAfterAnAbsence() {
        provider.asks = false;
        Struct lock = owner.lock(null, 5, AMOUNT);
        Struct receipt = owner.writer().receipt(mesh.id(lock), AMOUNT);
        provider.hear(lock);
        provider.hear(receipt);
        provider.hear(provider.writer().closing(mesh.id(lock), AMOUNT, receipt));
        provider.isAsleep = true;
        mesh.runMinutes(90);
        provider.isAsleep = false;
        mesh.runMinutes(5);

        long minutes = (provider.money.wallet().deals().get(0).countsFromSeconds() - mesh.nowMillis / 1_000) / 60;

        mesh.runMinutes((int) minutes - 1);
        assertEquals(Wallet.Step.CLOSED, provider.money.wallet().deals().get(0).step());
        mesh.runMinutes(3);
        assertEquals(Wallet.Step.COUNTS, provider.money.wallet().deals().get(0).step());
    }

    @Test
    void aWalletPromisesNothingThatComesTooLate() {
        provider.asks = false;
        Struct lock = owner.lock(null, 5, AMOUNT);
        Struct receipt = owner.writer().receipt(mesh.id(lock), AMOUNT);
        owner.hear(lock);
        mesh.runMinutes(119);
        assertEquals(Wallet.Step.OPEN, provider.money.wallet().deals().get(0).step());
        mesh.runMinutes(3);
        assertEquals(Wallet.Step.LAPSED, provider.money.wallet().deals().get(0).step());

        provider.hear(receipt);
        provider.hear(provider.writer().closing(mesh.id(lock), AMOUNT, receipt));

        assertEquals(0, provider.money.wallet().deals().get(0).countsFromSeconds());
        mesh.runMinutes(70);
        assertEquals(0, books(provider).own().paidMicros(mesh.id(lock)));
    }

    @Test
    void aWalletExpectsNoMoreThanTheAmountOfALock() {
        Struct lock = owner.lock(null, 5, AMOUNT);
        owner.hear(lock);
        owner.hear(owner.writer().receipt(mesh.id(lock), 100 * AMOUNT));
        mesh.runMinutes(1);
        assertEquals(AMOUNT, provider.money.wallet().incomingMicros());
    }
}
