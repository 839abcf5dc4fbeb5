package io.omerta.sim.economics.nodes;

import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.economics.nodes.History.Period;
import io.omerta.sim.economics.nodes.History.Track;
import io.omerta.sim.economics.nodes.api.Metric;
import io.omerta.sim.record.Chart;
import io.omerta.sim.record.MetricKind;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.CurvePanel;
import io.omerta.sim.study.Panel;
import io.omerta.sim.study.StackPanel;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** The metrics and charts of a replication. A metric without a group's name covers the honest groups, unless it says otherwise. */
final class Findings {
    /** Identifier of the chart of what became of demand. */
    static final String OUTCOMES_CHART = "demand-outcomes";

    private static final int WINDOW_DAYS = 30;

    /** Two sums of the same hours may differ by less. */
    private static final double ROUNDING = 1e-6;

    /** Each wanted VM has exactly one of them. */
    private static final List<Flow> OUTCOMES =
            List.of(Flow.SERVED, Flow.FAILED, Flow.NO_MONEY, Flow.NO_SELLER, Flow.DECLINED, Flow.OUTSIDE);

    private enum Drawn {
        WINDOW(WINDOW_DAYS, "Over the " + WINDOW_DAYS + " days before each point."),
        TOTAL(Integer.MAX_VALUE, "Since the first day."),
        LEVEL(0, "");

        final int days;
        final String caption;

        Drawn(int days, String caption) {
            this.days = days;
            this.caption = caption;
        }
    }

    /** Something that is reported for each group, and charted. */
    private record Measure(
            String name,
            String label,
            String unit,
            Drawn drawn,
            Predicate<GroupSpec> applies,
            ToDoubleFunction<Period> value) {}

    private static final Measure SERVED = share("trade.served", "demand served", Flow.SERVED);
    private static final Measure NO_MONEY = share("trade.no_money", "demand without money", Flow.NO_MONEY);
    private static final Measure NO_SELLER = share("trade.no_seller", "demand without a seller", Flow.NO_SELLER);
    private static final Measure PRICE = new Measure(
            "price.median",
            "median asking price",
            "cr/h",
            Drawn.LEVEL,
            group -> group.sells() != null,
            period -> period.stocks().medianPrice());
    private static final Measure MONEY = new Measure(
            "money.per_member",
            "median money per member",
            "cr",
            Drawn.LEVEL,
            group -> true,
            period -> period.stocks().medianCredits());
    private static final Measure ISSUED = new Measure(
            "money.issued", "money issued", "cr", Drawn.TOTAL, group -> true, period -> period.of(Flow.ISSUED));
    private static final Measure GINI = new Measure(
            "money.gini",
            "Gini coefficient of money",
            "",
            Drawn.LEVEL,
            group -> !group.isAttacker(),
            period -> period.stocks().gini());
    private static final Measure WAIT = new Measure(
            "newcomer.wait",
            "newcomer's wait from first job to first VM",
            "d",
            Drawn.TOTAL,
            group -> buys(group) && group.growsTo() != null,
            period -> period.per(Flow.NEWCOMER_DAYS, Flow.NEWCOMERS_SERVED));
    private static final Measure TAKEN = new Measure(
            "attack.taken",
            "hours that attackers got less those they served",
            "h",
            Drawn.TOTAL,
            GroupSpec::isAttacker,
            period -> period.of(Flow.RENTED_HOURS) - period.of(Flow.SOLD_HOURS));

    private static final List<Measure> MEASURES = List.of(
            SERVED,
            new Measure(
                    "trade.wanted",
                    "VM rentals wanted",
                    "",
                    Drawn.WINDOW,
                    Findings::buys,
                    period -> period.of(Flow.WANTED)),
            NO_MONEY,
            NO_SELLER,
            PRICE,
            MONEY,
            ISSUED,
            new Measure(
                    "money.idle",
                    "money of members that left or never buy",
                    "%",
                    Drawn.LEVEL,
                    Findings::buys,
                    period -> 100
                            * period.stocks().idleCredits()
                            / period.stocks().credits()),
            GINI,
            new Measure(
                    "members",
                    "members",
                    "",
                    Drawn.LEVEL,
                    group -> !group.isAttacker(),
                    period -> period.stocks().members()),
            WAIT,
            new Measure(
                    "cloud.revenue",
                    "cloud revenue",
                    "$",
                    Drawn.WINDOW,
                    Findings::buys,
                    period -> period.of(Flow.CLOUD_BILL)),
            new Measure(
                    "welfare",
                    "welfare",
                    "$",
                    Drawn.TOTAL,
                    group -> !group.isAttacker(),
                    period -> period.of(Flow.SAVED) + period.of(Flow.DISCOUNT)),
            TAKEN);

