package io.omerta.node.account;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.importer.Payment;
import io.omerta.node.membership.NodeMembers;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.wallet.AccountJson;
import io.omerta.node.wallet.Amount;
import io.omerta.node.wallet.PastMoney;
import io.omerta.node.wallet.WalletText;
import io.omerta.protocol.money.Wallet;
import io.omerta.protocol.peer.PeerCommand;
import io.omerta.protocol.peer.v3.AccountSummary;
import io.omerta.protocol.peer.v3.PeerLedger;
import io.omerta.protocol.peer.v3.Transfer;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Value;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;

/** The answers of {@code wallet} and {@code trust}. */
public final class V3Wallet {
    private static final int LISTED_MAX = 50;
    private static final String BY_OWNER = "set by \"omerta node trust\"";

    /** Begins a {@code next} that is a place among the imported payments, and no id. */
    private static final String PLACE = "0".repeat(56);

    /** One look, so that the figures fit together. */
    private record Reading(AccountSummary account, Earnings.Sums earnings, long allowanceMicros, List<Limit> limits) {}

    /** @param trusted with the trust that admission grants */
    private record Limit(Wallet.Trusted trusted, boolean isByAdmission, boolean isByOwner) {}

    private final AccountHolder node;

    public V3Wallet(AccountHolder node) {
        this.node = node;
    }

    public ObjectNode answer() {
        Map<Hash, Long> signed = signed();
        List<PeerId> listed = new NodeMembers(node).membership().listed();
        Reading reading = node.ledger().readSynced(ledger -> {
            Wallet wallet = ledger.wallet();
            AccountSummary own = ledger.readings().account(LISTED_MAX, signed);
            return new Reading(
                    own,
                    Earnings.sums(node, ledger, own),
                    wallet.allowanceMicros(),
                    limits(ledger, wallet.trusted(), listed));
        });
        AccountJson account = new AccountJson(reading.account(), node.peerId(), node.names()::text);
        ObjectNode answer = JsonNodeFactory.instance.objectNode();
        account.addSums(answer);
        Earnings.putPaidRentals(answer, reading.earnings());
        Earnings.addFreeHours(answer, node);
        answer.put("risked_on_strangers_at_most", Amount.text(reading.allowanceMicros()));
        account.addPayments(answer);
        var unused = addPastPayments(answer, 0);
        Earnings.addRentals(answer, node);
        ArrayNode rows = answer.putArray("trust");
        reading.limits()
                .forEach(limit -> rows.addObject()
                        .put("peer", node.names().text(limit.trusted().peer()))
                        .put("trusted_for_credits", Amount.text(limit.trusted().believedMicros()))
                        .put("at_risk_credits", Amount.text(limit.trusted().atRiskMicros()))
                        .put("connected", node.isConnected(limit.trusted().peer()))
                        .put("why", why(limit)));
        node.baseWarning()
                .ifPresent(warning -> node.past().ifPresent(past -> putImported(past, answer.put("note", warning))));
        return answer;
    }

    /** What a node without a ledger has had before. */
    private void putImported(PastMoney past, ObjectNode answer) {
        past.putBalance(answer);
        ArrayNode rows = answer.putArray("trust");
        past.trust().stream()
                .limit(LISTED_MAX)
                .forEach(trust -> rows.addObject()
                        .put("peer", node.names().text(trust.peer()))
                        .put("trusted_for_credits", Amount.text(trust.micros()))
                        .put("at_risk_credits", "0")
                        .put("connected", node.isConnected(trust.peer()))
                        .put(
                                "why",
                                switch (trust.origin()) {
                                    case EARNED -> "introduced, or dealt with";
                                    case OWNER -> BY_OWNER;
                                    case CONVICTED -> "proved a liar";
                                }));
    }

    /**
     * Fills the table of payments with those from before the base.
     *
     * @param first its place among all imported payments
     * @return the place of the first one that has found no room
     */
    private OptionalInt addPastPayments(ObjectNode answer, int first) {
        PastMoney past = node.past().orElse(null);
        return past == null
                ? OptionalInt.empty()
                : node.ledger().read(ledger -> {
                    for (int place = first; place < past.payments().size(); place++) {
                        Optional<Payment> shown = PastMoney.outside(
                                ledger.node().history(), past.payments().get(place));
                        if (shown.isPresent() && answer.path("payments").size() >= LISTED_MAX) {
                            return OptionalInt.of(place);
                        }
                        shown.ifPresent(payment -> past.addRow(answer, payment, node.names()::text));
                    }
                    return OptionalInt.empty();
                });
    }

