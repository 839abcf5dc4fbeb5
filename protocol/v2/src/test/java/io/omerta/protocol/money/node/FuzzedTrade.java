package io.omerta.protocol.money.node;

import static io.omerta.protocol.money.MoneyTerms.DAY;
import static io.omerta.protocol.money.MoneyTerms.HOUR;
import static io.omerta.protocol.money.node.FuzzedNetwork.RATE;
import static io.omerta.protocol.money.node.FuzzedNetwork.number;
import static io.omerta.protocol.money.node.FuzzedNetwork.peer;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.node.MoneyMesh.Node;
import io.omerta.protocol.money.statement.MoneyForms;
import io.omerta.protocol.money.statement.StatementWriter;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Honest members' rentals, through the native functions that sessions call. Forged claims arrive during them. */
final class FuzzedTrade {
    record Rental(Node consumer, Struct signed, ValueList line, TrueBalances.Entry entry) {
        Hash id() {
            return entry.lock.id();
        }
    }

    private final FuzzedNetwork network;
    private final MoneyMesh mesh;

    FuzzedTrade(FuzzedNetwork network) {
        this.network = network;
        this.mesh = network.mesh;
    }

    /** By its own ledger and in truth: a newcomer's ledger may be too high for a time. */
    long spendable(Node node) {
        return Math.min(node.money.wallet().spendableMicros(), network.truth.free(peer(node), network.nowSeconds()))
                - 3 * TrueBalances.DEPOSIT;
    }

    Node richest() {
        return Collections.max(network.running(), Comparator.comparingLong(this::spendable));
    }

    /** Empty if the consumer lacks the money or its witnesses. */
    Optional<Rental> lock(Node consumer, PeerId provider, long amount, List<Node> meters) {
        if (amount < 1_000
                || amount > spendable(consumer)
                || !(network.call(consumer, MoneyMesh.OFFER, "next_lock") instanceof Struct next)) {
            return Optional.empty();
        }
        assertTrue(number(next.get("free")) >= amount, "a member cannot lock its money");
        long now = network.nowSeconds();
        long grace = number(network.call(
                        consumer,
                        MoneyMesh.OFFER,
                        "lock_grace",
                        provider,
                        number(amount),
                        new Value.Timestamp(1000 * now)))
                / 1000;
        assertTrue(grace >= Math.min(7L, network.graceDays) * DAY, "a lock has too little grace");
        List<PeerId> witnesses = ((ValueList) next.get("witnesses")).elements(PeerId.class);
        Struct draft = consumer.writer()
                .lock(
                        (Hash) next.get("before"),
                        provider,
                        amount,
                        RATE,
                        now,
                        now + network.any(2 * HOUR, 3 * HOUR + 1, DAY) + grace,
                        witnesses,
                        witnesses.isEmpty() ? 0 : now + DAY,
                        meters.stream().map(FuzzedNetwork::peer).toList(),
                        MoneyMesh.OFFER);
        Hash id = mesh.reader.id(draft);
        ValueList line = (ValueList) next.get("line");
        List<PeerId> signers = ((ValueList) next.get("signers")).elements(PeerId.class);
        Struct signed = consumer.writer().signed(draft, List.of());
        if (!signers.isEmpty() && 1000 * now < ((Value.Timestamp) next.get("alone_from")).millis()) {
            List<Node> able = network.reachedBy(consumer).stream()
                    .filter(node -> signers.contains(peer(node))
                            && !network.audit.wasExcused(node)
                            && node.money.books().isKnown((Hash) next.get("before"))
                            && node.money
                                            .books()
                                            .freeWithMicros(
                                                    mesh.reader.lock(draft),
                                                    node.money.books().own())
                                    >= 0)
                    .toList();
            if (able.size() < 4) {
                return Optional.empty();
            }
            assertTrue(network.accepts(consumer, id, "hear_lock", signed), "a member cannot begin a lock");
            network.mayRestart(consumer);
            assertEquals(
                    Value.Absent.INSTANCE,
                    network.call(consumer, id, "next_lock"),
                    "a member would sign a conflicting lock");
            signed = consumer.writer().signed(draft, countersign(able, draft));
        }
        assertTrue(network.accepts(consumer, id, "hear_lock", signed), "a member refuses its own lock");
        return Optional.of(new Rental(consumer, signed, line, network.truth.add(mesh.reader.lock(draft))));
    }