    /** Only for each group of data centres. */
    private static final List<Measure> BOOKS = List.of(
            books(
                    "revenue",
                    "dollars for credits sold, and cloud bills saved",
                    "$",
                    Drawn.TOTAL,
                    period -> period.of(Flow.SAVED) + period.of(Flow.COSTS)),
            books("costs", "running and capital costs", "$", Drawn.TOTAL, period -> period.of(Flow.COSTS)),
            books("profit", "profit", "$", Drawn.TOTAL, period -> period.of(Flow.SAVED)),
            books(
                    "utilisation",
                    "VM hours sold, of those owned",
                    "%",
                    Drawn.WINDOW,
                    period -> 100 * period.per(Flow.SOLD_HOURS, Flow.OWNED_HOURS)),
            books(
                    "unsold",
                    "credits not turned into dollars",
                    "cr",
                    Drawn.LEVEL,
                    period -> period.stocks().credits()));

    private static final List<Measure> OF_GROUPS =
            Stream.concat(MEASURES.stream(), BOOKS.stream()).toList();

    private final List<Group> groups;
    private final History history;
    private final Track honest;
    private final Track attackers;
    private final List<Observation> seen = new ArrayList<>();

    Findings(List<Group> groups, History history) {
        this.groups = groups;
        this.history = history;
        this.honest = history.side(false);
        this.attackers = history.side(true);
    }

    private static boolean buys(GroupSpec group) {
        return group.buys() != null && !group.isAttacker();
    }

    private static Measure books(String name, String label, String unit, Drawn drawn, ToDoubleFunction<Period> value) {
        return new Measure("centre." + name, label, unit, drawn, group -> group.dataCentre() != null, value);
    }

    private static Measure share(String name, String label, Flow outcome) {
        return new Measure(
                name, label, "%", Drawn.WINDOW, Findings::buys, period -> 100 * period.per(outcome, Flow.WANTED));
    }

    List<Observation> observations(long nowSeconds) {
        Period all = honest.whole();
        Period hostile = attackers.whole();
        for (Measure measure : MEASURES) {
            if (measure.equals(ISSUED)) {
                add(
                        measure.name(),
                        "money issued to anybody",
                        measure.unit(),
                        all.of(Flow.ISSUED) + hostile.of(Flow.ISSUED));
            } else {
                add(measure, measure.name(), measure.label(), measure.equals(TAKEN) ? hostile : all);
            }
        }
        trade(all);
        prices(all);
        if (!attackers.groups.isEmpty()) {
            attack(hostile, nowSeconds);
        }
        for (Group group : groups) {
            Period own = history.of(group).whole();
            String name = group.spec.name();
            OF_GROUPS.stream()
                    .filter(measure -> measure.applies().test(group.spec))
                    .forEach(measure ->
                            add(measure, measure.name() + "." + name, measure.label() + " (" + name + ")", own));
            for (Metric metric : group.spec.trader().spec().metrics()) {
                add(
                        "trader." + metric.name() + "." + name,
                        metric.label() + " (" + name + ")",
                        metric.unit(),
                        group.reported.getOrDefault(metric.name(), 0.0));
            }
        }
        return seen;
    }

    private void trade(Period all) {
        add(
                "trade.served_last_year",
                "demand served in the last 365 days",
                "%",
                SERVED.value().applyAsDouble(honest.last(Population.YEAR_DAYS)));
        add("trade.served_hours", "wanted hours served", "%", 100 * all.per(Flow.SERVED_HOURS, Flow.WANTED_HOURS));
        add(
                "trade.served_hours_last_year",
                "wanted hours served in the last 365 days",
                "%",
                100 * honest.last(Population.YEAR_DAYS).per(Flow.SERVED_HOURS, Flow.WANTED_HOURS));
        add("trade.served_p10", "demand served for the member at the 10th percentile", "%", servedAtTenthPercentile());
        add("trade.moved", "rentals that changed provider", "%", 100 * all.per(Flow.MOVED, Flow.WANTED));
        add("trade.sold", "VM rentals served", "", all.of(Flow.SERVED));
        add("trade.declined", "demand that preferred the cloud", "%", 100 * all.per(Flow.DECLINED, Flow.WANTED));
        add(
                "trade.outside",
                "demand of people who quit or never joined",
                "%",
                100 * all.per(Flow.OUTSIDE, Flow.WANTED));
        add("trade.failed", "demand that a provider failed", "%", 100 * all.per(Flow.FAILED, Flow.WANTED));
        add("trade.lost_work", "work lost in failed sessions", "h", all.of(Flow.LOST_HOURS));
        add("trade.lost_pay", "paid for time not served", "cr", all.of(Flow.LOST_PAY));
        add("trade.lost_pay_max", "most time paid for and not served in a session", "s", most(honest, group ->
                (double) group.lostSecondsMax));
        add("trade.wait", "mean wait for a session", "s", all.per(Flow.WAIT_SECONDS, Flow.SESSIONS));
        add(
                "trade.wait_max",
                "longest wait for a session",
                "h",
                most(honest, group -> (double) group.waitSecondsMax / MoneyTerms.HOUR));
        add(
                "money.issued_last_year",
                "money issued to honest members in the last 365 days",
                "cr",
                honest.last(Population.YEAR_DAYS).of(Flow.ISSUED));
    }

