package io.omerta.node.page;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.rent.socket.DeskClient;
import io.omerta.node.wallet.Amount;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Pays at most once for each id of a form.
 */
final class PagePayments {
    private static final long SIGNING_NANOS = 15_000_000_000L;
    private static final long POLL_MILLIS = 100;

    private static final Pattern USED_ID = Pattern.compile("belongs to the payment of (.*); give each payment");

    private final UnaryOperator<JsonNode> node;

    /** @param node answers a command of the admin socket */
    PagePayments(UnaryOperator<JsonNode> node) {
        this.node = node;
    }

    JsonNode pay(String id, String peer, String amount) throws InterruptedException {
        if (!id.matches("[0-9a-f-]{36}")) {
            throw new NodeRefusedException("nothing was paid: a payment needs a UUID as its id");
        }
        if (peer.isEmpty()) {
            return PageServer.problem("peer", "choose the member whom you pay");
        }
        long micros;
        try {
            micros = Amount.micros(amount);
        } catch (IllegalArgumentException e) {
            return PageServer.problem("amount", String.valueOf(e.getMessage()));
        }
        JsonNode request =
                DeskClient.command("pay").put("id", id).put("peer", peer).put("amount", Amount.text(micros));
        JsonNode payment = repeatable(request);
        long began = System.nanoTime();
        while (payment.path("state").asText().equals("signing") && System.nanoTime() - began < SIGNING_NANOS) {
            Thread.sleep(POLL_MILLIS);
            payment = repeatable(request);
        }
        return payment;
    }

    /** The node says of a used id that nothing was paid, which would lead the owner to pay again. */
    private JsonNode repeatable(JsonNode request) {
        try {
            return node.apply(request);
        } catch (NodeRefusedException e) {
            Matcher earlier = USED_ID.matcher(String.valueOf(e.getMessage()));
            if (earlier.find()) {
                return PageServer.problem(
                        "amount",
                        "this form has already paid " + earlier.group(1) + "; open it again for another payment");
            }
            throw e;
        }
    }
}
