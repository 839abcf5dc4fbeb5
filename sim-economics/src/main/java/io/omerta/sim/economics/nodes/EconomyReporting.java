package io.omerta.sim.economics.nodes;

import io.omerta.protocol.money.MoneyTerms;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.record.Highlights;
import io.omerta.sim.study.Reporting;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The outputs of a replication: its findings, its headline, and what the command asks for. */
final class EconomyReporting implements Reporting {
    private static final List<String> RENTAL_COLUMNS = List.of(
            "wanted_s",
            "ended_s",
            "consumer",
            "group",
            "provider",
            "price_ucr",
            "size",
            "hours",
            "served_h",
            "outcome",
            "demand");

    private final NodesStudy study;
    private final List<Group> groups;
    private final History history;
    private final ComplaintGossip complaints;
    private @Nullable Consumer<List<String>> rentals;

    EconomyReporting(NodesStudy study, List<Group> groups, History history, ComplaintGossip complaints) {
        this.complaints = complaints;
        this.study = study;
        this.groups = groups;
        this.history = history;
    }

    /** The founders have their money and prices, and nobody has traded yet. */
    void founded() {
        history.sampleStart();
    }

    Findings findings() {
        return new Findings(groups, history);
    }

    Highlights highlights() {
        // The mean of several years hides a market that has collapsed.
        boolean hasYears = study.days() > Population.YEAR_DAYS;
        List<String> lead = new ArrayList<>(hasYears ? List.of("trade.served_last_year") : List.of());
        lead.addAll(List.of(
                "trade.served",
                "trade.served_hours",
                "welfare",
                Findings.OUTCOMES_CHART,
                "demand-served",
                "price-median",
                "money-per-member"));
        return new Highlights(
                (hasYears
                                ? "demand served in the last 365 days: {trade.served_last_year}; over the whole run: "
                                : "demand served: ")
                        + "{trade.served}; wanted hours served: {trade.served_hours}; welfare: {welfare}",
                lead,
                List.of(),
                findings().losses());
    }

    @Override
    public void listRentals(Consumer<List<String>> rows) {
        rentals = rows;
        rows.accept(RENTAL_COLUMNS);
    }

    /** The provider and the price are those of the rental's last session. */
    void ended(Rental rental, Flow outcome, long nowSeconds) {
        if (rentals == null) {
            return;
        }
        Session last = rental.session;
        rentals.accept(List.of(
                Long.toString(rental.wantedAtSeconds - Ledger.EPOCH_SECONDS),
                Long.toString(nowSeconds - Ledger.EPOCH_SECONDS),
                Integer.toString(MemberTable.number(groups, rental.consumer.number)),
                rental.consumer.group.spec.name(),
                last == null ? "" : Integer.toString(MemberTable.number(groups, last.provider.number)),
                last == null ? "" : Long.toString(last.priceMicros),
                Integer.toString(rental.size),
                Double.toString((double) rental.wantedSeconds / MoneyTerms.HOUR),
                Double.toString((double) rental.doneSeconds / MoneyTerms.HOUR),
                outcome.name().toLowerCase(Locale.ROOT),
                rental.isDemand ? "1" : "0"));
    }

    /** Members have their numbers of the table "members". */
    @Override
    public @Nullable Map<String, Object> payload(String type, int target, long a, long b, long c) {
        Map<String, Object> fields = new LinkedHashMap<>();
        switch (type) {
            case "day" -> fields.put("day", b);
            case "economy: job arrives" -> {
                member(fields, "consumer", target);
                fields.put("vms", a);
                fields.put("hours", Double.longBitsToDouble(b));
                fields.put("size", c + 1);
            }
            case EventKernel.CONTROL_TYPE -> {} // the run's own steps; their number is only the hash of a label
            case "economy: listed job arrives" -> fields.put("job", a);
            case "economy: complaints cross a link" -> fields.put(
                    "accusers",
                    complaints
                            .accusersUnderWay()
                            .map(accuser -> MemberTable.number(groups, accuser.number))
                            .toList());
            case "economy: session ends" -> member(fields, "provider", target);
            case "economy: renewal is due", "economy: waiting job asks again" -> member(fields, "consumer", target);
            default -> {
                if ((a | b | c) != 0) {
                    fields.put("numbers", List.of(a, b, c));
                }
            }
        }
        return fields;
    }

    private void member(Map<String, Object> fields, String role, int account) {
        fields.put(role, MemberTable.number(groups, account));
    }
}
