package io.omerta.sim.network.club;

import io.omerta.sim.record.Chart;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.CountPanel;
import io.omerta.sim.study.Panel;
import io.omerta.sim.study.Records;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The metrics, charts and tables that describe a club and its rentals. */
record ClubReport(Club club, ClubSteward steward) {
    List<Observation> observations() {

        return Stream.concat(
                        ofTrade().stream(), club.spec.mishaps().changeMembership() ? ofMembership() : Stream.empty())
                .toList();
    }

    private Stream<Observation> ofMembership() {
        return Stream.of(
                Observation.count("club.expulsions", "expulsions", count(ClubPlan.Kind.IS_EXPELLED)),
                Observation.count(
                        "club.handovers", "handovers of the member list", count(ClubPlan.Kind.BECOMES_STEWARD)),
                Observation.count(
                        "club.stewards_lost",
                        "stewards that left without a successor",
                        club.plan.staying().get(steward.inOffice()) ? 0 : 1),
                Observation.count("rentals.cut_short", "rentals that an expulsion ended", (double)
                        club.trade.rentalsBetweenHonest().stream()
                                .filter(deal -> deal.isCutShort)
                                .count()));
    }

    private List<ClubPlan.Event> history() {
        return Stream.concat(club.plan.events().stream(), steward.done().stream())
                .sorted(Comparator.comparingInt(ClubPlan.Event::minute))
                .toList();
    }

    private List<Observation> ofTrade() {
        List<Deal> rentals = club.trade.rentalsBetweenHonest();
        double served = (double) rentals.stream().filter(deal -> deal.isServed).count();
        return List.of(
                Observation.count("club.members", "members", club.count()),
                Observation.count("club.departures", "members that left for good", count(ClubPlan.Kind.LEAVES)),
                Observation.count(
                        "club.restores",
                        "lost disks",
                        count(ClubPlan.Kind.RESTORES_BACKUP) + count(ClubPlan.Kind.RESTORES_KEYS)),
                Observation.count(
                        "club.risky_restores", "restored sole witnesses whose owners ended the wait by force", (double)
                                club.plan
                                        .members()
                                        .filter(node -> club.member(node).hasConfirmedRisk)
                                        .count()),
                Observation.count(
                        "rentals.funded",
                        "rentals between online members, with money that is a day old",
                        rentals.size()),
                Observation.count("rentals.served", "funded rentals that were served", served),
                Observation.share(
                        "rentals.served_share", "share of funded rentals that were served", served / rentals.size()),
                new Observation(
                        "rentals.earned",
                        "earnings of all members",
                        "cr",
                        rentals.stream().mapToLong(deal -> deal.earnedMicros).sum() / 1e6));
    }

    List<Observation> ofLedger() {
        List<Deal> served = club.trade.rentalsBetweenHonest().stream()
                .filter(deal -> deal.isServed)
                .toList();
        List<Deal> firsts = firstRentals();
        double[] firstSeconds = firsts.stream()
                .filter(deal -> deal.isServed)
                .mapToDouble(Deal::delaySeconds)
                .sorted()
                .toArray();
        double[] firmSeconds = served.stream()
                .filter(deal -> deal.firmNanos >= 0)
                .mapToDouble(deal -> deal.secondsUntil(deal.firmNanos))
                .sorted()
                .toArray();
        return List.of(
                Observation.count(
                        "rentals.wrong_clock",
                        "funded rentals that were not served while a party's clock was wrong",
                        (double) club.trade.rentalsBetweenHonest().stream()
                                .filter(deal -> !deal.isServed && hasWrongClock(deal))
                                .count()),
                Observation.count("rentals.first", "newcomers that tried to rent", firsts.size()),
                Observation.count(
                        "rentals.first_at_once", "newcomers whose first attempt started a VM within a second", (double)
                                Arrays.stream(firstSeconds)
                                        .filter(seconds -> seconds <= 1)
                                        .count()),
                new Observation(
                        "rentals.first_delay",
                        "median time until the provider starts a newcomer's first VM",
                        "s",
                        median(firstSeconds)),
                new Observation(
                        "rentals.first_delay_max",
                        "longest time until the provider starts a newcomer's first VM",
                        "s",
                        Arrays.stream(firstSeconds).max().orElse(Double.NaN)),
                new Observation(
                        "firm.delay",
                        "median time until a lock is firm for its provider, of those that became firm",
                        "s",
                        median(firmSeconds)),
                Observation.count(
                        "club.appointments", "stewards that the members appointed", count(ClubPlan.Kind.IS_APPOINTED)),
                Observation.count(
                        "club.witnesses_replaced",
                        "witnesses that a steward replaced",
                        count(ClubPlan.Kind.IS_REPLACED_AS_WITNESS)));
    }

