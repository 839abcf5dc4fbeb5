package io.omerta.sim.economics.market.book;

import io.omerta.sim.record.Chart;
import io.omerta.sim.study.CountPanel;
import io.omerta.sim.study.CurvePanel;
import io.omerta.sim.study.CurvePanel.Curve;
import io.omerta.sim.study.Panel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** What a market did day by day, for charts. */
final class MarketHistory {
    private static final List<String> VOLUMES = List.of("data centres by the hour", "reserved", "volunteers");
    private static final List<String> PROVIDERS = List.of("data centres", "volunteers");
    private static final List<String> PARTIES = List.of("consumers", "data centres", "volunteers");

    private final ComputeMarket market;
    private final double[] day;
    private final double[][] price;
    private final double[][] volume;
    private final double[][] providers;
    private final double[][] surplus;
    private final ClassMarket.Volume[] yesterday;
    private Surplus surplusYesterday = Surplus.NONE;

    MarketHistory(ComputeMarket market, int days) {
        this.market = market;
        day = new double[days];
        Arrays.setAll(day, index -> index + 1);
        price = unknown(market.classes().size(), days);
        volume = unknown(VOLUMES.size(), days);
        providers = unknown(PROVIDERS.size(), days);
        surplus = unknown(PARTIES.size(), days);
        yesterday = new ClassMarket.Volume[price.length];
        Arrays.fill(yesterday, ClassMarket.Volume.NONE);
    }

    /** Curves say nothing of a day that the run does not reach. */
    private static double[][] unknown(int curves, int days) {
        double[][] values = new double[curves][days];
        for (double[] curve : values) {
            Arrays.fill(curve, Double.NaN);
        }
        return values;
    }

    void closeDay(int index) {
        for (double[] hours : volume) {
            hours[index] = 0;
        }
        for (int c = 0; c < price.length; c++) {
            ClassMarket one = market.classes().get(c);
            ClassMarket.Volume now = one.volume();
            ClassMarket.Volume before = yesterday[c];
            long sold = now.soldHours() - before.soldHours();
            // No hour sold, no price: 0 / 0.
            price[c][index] = (now.paidMicros() - before.paidMicros())
                    / (double) one.type().priceMicros()
                    / sold;
            volume[0][index] += now.firmHours() - before.firmHours();
            volume[1][index] += now.reservedHours() - before.reservedHours();
            volume[2][index] += now.homeHours() - before.homeHours();
            yesterday[c] = now;
        }
        providers[0][index] = market.count(ClassMarket::datacentresOffering);
        providers[1][index] = market.count(ClassMarket::homesOffering);
        Surplus now = market.surplus();
        surplus[0][index] = (now.consumerMicros() - surplusYesterday.consumerMicros()) / ComputeMarketModel.MICROS;
        surplus[1][index] = (now.datacentreMicros() - surplusYesterday.datacentreMicros()) / ComputeMarketModel.MICROS;
        surplus[2][index] = (now.homeMicros() - surplusYesterday.homeMicros()) / ComputeMarketModel.MICROS;
        surplusYesterday = now;
    }

    List<Panel> panels() {
        List<String> classes =
                market.classes().stream().map(one -> one.type().name()).toList();
        Surplus all = market.surplus();
        double[] totals = market.classes().stream()
                .mapToDouble(one -> one.surplus().totalMicros())
                .toArray();
        return List.of(
                curves(
                        "price",
                        "Prices",
                        "Mean price of the hours sold on a day, relative to the reference price of the class.",
                        Chart.Axis.linear("price", "of reference"),
                        classes,
                        price,
                        0),
                curves("volume", "Volume", "Hours sold on a day.", Chart.Axis.linear("hours", "h"), VOLUMES, volume, 0),
                curves(
                        "providers",
                        "Providers in the market",
                        "Providers in the market at the end of a day.",
                        Chart.Axis.linear("providers", ""),
                        PROVIDERS,
                        providers,
                        0),
                curves(
                        "surplus",
                        "Daily surplus by participant",
                        "Consumers: value of useful hours minus payments. Providers: earnings minus the cost of"
                                + " energy, idle hours and capital.",
                        Chart.Axis.linear("surplus", "$/d"),
                        PARTIES,
                        surplus,
                        Double.NEGATIVE_INFINITY),
                bars(
                        "surplus-of-all",
                        "Consumer and total surplus",
                        "Over the whole run. Total surplus is the value of useful hours minus all costs.",
                        "party",
                        List.of("consumers", "all"),
                        new double[] {all.consumerMicros(), all.totalMicros()}),
                // Tasks are worth far more than machines cost: beside consumers, providers could not be seen.
                bars(
                        "surplus-of-providers",
                        "Provider profit",
                        "Earnings over the whole run minus the cost of energy, idle hours and capital.",
                        "party",
                        PROVIDERS,
                        new double[] {all.datacentreMicros(), all.homeMicros()}),
                bars(
                        "surplus-by-class",
                        "Total surplus by hardware class",
                        "Value of useful hours less all costs, idle capital included, over the whole run.",
                        "hardware class",
                        classes,
                        totals));
    }

    private Panel curves(
            String id,
            String title,
            String caption,
            Chart.Axis y,
            List<String> names,
            double[][] values,
            double lowest) {
        List<Curve> curves = new ArrayList<>();
        for (int i = 0; i < values.length; i++) {
            curves.add(new Curve(names.get(i), values[i], false));
        }
        return new CurvePanel(
                id,
                title,
                caption,
                Chart.Axis.linear("day", "d"),
                y,
                day,
                curves,
                lowest,
                Double.POSITIVE_INFINITY,
                false);
    }

    private static Panel bars(
            String id, String title, String caption, String categoryLabel, List<String> categories, double[] micros) {
        return new CountPanel(
                id,
                title,
                caption,
                categoryLabel,
                Chart.Axis.linear("surplus", "$"),
                categories,
                "surplus",
                Arrays.stream(micros)
                        .map(each -> each / ComputeMarketModel.MICROS)
                        .toArray());
    }
}