    List<Struct> countersign(List<Node> witnesses, Struct draft) {
        List<Struct> signatures = new ArrayList<>();
        for (Node witness : witnesses) {
            if (network.call(witness, MoneyMesh.OFFER, "witness_lock", draft) instanceof Signature signature) {
                signatures.add(Struct.of(MoneyForms.WITNESS_SIGNATURE.shape(), peer(witness), signature));
            }
        }
        return signatures;
    }

    /** Between two members that reach each other, if there are such. */
    void rentAtRandom() {
        Node consumer = network.oneIn(3) ? richest() : network.anyOf(network.running());
        if (!network.reachedBy(consumer).isEmpty()) {
            rent(consumer, network.anyOf(network.reachedBy(consumer)), spendable(consumer) / network.any(1, 2, 3, 10));
        }
    }

    /** A batch job signs several locks within a second. */
    void rentMany(Node consumer) {
        Node provider = network.anyOf(network.reachedBy(consumer));
        long amount = spendable(consumer) / 10;
        List<Rental> rentals = new ArrayList<>();
        for (int left = network.graceDays == 0 ? 1 : network.any(1, 2, 4); left > 0; left--) {
            lock(consumer, peer(provider), amount, List.of()).ifPresent(rentals::add);
        }
        rentals.forEach(rental -> serve(rental, provider, List.of()));
    }

    /** Something happens while a rental is open, and a later one of its consumer is closed. */
    void rentAround(Runnable event) {
        Node consumer = richest();
        Node provider = network.anyOf(network.reachedBy(consumer));
        Optional<Rental> open = lock(consumer, peer(provider), spendable(consumer) / 4, List.of());
        rent(consumer, network.anyOf(network.reachedBy(consumer)), spendable(consumer) / 4);
        network.pass(network.any(5, 70));
        event.run();
        open.ifPresent(rental -> serve(rental, provider, List.of()));
    }

    void rent(Node consumer, Node provider, long amount) {
        List<Node> others = network.members.stream()
                .filter(node -> node != consumer && node != provider)
                .limit(5)
                .toList();
        List<Node> meters = others.size() == 5 && network.oneIn(2) ? others : List.of();
        lock(consumer, peer(provider), amount, meters).ifPresent(rental -> serve(rental, provider, meters));
    }

    private void serve(Rental rental, Node provider, List<Node> meters) {
        Hash id = rental.id();
        network.call(provider, id, "hear_line", rental.line);
        if (!network.accepts(provider, id, "hear_lock", rental.signed)) {
            return;
        }
        network.serves(provider, id);
        if (network.graceDays > 0 && network.oneIn(10)) {
            for (int minute = 0; minute < 150; minute += 10) {
                network.pass(10);
                network.serves(provider, id);
            }
        }
        long amount = rental.entry.lock.amountMicros();
        long total = network.any(amount, amount / 2, network.random.nextLong(1, amount));
        StatementWriter payer = rental.consumer.writer();
        Struct receipt = meters.isEmpty() ? payer.receipt(id, total) : metered(rental, provider, meters, total);
        for (Struct claim : List.of(payer.receipt(id, total / 2), receipt, payer.receipt(id, total / 3))) {
            assertTrue(network.accepts(provider, id, "keep_receipt", claim), "a provider refuses a receipt");
        }
        network.pass(network.any(0, 1, 20));
        forge(rental, provider, meters);
        network.mayRestart(provider);
        assertFalse(
                network.accepts(provider, MoneyMesh.OFFER, "hear_lock", rental.signed),
                "one lock pays for two sessions");
        if (network.oneIn(8)) {
            Node keeper = network.anyOf(network.reachedBy(provider));
            boolean isKept = network.accepts(keeper, id, "keep_claim", network.call(provider, id, "newest_claim", id));
            network.call(isKept ? keeper : provider, id, "show_claim", id);
            rental.entry.claimedByReceipt(total);
        } else {
            Value closing = network.call(provider, id, "own_closing", id, number(total));
            assertInstanceOf(Struct.class, closing, "a provider cannot close");
            network.mayRestart(provider);
            network.call(provider, id, "keep_receipt", payer.receipt(id, amount));
            assertEquals(
                    closing,
                    network.call(provider, id, "own_closing", id, number(total)),
                    "a provider signs two closings");
            assertFalse(network.serves(provider, id), "a provider serves a closed lock");
            network.call(provider, id, "hear_closing", closing);
            rental.entry.closed(total);
        }
        network.pass(2);
    }

