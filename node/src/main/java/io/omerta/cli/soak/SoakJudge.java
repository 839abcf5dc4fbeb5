package io.omerta.cli.soak;

import io.omerta.cli.soak.Renters.Lease;
import io.omerta.cli.soak.SoakPlan.Order;
import io.omerta.node.devnet.Devnet;
import io.omerta.node.wallet.Amount;
import io.omerta.protocol.peer.v3.Transfer;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Holds what the owners have asked and were told against what a node has on its disk.
 *
 * @param asked all payments that may have been signed
 * @param acknowledged those that were, with their statements
 * @param billsMicros of the leases that have ended
 */
record SoakJudge(
        List<PeerId> ids,
        Set<Order> asked,
        Map<Order, Hash> acknowledged,
        Set<Lease> leases,
        Map<Lease, Long> billsMicros,
        Findings findings) {
    private record Key(boolean isLock, PeerId payer, PeerId payee, long micros) {
        static Key of(Transfer transfer) {
            return new Key(transfer.lease() != null, transfer.payer(), transfer.payee(), transfer.amountMicros());
        }
    }

    /** A payer acknowledges only what is on its disk, so this holds at any moment, and before a neighbour can help out. */
    void checkOwnPayments(int node, Books books) {
        Set<Hash> held = books.transfers().stream().map(Transfer::id).collect(Collectors.toSet());
        acknowledged.forEach((order, statement) -> {
            if (order.payer() == node && !held.contains(statement)) {
                findings.violated(
                        Payers.subject(order), "is lost: it was acknowledged, but is not on its payer's disk");
            }
        });
    }

    /** @param isSettled whether all nodes had one ledger, so that what this one lacks is not merely on its way */
    void check(int node, Books books, boolean isSettled) {
        checkOwnPayments(node, books);
        String where = " in the history of " + Devnet.name(node);
        Map<Key, List<Transfer>> left =
                new HashMap<>(books.transfers().stream().collect(Collectors.groupingBy(Key::of)));
        for (Order order : asked) {
            String subject = Payers.subject(order);
            List<Transfer> found = take(left, key(false, order.payer(), order.payee(), order.micros()), subject, where);
            Hash statement = acknowledged.get(order);
            if (isSettled
                    && statement != null
                    && found.stream()
                            .noneMatch(each -> each.id().equals(statement)
                                    && each.paidMicros() == order.micros()
                                    && each.state() == Transfer.State.FIRM)) {
                findings.violated(subject, "is lost: it was acknowledged, but is no firm payment" + where);
            }
        }
        for (Lease lease : leases) {
            Key key = key(true, lease.consumer(), lease.provider(), lease.lockMicros());
            long paidMicros = take(left, key, lease.subject(), where).stream()
                    .mapToLong(Transfer::paidMicros)
                    .sum();
            Long billMicros = billsMicros.get(lease);
            if (isSettled && billMicros != null && billMicros != paidMicros) {
                findings.violated(
                        lease.subject(),
                        "has cost " + Amount.text(billMicros) + " credits, but pays " + Amount.text(paidMicros)
                                + where);
            }
        }
        left.values().stream()
                .flatMap(List::stream)
                .forEach(each ->
                        findings.violated("statement " + each.id().toHex(), "pays what nobody has asked" + where));
        checkBalances(books, where);
    }

    private Key key(boolean isLock, int payer, int payee, long micros) {
        return new Key(isLock, ids.get(payer), ids.get(payee), micros);
    }

    /** A second statement is a fault even if it pays nothing: its signer has forgotten the first. */
    private List<Transfer> take(Map<Key, List<Transfer>> left, Key key, String subject, String where) {
        List<Transfer> found = Objects.requireNonNullElse(left.remove(key), List.of());
        if (found.size() > 1) {
            findings.violated(subject, "is doubled: it has " + found.size() + " statements" + where);
        }
        return found;
    }

    private void checkBalances(Books books, String where) {
        Map<PeerId, Long> movedMicros = new HashMap<>();
        for (Transfer transfer : books.transfers()) {
            movedMicros.merge(transfer.payer(), -transfer.costMicros(), Long::sum);
            movedMicros.merge(transfer.payee(), transfer.paidMicros(), Long::sum);
        }
        books.accounts().forEach((id, account) -> {
            long dueMicros =
                    account.grantMicros() + movedMicros.getOrDefault(id, 0L) - account.counted() * books.feeMicros();
            if (account.balanceMicros() != dueMicros) {
                findings.violated(
                        "the balance of " + Devnet.name(ids.indexOf(id)),
                        "is " + Amount.text(account.balanceMicros()) + " credits" + where
                                + ", but its grant, payments and fees come to " + Amount.text(dueMicros));
            }
        });
    }
}
