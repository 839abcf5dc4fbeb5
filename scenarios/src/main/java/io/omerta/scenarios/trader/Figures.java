package io.omerta.scenarios.trader;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.economics.nodes.api.Member;
import io.omerta.sim.economics.nodes.api.Roster;
import io.omerta.sim.economics.nodes.trader.Outsiders;
import java.util.List;

/** What a group can tell whoever steers it: its own books, the offers that it sees, and the complaints that have reached it. */
final class Figures {
    private static final double MICROS = 1e6;

    private Figures() {}

    /**
     * @param group has at least one member
     * @param period since the last decision
     */
    static ObjectNode of(Roster group, Outsiders others, Roster.Totals period, int days) {
        List<Member> members = group.members();
        long[] prices = members.stream()
                .filter(member -> member.machines() > 0)
                .mapToLong(Member::priceMicros)
                .sorted()
                .toArray();
        return Json.object()
                .put("day", group.day())
                .put("days", days)
                .put("members", members.size())
                .put(
                        "members_accused",
                        members.stream()
                                .filter(member -> member.market().complaints(member.id()) > 0)
                                .count())
                .put(
                        "holding_cr",
                        rounded(members.stream()
                                        .mapToDouble(Member::holdingMicros)
                                        .sum()
                                / MICROS))
                .put("price_cr", prices.length == 0 ? 0 : prices[(prices.length - 1) / 2] / MICROS)
                .put("other_offers", others.offers())
                .put("other_lowest_cr", others.lowestMicros() / MICROS)
                .put("other_median_cr", others.medianMicros() / MICROS)
                .put("cloud_usd", rounded(members.get(0).cloudDollars()))
                .put("jobs", period.jobs())
                .put("jobs_served", period.served())
                .put("jobs_failed", period.failed())
                .put("jobs_unaffordable", period.unaffordable())
                .put("rented_hours", rounded(period.rentedHours()))
                .put("sold_hours", rounded(period.soldHours()))
                .put("paid_cr", rounded(period.paidCredits()))
                .put("earned_cr", rounded(period.earnedCredits()))
                .put("saved_usd", rounded(period.savedDollars()));
    }

    private static double rounded(double value) {
        return Math.rint(100 * value) / 100;
    }
}
