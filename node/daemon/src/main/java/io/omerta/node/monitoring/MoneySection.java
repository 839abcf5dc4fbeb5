package io.omerta.node.monitoring;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.node.admin.NodeAdmin;
import io.omerta.node.api.LedgerRequests;
import io.omerta.node.ops.StatusPage;
import io.omerta.node.wallet.AccountJson;
import java.util.List;
import java.util.stream.Stream;

/** The answers of {@code earnings}, {@code wallet} and {@code status} on the status page. */
final class MoneySection {
    private static final int PAYMENTS_MAX = 10;

    private MoneySection() {}

    static void addTo(StatusPage page, NodeAdmin admin, JsonNode status) {
        JsonNode earnings = admin.answer(new LedgerRequests.Earned());
        page.heading("Credits")
                .table(
                        List.of("Earned by lending", "Hours lent", "Spent on rentals", "Hours rented"),
                        List.of(List.of(
                                earnings.path("lending_credits").asText(),
                                AccountJson.hours(earnings.path("seconds_lent").asLong()),
                                earnings.path("renting_credits").asText(),
                                AccountJson.hours(earnings.path("seconds_used").asLong()))),
                        "");
        addWallet(page, admin.answer(new LedgerRequests.Wallet()), status);
        page.heading("Recent rentals")
                .table(
                        List.of("Since", "VM was", "Member", "Seconds", "Credits"),
                        earnings.path("rentals")
                                .valueStream()
                                .limit(PAYMENTS_MAX)
                                .map(MoneySection::rental)
                                .toList(),
                        "None yet.");
    }

    private static List<String> rental(JsonNode rental) {
        return List.of(
                rental.path("since").asText(),
                rental.path("direction").asText(),
                (rental.path("short_id").asText() + " " + rental.path("name").asText()).strip(),
                rental.path("seconds").asText() + (rental.path("running").asBoolean() ? " so far" : ""),
                rental.path("free").asBoolean()
                        ? "free"
                        : rental.path("credits").asText());
    }

    private static void addWallet(StatusPage page, JsonNode wallet, JsonNode status) {
        page.table(
                        List.of("Spendable", "Firm", "Locked", "From running rentals", "Waiting"),
                        List.of(row(
                                wallet,
                                "spendable_credits firm_credits locked_credits incoming_credits waiting_credits")),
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