    /** The third highest total or the limit decides. */
    private Struct metered(Rental rental, Node provider, List<Node> meters, long total) {
        long limit = network.any(total, 2 * total);
        long[] totals = {total / 2, total + 9, limit == total ? total + 1 : total, 0, total + 5};
        Struct count = provider.writer().count(rental.id(), total * HOUR / RATE);
        return StatementWriter.metered(
                away(rental, rental.consumer, limit),
                IntStream.range(0, 5)
                        .mapToObj(i -> meters.get(i)
                                .writer()
                                .meterTotal(rental.id(), Math.min(totals[i], rental.entry.lock.amountMicros()), count))
                        .toList());
    }

    private static Struct away(Rental rental, Node signer, long limit) {
        return signer.writer().away(rental.id(), limit, rental.entry.lock.serveUntilSeconds(), 0, 0);
    }

    /** None of these may move money or convict anybody. */
    private void forge(Rental rental, Node provider, List<Node> meters) {
        Hash id = rental.id();
        long all = rental.entry.lock.amountMicros();
        StatementWriter payer = rental.consumer.writer();
        StatementWriter payee = provider.writer();
        List<Struct> forged = new ArrayList<>(List.of(
                payee.receipt(id, all),
                payer.closing(id, 0, null),
                payee.closing(id, all, null),
                payee.closing(id, all, payer.receipt(id, 1)),
                payee.closing(id, all, payee.receipt(id, all)),
                payee.closing(id, all, payer.receipt(MoneyMesh.OFFER, all)),
                payee.signed(
                        (Struct) rental.consumer
                                .lock(network.any(id, rental.entry.lock.before()), provider.place, 1)
                                .get(0),
                        List.of())));
        if (!meters.isEmpty()) {
            Struct count = payee.count(id, all * HOUR / RATE);
            List<Struct> totals = meters.stream()
                    .map(meter -> meter.writer().meterTotal(id, all, count))
                    .toList();
            forged.add(StatementWriter.metered(away(rental, provider, all), totals));
            Struct unsigned = Struct.of(
                    MoneyForms.METER_TOTAL.shape(),
                    id,
                    peer(meters.get(2)),
                    number(all),
                    count,
                    totals.get(0).get("signature"));
            for (Struct third : List.of(
                    totals.get(0),
                    unsigned,
                    payee.meterTotal(id, all, count),
                    meters.get(2).writer().meterTotal(MoneyMesh.OFFER, all, count))) {
                forged.add(StatementWriter.metered(
                        away(rental, rental.consumer, all), List.of(totals.get(0), totals.get(1), third)));
            }
        }
        network.call(provider, id, "keep_receipt", forged.get(0));
        forged.stream().filter(statement -> network.oneIn(3)).forEach(network.anyOf(network.running())::hear);
    }
}