    private double servedAtTenthPercentile() {
        double[] shares = honest.groups.stream()
                .flatMap(group -> group.identities.stream())
                .filter(member -> member.wanted > 0)
                .mapToDouble(member -> 100.0 * member.served / member.wanted)
                .sorted()
                .toArray();
        return shares.length == 0 ? Double.NaN : shares[(shares.length - 1) / 10];
    }

    private void prices(Period all) {
        add("price.paid", "mean price paid", "cr/h", all.per(Flow.PAID, Flow.RENTED_HOURS));
        add("price.changes", "prices that change overnight", "%", 100 * all.per(Flow.PRICE_CHANGES, Flow.SELLER_DAYS));
        add(
                "price.step",
                "mean size of a price change",
                "%",
                100 * StrictMath.expm1(all.per(Flow.PRICE_LOG_STEPS, Flow.PRICE_CHANGES)));
        add("price.spread", "standard deviation of log price", "", all.stocks().priceSpread());
        add(
                "cloud.price",
                "mean cloud price",
                "$/h",
                all.per(Flow.LIST_BILL, Flow.WANTED_HOURS) - all.per(Flow.DISCOUNT, Flow.WANTED_HOURS));
        add(
                "cloud.loss",
                "cloud revenue lost to the network",
                "%",
                100 * (1 - all.per(Flow.CLOUD_BILL, Flow.LIST_BILL)));
        add("exchange.volume", "credits bought for dollars", "$", all.of(Flow.EXCHANGED));
    }

    private void attack(Period hostile, long nowSeconds) {
        add("attack.rented", "hours that attackers got", "h", hostile.of(Flow.RENTED_HOURS));
        add("attack.identities", "Sybil identities", "", hostile.of(Flow.IDENTITIES));
        add("attack.fake_sales", "fake sales", "", hostile.of(Flow.FAKE_SALES));
        add("attack.issued", "money issued to attackers", "cr", hostile.of(Flow.ISSUED));
        add(
                "attack.issued_unadmitted",
                "money issued to attackers that nobody admitted",
                "cr",
                hostile.of(Flow.ISSUED_UNADMITTED));
        add(
                "attack.issued_daily_max",
                "most issued to one hostile identity in a day",
                "cr",
                most(attackers, group -> group.issuedDailyMaxMicros / Ledger.CREDIT));
        add(
                "attack.issued_max",
                "most issued to one hostile identity",
                "cr",
                most(attackers, group -> group.issuedMaxMicros / Ledger.CREDIT));
        add("attack.income", "attackers' income from sessions", "cr", hostile.of(Flow.INCOME));
        add("attack.gifts", "attackers' gifts to providers", "cr", hostile.of(Flow.GIFTS));
        add("attack.trust", "honest members' trust in attackers", "cr", trustInAttackers(nowSeconds));
    }

    /** The parts of {@code attack.taken} and {@code trade.lost_pay}, by group. */
    List<String> losses() {
        return Stream.concat(
                        losses(
                                attackers,
                                TAKEN.value(),
                                "Other members lost %2$s h of VM time to the group %1$s, which rented that much more than it served"),
                        losses(
                                honest,
                                period -> period.of(Flow.LOST_PAY),
                                "Members of the group %s lost %s cr to providers, for time that was not served"))
                .toList();
    }

    private Stream<String> losses(Track side, ToDoubleFunction<Period> amount, String sentence) {
        return side.groups.stream()
                .map(group -> Map.entry(
                        group.spec.name(),
                        amount.applyAsDouble(history.of(group).whole())))
                .filter(loss -> loss.getValue() > ROUNDING)
                .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
                .map(loss -> String.format(
                        Locale.ROOT,
                        sentence,
                        loss.getKey(),
                        new BigDecimal(loss.getValue(), new MathContext(4))
                                .stripTrailingZeros()
                                .toPlainString()));
    }