    /** Each newcomer's first attempt, whether it was served or not. */
    private List<Deal> firstRentals() {
        List<Deal> rentals = club.trade.rentalsBetweenHonest();
        return IntStream.range(club.plan.founders(), club.count())
                .mapToObj(newcomer -> rentals.stream()
                        .filter(deal -> deal.consumer == newcomer)
                        .findFirst())
                .flatMap(Optional::stream)
                .toList();
    }

    /** Where a clock was wrong, the report says so: the obstacle alone would blame the provider. */
    private String failure(Deal deal) {
        return deal.failure() + (!deal.isServed && hasWrongClock(deal) ? " (a clock is wrong)" : "");
    }

    private boolean hasWrongClock(Deal deal) {
        return club.plan.events().stream()
                .anyMatch(event -> event.kind() == ClubPlan.Kind.HAS_WRONG_CLOCK
                        && deal.involves(event.member())
                        && event.minute() <= deal.minute
                        && deal.minute < event.until());
    }

    private static double median(double[] sorted) {
        return sorted.length == 0 ? Double.NaN : (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }

    private double count(ClubPlan.Kind kind) {
        return (double) history().stream().filter(event -> event.kind() == kind).count();
    }

    List<Panel> panels() {
        Map<String, Double> reasons = new TreeMap<>();
        club.trade.rentalsBetweenHonest().stream()
                .filter(deal -> !deal.isServed)
                .forEach(deal -> reasons.merge(failure(deal), 1.0, Double::sum));
        return List.of(new CountPanel(
                "rental-failures",
                "Why funded rentals were not served",
                "Rentals per club, by the first obstacle.",
                "reason",
                Chart.Axis.linear("rentals", ""),
                List.copyOf(reasons.keySet()),
                "not served",
                reasons.values().stream().mapToDouble(Double::doubleValue).toArray()));
    }

    List<Records> records() {
        List<Deal> rentals = club.trade.rentals();
        List<ClubPlan.Event> events = history();
        List<Records> tables = new ArrayList<>(List.of(
                new Records(
                                "sessions",
                                List.of("consumer", "provider", "asked_s", "paid_s", "amount_ucr", "earned_ucr"),
                                rentals.stream()
                                        .map(deal -> new double[] {
                                            deal.consumer,
                                            deal.provider,
                                            60.0 * deal.minute,
                                            deal.closedMinute == Integer.MAX_VALUE
                                                    ? Double.NaN
                                                    : 60.0 * deal.closedMinute,
                                            (double) deal.amountMicros,
                                            (double) deal.earnedMicros
                                        })
                                        .toArray(double[][]::new))
                        .withText("reason", rentals.stream().map(this::failure).toList()),
                new Records(
                                "history",
                                List.of("member", "from_s", "until_s"),
                                events.stream()
                                        .map(event -> new double[] {
                                            event.member(),
                                            60.0 * event.minute(),
                                            event.kind() == ClubPlan.Kind.LEAVES ? Double.NaN : 60.0 * event.until()
                                        })
                                        .toArray(double[][]::new))
                        .withText("event", events.stream().map(this::text).toList())));

        tables.add(new Records(
                "newcomers",
                List.of("consumer", "provider", "asked_s", "listed", "delay_s"),
                firstRentals().stream()
                        .map(deal -> new double[] {
                            deal.consumer, deal.provider, 60.0 * deal.minute, deal.isListed ? 1 : 0, deal.delaySeconds()
                        })
                        .toArray(double[][]::new)));
        return tables;
    }

    String text(ClubPlan.Event event) {
        return switch (event.kind()) {
            case JOINS ->
                (event.other() < 0 ? "founds the club" : "is invited by " + club.name(event.other())) + " ("
                        + club.plan.habit(event.member()) + (club.isHonest(event.member()) ? ")" : "; an attacker)");
            case BACKS_UP -> "makes a backup";
            case HOLIDAY -> "is on holiday";
            case LEAVES -> "leaves for good";
            case IS_EXPELLED -> "is expelled by " + club.name(event.other());
            case BECOMES_STEWARD -> "takes over the member list from " + club.name(event.other());
            case IS_APPOINTED -> "is appointed in place of the steward " + club.name(event.other());
            case IS_REPLACED_AS_WITNESS -> "is taken off the witnesses by " + club.name(event.other());
            case IS_CUT_OFF -> "is on the smaller side of a partition";
            case HAS_WRONG_CLOCK ->
                "has a clock that is " + Math.abs(event.other()) + " s " + (event.other() > 0 ? "fast" : "slow");
            case POWER_CUT -> "loses power";
            case RESTORES_BACKUP -> "loses its disk and restores the backup";
            case RESTORES_KEYS -> "loses its disk and restores its keys with an invite of " + club.name(event.other());
        };
    }
}