    /**
     * A part of all payments and paid rentals, the latest first. Its {@code next} is missing after the last one.
     *
     * @param from the {@code next} of the part before, or an empty text
     */
    public ObjectNode payments(String from) {
        if (!from.matches("([0-9a-f]{64})?")) {
            throw new NodeRefusedException("\"from\" is the \"next\" of an earlier answer, with 64 hexadecimal digits");
        }
        Hash first = from.isEmpty() ? null : Hash.ofHex(from);
        boolean isPast = from.startsWith(PLACE);
        List<Transfer> found = isPast
                ? List.of()
                : node.ledger().readSynced(ledger -> ledger.readings().transfers(first, LISTED_MAX + 1));
        ObjectNode answer = JsonNodeFactory.instance.objectNode();
        AccountJson.addPayments(answer, found.stream().limit(LISTED_MAX).toList(), node.peerId(), node.names()::text);
        if (found.size() > LISTED_MAX) {
            return answer.put("next", found.get(LISTED_MAX).id().toHex());
        }
        int place = isPast ? (int) Math.min(Long.parseLong(from.substring(PLACE.length()), 16), Integer.MAX_VALUE) : 0;
        addPastPayments(answer, place)
                .ifPresent(next -> answer.put("next", PLACE + HexFormat.of().toHexDigits(next)));
        return answer;
    }

    private static String why(Limit limit) {
        Wallet.Trusted trusted = limit.trusted();
        if (trusted.isLiar() || trusted.lostMicros() > 0) {
            return WalletText.why(trusted);
        }
        return limit.isByOwner()
                ? BY_OWNER
                : limit.isByAdmission()
                        ? "admitted" + (trusted.isAnchor() ? ", and an anchor" : "")
                        : WalletText.why(trusted);
    }

    /** Those with most at risk first. */
    private List<Limit> limits(PeerLedger ledger, List<Wallet.Trusted> earned, List<PeerId> listed) {
        Map<PeerId, Wallet.Trusted> peers = new LinkedHashMap<>();
        earned.forEach(trusted -> peers.put(trusted.peer(), trusted));
        listed.forEach(peer -> peers.putIfAbsent(peer, new Wallet.Trusted(peer, 0, 0, false, false, 0)));
        peers.remove(node.peerId());
        return peers.values().stream()
                .map(trusted -> limit(ledger, trusted))
                .sorted(Comparator.comparingLong(limit -> -limit.trusted().atRiskMicros()))
                .limit(LISTED_MAX)
                .toList();
    }

    private static Limit limit(PeerLedger ledger, Wallet.Trusted earned) {
        PeerId peer = earned.peer();
        boolean isByOwner = ledger.readings().hasOwnLimit(peer);
        long riskMicros = ledger.node().serving().memberRiskMicros(peer);
        long memberMicros =
                isByOwner || earned.isLiar() ? 0 : ledger.node().serving().memberSpareMicros(peer) + riskMicros;
        return new Limit(
                new Wallet.Trusted(
                        peer,
                        earned.believedMicros() + memberMicros,
                        earned.atRiskMicros() + riskMicros,
                        earned.isAnchor(),
                        earned.isLiar(),
                        earned.lostMicros()),
                memberMicros > 0,
                isByOwner);
    }

    /** What this node has signed in the sessions that it remembers, by lock. */
    private Map<Hash, Long> signed() {
        TreeMap<Hash, Long> signed = new TreeMap<>();
        node.peer().book().machines().forEach((key, machine) -> {
            if (key.transaction().equals(ShippedTransactions.METERING.id())
                    && machine.variable("lock_hash") instanceof Hash lock
                    && machine.variable("total") instanceof Value.Int total) {
                signed.put(lock, total.value());
            }
        });
        return signed;
    }

    /** Sets a peer's trust limit. */
    public ObjectNode trust(PeerId peer, String credits) {
        node.requireLedger("the trust limit is unchanged");
        long micros = V3Payments.micros(credits);
        if (node.ledger().read(own -> own.belief().isExcluded(peer))) {
            throw new NodeRefusedException(
                    node.names().text(peer) + " has provably equivocated, and cannot be trusted");
        }
        long lost = node.ledger().read(own -> own.belief().lostMicros(peer, own.nowSeconds()));
        node.command(new PeerCommand.Trust(peer, micros).toInput());
        long now = node.ledger().read(own -> own.belief().believedMicros(peer, own.nowSeconds()));
        ObjectNode answer = JsonNodeFactory.instance
                .objectNode()
                .put("peer", node.names().text(peer))
                .put("trusted_for_credits", Amount.text(now));
        return lost > 0 ? answer.put("loss_cleared_credits", Amount.text(lost)) : answer;
    }
}