    private double trustInAttackers(long nowSeconds) {
        Set<PeerId> hostile = new TreeSet<>();
        attackers.groups.forEach(group -> group.identities.forEach(identity -> hostile.add(identity.id)));
        return honest.groups.stream()
                .flatMap(group -> group.people.stream())
                .flatMapToDouble(member -> member.belief.known().stream()
                        .filter(hostile::contains)
                        .mapToDouble(peer -> member.belief.believedMicros(peer, nowSeconds) / Ledger.CREDIT))
                .sum();
    }

    private static double most(Track track, ToDoubleFunction<Group> value) {
        return track.groups.stream().mapToDouble(value).max().orElse(0);
    }

    private void add(String name, String label, String unit, double value) {
        seen.add(new Observation(name, label, unit, value));
    }

    private void add(Measure measure, String name, String label, Period period) {
        Observation one =
                new Observation(name, label, measure.unit(), measure.value().applyAsDouble(period));
        if (measure.equals(GINI)) {
            one = one.as(MetricKind.COEFFICIENT);
        }
        seen.add(
                measure.equals(WAIT)
                        ? one.ofFinished((long) period.of(Flow.NEWCOMERS_SERVED), (long) period.of(Flow.NEWCOMERS))
                        : one);
    }

    List<Panel> panels() {
        List<Panel> panels = new ArrayList<>();
        if (honest.chartDays().length == 0) {
            return panels;
        }
        panels.addAll(outcomes());
        panels.add(panel("demand-served", "", SERVED, List.of(curve("honest members", SERVED, honest))));
        panels.add(panel("price-median", "", PRICE, List.of(curve("honest members", PRICE, honest))));
        panels.add(panel("money-per-member", "", MONEY, List.of(curve("honest members", MONEY, honest))));
        for (Measure measure : OF_GROUPS) {
            List<CurvePanel.Curve> curves = groups.stream()
                    .filter(group -> measure.applies().test(group.spec))
                    .map(group -> curve(group.spec.name(), measure, history.of(group)))
                    .toList();
            boolean isInStack = List.of(NO_MONEY, NO_SELLER).contains(measure);
            if (!isInStack && curves.size() > (List.of(SERVED, PRICE, MONEY).contains(measure) ? 1 : 0)) {
                panels.add(panel(
                        "groups-" + measure.name().replaceAll("[._]", "-"),
                        curves.size() > 1 ? " by group" : "",
                        measure,
                        curves));
            }
        }
        return panels;
    }

    private List<Panel> outcomes() {
        List<Panel> panels = new ArrayList<>(List.of(outcomes(OUTCOMES_CHART, "What became of demand", honest)));
        List<Group> buyers = groups.stream().filter(group -> buys(group.spec)).toList();
        if (buyers.size() > 1) {
            for (Group group : buyers) {
                String name = group.spec.name();
                panels.add(outcomes(
                        OUTCOMES_CHART + "-of-" + name, "What became of the demand of " + name, history.of(group)));
            }
        }
        return panels;
    }

    private static Panel outcomes(String id, String title, Track track) {
        List<CurvePanel.Curve> layers = new ArrayList<>();
        for (Flow outcome : OUTCOMES) {
            String name = outcome.name().toLowerCase(Locale.ROOT).replace('_', ' ');
            layers.add(curve(name, share(name, name, outcome), track));
        }
        return new StackPanel(new CurvePanel(
                id,
                title,
                "Share of the VMs wanted in the " + WINDOW_DAYS
                        + " days before each point. Failed: a provider broke off."
                        + " Declined: the consumer preferred the cloud. Outside: it had quit or never joined.",
                Chart.Axis.linear(Chart.VIRTUAL_TIME, "d"),
                Chart.Axis.linear("", "%"),
                track.chartDays(),
                layers,
                0,
                100,
                false));
    }

    private static CurvePanel.Curve curve(String name, Measure measure, Track track) {
        return new CurvePanel.Curve(
                name,
                track.windows(measure.drawn().days).mapToDouble(measure.value()).toArray(),
                false);
    }

    private Panel panel(String id, String suffix, Measure measure, List<CurvePanel.Curve> curves) {
        String title = Character.toUpperCase(measure.label().charAt(0))
                + measure.label().substring(1)
                + suffix;
        return new CurvePanel(
                id,
                title,
                measure.drawn().caption,
                Chart.Axis.linear(Chart.VIRTUAL_TIME, "d"),
                Chart.Axis.linear("", measure.unit()),
                honest.chartDays(),
                curves,
                measure.drawn() == Drawn.TOTAL ? Double.NEGATIVE_INFINITY : 0,
                measure.unit().equals("%") ? 100 : measure.equals(GINI) ? 1 : Double.POSITIVE_INFINITY,
                false);
    }
}
