package io.omerta.scenarios.builtin;

import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.wire.Value;
import io.omerta.sim.economics.money.MoneyParameters;
import io.omerta.sim.economics.policy.Levers;
import io.omerta.sim.economics.society.EconomyParameters;
import io.omerta.sim.economics.society.EconomyRules;
import io.omerta.sim.economics.society.Offer;
import io.omerta.sim.economics.society.Range;
import io.omerta.sim.economics.society.Role;
import io.omerta.sim.economics.society.Script;
import io.omerta.sim.economics.society.Society;
import io.omerta.sim.economics.society.SocietyStudy;
import io.omerta.sim.economics.trust.AccusationRules;
import io.omerta.sim.economics.trust.AgeRule;
import io.omerta.sim.economics.trust.TrustParameters;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.session.SessionEconomy;
import io.omerta.sim.network.workload.SessionsSpec;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.record.Chart.Axis;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.CurvePanel;
import io.omerta.sim.study.CurvePanel.Curve;
import io.omerta.sim.study.Panel;
import io.omerta.sim.study.ReplicationFindings;
import io.omerta.sim.study.ReplicationModel;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * The daily model of the economy beside sessions of the protocol: the same people do the same work at the same price, paid by
 * the same rules. What comes of it is compared midnight by midnight.
 *
 * <p>Rules that the protocol does not have are off: nothing is minted, nobody sells coins, and groups count as their members.
 */
final class DailyTwin implements Script {
    private static final double MILLION = 1e6;
    private static final double TRUST_FOR_AN_HOUR = 1;

    private enum Measure {
        PAID("paid", "paid to providers", "cr", SessionEconomy::paid, Society::earned),
        BURNT("burnt", "burnt", "cr", SessionEconomy::burnt, Society::burnt),
        SUPPLY("supply", "money supply", "cr", SessionEconomy::supply, Society::supply),
        TRUST("trust", "mean trust of providers", "", SessionEconomy::meanTrust, DailyTwin::meanTrust);

        private final String id;
        private final String label;
        private final String unit;
        private final ToDoubleFunction<SessionEconomy> ofSessions;
        private final ToDoubleFunction<Society> ofDays;

        Measure(
                String id,
                String label,
                String unit,
                ToDoubleFunction<SessionEconomy> ofSessions,
                ToDoubleFunction<Society> ofDays) {
            this.id = id;
            this.label = label;
            this.unit = unit;
            this.ofSessions = ofSessions;
            this.ofDays = ofDays;
        }

        /** Credits in one unit of the daily model, which counts in hours of a machine; trust has none. */
        double scale(double hourlyRate) {
            return unit.isEmpty() ? 1 : hourlyRate;
        }
    }

    private final SessionsSpec spec;
    private final SessionEconomy sessions;
    private final double hourlyRate;
    private final double[][] bySessions;
    private final double[][] byDays;
    private final ReplicationModel model;

    DailyTwin(SessionsSpec spec, SessionEconomy sessions, EventKernel kernel, RandomStreams streams) {
        int midnights = spec.daily().days() + 1;
        this.spec = spec;
        this.sessions = sessions;
        this.hourlyRate = spec.arrivals().hourlyRateMicros() / MILLION;
        this.bySessions = new double[Measure.values().length][midnights];
        this.byDays = new double[Measure.values().length][midnights];
        this.model = study().model(kernel, streams);
    }

    private SocietyStudy study() {
        Value k = ShippedTransactions.SETTLEMENT.among(spec.protocol().known()).parameter("K_PAYMENT_PPM");
        double paymentK = ((Value.Int) k).value() / MILLION;
        Levers levers = Levers.PUBLISHED.withPaymentK(paymentK).withIsolationThreshold(1);
        return new SocietyStudy(
                this,
                spec.daily().days() + 2, // a day is looked at on the next one, the last one too
                null,
                EconomyRules.CONNECTED.withAge(AgeRule.DERATES_BY_SALES),
                levers,
                new EconomyParameters(
                        TrustParameters.PUBLISHED.withBaseCredit(TRUST_FOR_AN_HOUR),
                        AccusationRules.PUBLISHED,
                        MoneyParameters.DOCUMENTED.withoutMint(spec.accounts().balanceMicros() / MILLION / hourlyRate)),
                SocietyStudy.Against.NOTHING);
    }

    void start() {
        model.start();
    }

    @Override
    public String name() {
        return "sessions";
    }

    /** Identities have the numbers of the nodes. */
    @Override
    public void begin(Society society) {
        int[] providers = sessions.providers();
        for (int node = 0; node < sessions.nodes(); node++) {
            boolean provides = Arrays.binarySearch(providers, node) >= 0;
            society.keepCoins(society.join(provides ? Role.PROVIDER : Role.CONSUMER));
        }
    }

    /** The sessions of yesterday are known at midnight; what came of those before them, the society has found out since. */
    @Override
    public void day(Society society, int day) {
        for (Measure measure : Measure.values()) {
            if (day > 0) {
                byDays[measure.ordinal()][day - 1] = measure.scale(hourlyRate) * measure.ofDays.applyAsDouble(society);
            }
            if (day < bySessions[measure.ordinal()].length) {
                bySessions[measure.ordinal()][day] = measure.ofSessions.applyAsDouble(sessions);
            }
        }
        if (day > 0) {
            for (SessionEconomy.Work work : sessions.begunOn(day - 1)) {
                Range hours = Range.exactly((double) work.nanos() / VirtualTime.HOUR);
                society.sell(
                        work.provider(),
                        new Offer(Range.exactly(1), hours, Range.exactly(1)),
                        List.of(work.consumer()));
            }
        }
    }

    private static double meanTrust(Society society) {
        return society.members(Role.PROVIDER).stream()
                .mapToDouble(society::trust)
                .average()
                .orElse(Double.NaN);
    }

    List<Observation> observations() {
        return Arrays.stream(Measure.values())
                .flatMap(measure -> {
                    double daily = last(byDays[measure.ordinal()]);
                    double ratio = daily / last(bySessions[measure.ordinal()]);
                    return List.of(
                            new Observation(
                                    "daily." + measure.id, measure.label + ", in the daily model", measure.unit, daily),
                            new Observation(
                                    "bridge." + measure.id,
                                    measure.label + ", ratio of the daily model to sessions",
                                    "",
                                    ratio))
                            .stream();
                })
                .toList();
    }

    private static double last(double[] values) {
        return values[values.length - 1];
    }

    List<Panel> panels() {
        return Arrays.stream(Measure.values())
                .filter(measure -> measure != Measure.SUPPLY)
                .map(this::panel)
                .toList();
    }

    private Panel panel(Measure measure) {
        double[] days = new double[bySessions[0].length];
        Arrays.setAll(days, day -> day);
        return new CurvePanel(
                "bridge-" + measure.id,
                "Two models of one economy: " + measure.label,
                "The same work, simulated session by session with the protocol's state machines, and in daily steps.",
                Axis.linear("day", "d"),
                Axis.linear(measure.label, measure.unit),
                days,
                List.of(
                        new Curve("sessions", bySessions[measure.ordinal()], false),
                        new Curve("daily model", byDays[measure.ordinal()], false)),
                0,
                Double.POSITIVE_INFINITY,
                false);
    }

    List<ReplicationFindings.Check> checks() {
        return model.checks();
    }
}
