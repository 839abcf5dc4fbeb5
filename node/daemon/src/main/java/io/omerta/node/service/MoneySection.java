package io.omerta.node.service;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.omerta.node.ops.StatusPage;
import java.util.List;
import java.util.stream.Stream;

/** The answers of {@code wallet} and {@code status} on the status page. */
final class MoneySection {
    private static final int PAYMENTS_MAX = 10;

    private MoneySection() {}

    static void addTo(StatusPage page, NodeAdmin admin, JsonNode status) {
        page.heading("Credits");
        JsonNode wallet;
        try {
            wallet = admin.answer(JsonNodeFactory.instance.objectNode().put("command", "wallet"));
        } catch (NodeRefusedException noMoney) {
            page.paragraph("This network has no money.");
            return;
        }
        if (status.path("protocol").asText().equals("v3")) {
            addV3(page, wallet, status);
        } else {
            page.table(
                    List.of("Earned", "Spent", "Free", "Locked", "Not yet confirmed"),
                    List.of(row(wallet, "earned_credits spent_credits free_credits locked_credits incoming_credits")),
                    "");
        }
    }

    private static void addV3(StatusPage page, JsonNode wallet, JsonNode status) {
        page.table(
                        List.of("Spendable", "Firm", "Locked", "From running rentals", "Waiting"),
                        List.of(row(
                                wallet,
                                "spendable_credits firm_credits locked_credits incoming_credits waiting_credits")),
                        "")
                .table(
                        List.of("Earned by lending", "Hours lent", "Spent on rentals", "Hours rented"),
                        List.of(row(wallet, "earned_credits hours_lent spent_credits hours_rented")),
                        "")
                .table(
                        List.of("Grant", "Gifts received", "Gifts given", "Fees"),
                        List.of(row(
                                wallet, "grant_credits gifts_received_credits gifts_given_credits fees_paid_credits")),
                        "")
                .table(
                        List.of("Time", "Member", "Credits", "For", "State"),
                        wallet.path("payments")
                                .valueStream()
                                .limit(PAYMENTS_MAX)
                                .map(payment -> row(payment, "since peer credits for state"))
                                .toList(),
                        "No rentals or gifts yet.")
                .paragraph("Ledger: " + status.path("ledger").asText() + ". Witnesses: "
                        + status.path("witnesses").asText() + ".");
        Stream.of("contested", "notes")
                .flatMap(key -> status.path(key).valueStream())
                .forEach(line -> page.paragraph("Note: " + line.asText() + "."));
    }

    private static List<String> row(JsonNode fields, String keys) {
        return Stream.of(keys.split(" ")).map(key -> fields.path(key).asText()).toList();
    }
}
