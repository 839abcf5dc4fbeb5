package io.omerta.protocol.money.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.ledger.Outcome;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** Payments in a mesh, and the balances that must follow from them. */
final class HonestPayments {
    record Payment(MoneyLock lock, int from, int to, long micros) {}

    private final MoneyMesh mesh;
    private final List<Payment> payments = new ArrayList<>();
    private final Map<Integer, Hash> lastLocks = new TreeMap<>();

    HonestPayments(MoneyMesh mesh) {
        this.mesh = mesh;
    }

    /** Locks twice the price for an hour. */
    Payment lock(int from, int to, long micros, int graceDays) {
        MoneyMesh.Node payer = mesh.nodes.get(from);
        Struct signed = payer.lock(lastLocks.get(from), to, 2 * micros, 1 + 24L * graceDays);
        assertEquals(Outcome.NEW, payer.hear(signed));
        lastLocks.put(from, mesh.id(signed));
        Payment payment = new Payment(mesh.reader.verifiedLock(signed).lock(), from, to, micros);
        payments.add(payment);
        mesh.runMinutes(1);
        return payment;
    }

    void close(Payment payment) {
        MoneyMesh.Node payer = mesh.nodes.get(payment.from);
        Hash id = payment.lock.id();
        payer.hear(mesh.nodes
                .get(payment.to)
                .writer()
                .closing(id, payment.micros, payer.writer().receipt(id, payment.micros)));
        mesh.runMinutes(1);
    }

    /** The provider shows a receipt for the price, and never closes the lock. */
    void showReceipt(Payment payment) {
        MoneyMesh.Node payer = mesh.nodes.get(payment.from);
        payer.hear(payer.writer().receipt(payment.lock.id(), payment.micros));
        mesh.runMinutes(1);
    }

    /** The provider never claims anything. */
    void abandon(Payment payment) {
        payments.set(payments.indexOf(payment), new Payment(payment.lock, payment.from, payment.to, 0));
    }

    void pay(int from, int to, long micros, int graceDays) {
        close(lock(from, to, micros, graceDays));
    }

    /** Lets a random member with money pay another that it reaches, if there are such. */
    void payAtRandom(SplittableRandom random, int graceDays) {
        MoneyMesh.Node from = mesh.nodes.get(random.nextInt(mesh.nodes.size()));
        MoneyMesh.Node to = mesh.nodes.get(random.nextInt(mesh.nodes.size()));
        long money = from.money.wallet().spendableMicros();
        if (from != to && !from.isAsleep && !to.isAsleep && from.side == to.side && money > 100_000) {
            pay(from.place, to.place, random.nextLong(money / 20, money / 2), graceDays);
        } else {
            mesh.runMinutes(2);
        }
    }

    long paidMicros() {
        return payments.stream().mapToLong(Payment::micros).sum();
    }

    int count() {
        return payments.size();
    }

    long trueMicros(int account) {
        long micros = account == 0 ? MoneyMesh.FUNDS : 0;
        for (Payment payment : payments) {
            long deposit = payment.lock.holdsStamp(mesh.nowMillis / 1000) ? mesh.terms.stampMicros() : 0;
            micros += payment.to == account ? payment.micros : payment.from == account ? -payment.micros - deposit : 0;
        }
        return micros;
    }

    /** All free money in a node's ledger. */
    long totalMicros(MoneyMesh.Node at) {
        return mesh.nodes.stream()
                .mapToLong(account -> at.money.books().own().freeMicros(account.identity.peerId()))
                .sum();
    }

    /** The wrong balances of all running nodes. */
    List<String> errors() {
        List<String> errors = new ArrayList<>();
        for (MoneyMesh.Node node : mesh.nodes) {
            for (int account = 0; account < mesh.nodes.size() && !node.isAsleep; account++) {
                long error = node.money.books().own().freeMicros(mesh.peer(account)) - trueMicros(account);
                if (error != 0) {
                    errors.add("node " + node.place + " account " + account + ": " + error);
                }
            }
        }
        return errors;
    }
}
