package io.omerta.cli.soak;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.cli.soak.SoakPlan.Order;
import io.omerta.node.api.LedgerRequests;
import io.omerta.node.devnet.Devnet;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.socket.DeskClient;
import io.omerta.node.wallet.Amount;
import io.omerta.protocol.wire.Hash;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Pays as a script does with {@code omerta node pay --id}: it repeats the request until the answer is "paid". For any thread. */
final class Payers {
    private final SoakNodes nodes;
    private final Patience patience;
    private final Findings findings;

    private final Set<Order> asked = ConcurrentHashMap.newKeySet();
    private final Map<Order, Hash> acknowledged = new ConcurrentHashMap<>();
    private final Map<Order, String> obstacles = new ConcurrentHashMap<>();
    private final AtomicInteger retried = new AtomicInteger();
    private final AtomicInteger paidUnanswered = new AtomicInteger();
    private final AtomicInteger toStrangers = new AtomicInteger();

    Payers(SoakNodes nodes, Patience patience, Findings findings) {
        this.nodes = nodes;
        this.patience = patience;
        this.findings = findings;
    }

    /** Returns whether the payment is acknowledged. One that is already must be known to its node. */
    boolean pay(Order order) throws InterruptedException {
        asked.add(order);
        boolean isPaid = patience.suffices(() -> ask(order));
        if (!isPaid) {
            findings.doubt(subject(order) + " got no answer \"paid\": " + obstacles.get(order));
        }
        return isPaid;
    }

    private boolean ask(Order order) {
        JsonNode answer;
        try {
            answer = DeskClient.ask(
                    nodes.folder(order.payer()).machineSocket(),
                    new LedgerRequests.Pay(
                            nodes.ids().get(order.payee()).toHex(), Amount.text(order.micros()), order.id()));
        } catch (IOException | RentException e) {
            obstacles.put(order, String.valueOf(e.getMessage()));
            return false;
        }
        if (!answer.path("state").asText().equals("paid")) {
            obstacles.put(order, answer.toString());
            return false;
        }
        Hash statement = Hash.ofHex(answer.path("statement").asText());
        boolean wasPaid = answer.path("paid_before").asBoolean();
        Hash earlier = acknowledged.putIfAbsent(order, statement);
        if (earlier == null) {
            retried.addAndGet(obstacles.containsKey(order) ? 1 : 0);
            paidUnanswered.addAndGet(wasPaid ? 1 : 0);
            toStrangers.addAndGet(answer.path("payee_connected").asBoolean() ? 0 : 1);
        } else if (!wasPaid || !earlier.equals(statement)) {
            findings.violated(subject(order), "was acknowledged, and made anew when its id was repeated");
        }
        return true;
    }

    static String subject(Order order) {
        return "payment " + order.id() + " of " + Devnet.name(order.payer()) + " to " + Devnet.name(order.payee());
    }

    SoakReport.Payments figures(int planned) {
        return new SoakReport.Payments(
                planned, acknowledged.size(), retried.get(), paidUnanswered.get(), toStrangers.get());
    }

    /** Each of these may have been signed. */
    Set<Order> asked() {
        return Set.copyOf(asked);
    }

    /** With the statement that the first answer has named. */
    Map<Order, Hash> acknowledged() {
        return new HashMap<>(acknowledged);
    }
}
