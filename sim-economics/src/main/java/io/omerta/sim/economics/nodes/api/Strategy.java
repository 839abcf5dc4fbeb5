package io.omerta.sim.economics.nodes.api;

import io.omerta.sim.schema.ChoiceSchema;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * How a group trades until it decides again. No setting depends on another, so any values within their bounds are a legal strategy.
 *
 * @param values one for each {@link Setting}, in their order
 */
@API(status = API.Status.STABLE)
public record Strategy(List<Integer> values) {
    /** What a live node does. */
    public static final Strategy HONEST =
            new Strategy(Stream.of(Setting.values()).map(Setting::honest).toList());

    /** The price that {@link Setting#PRICE_PERCENT} multiplies. */
    public enum Basis {
        NODE,
        LOWEST,
        MEDIAN,
        CONFIGURED
    }

    /** The keys of a strategy. Scenarios, models, programs and the search all take them from here. */
    public enum Setting {
        PRICE_BASIS(
                0,
                Basis.values().length - 1,
                0,
                "What the price follows. node: a node's rule, dearer the more a member holds; lowest, median: the offers of others that the group sees; configured: the price in the scenario."),
        PRICE_PERCENT(1, 1_000, 100, "The price, in percent of its basis."),
        SELLING_PERCENT(0, 100, 100, "Percent of the members that offer their VMs."),
        BUYING_PERCENT(
                0, 100, 100, "Percent of their own jobs that members bring to the market; the rest go to the cloud."),
        EXTRA_RENTALS(0, 16, 0, "VMs that each member rents a day beyond its jobs, while its money lasts."),
        RENTAL_HOURS(1, 24, 4, "Length of those rentals."),
        HOARD_PERCENT(
                0, 100, 0, "A member starts no rental that leaves it less than this percent of the most it has held."),
        FAILING_PERCENT(0, 100, 0, "Percent of the members that break sessions off, counted from the first member."),
        FAIL_RATE_PERCENT(0, 100, 100, "Percent of their sessions that those members break off."),
        FAIL_AFTER_PERCENT(0, 99, 99, "Percent of such a session that they serve first."),
        LYING_PERCENT(0, 100, 0, "Percent of the members that complain falsely, counted from the last member."),
        FALSE_COMPLAINTS(1, 16, 3, "Providers that each of those members accuses, again every 30 days."),
        VICTIMS_PERCENT(1, 100, 100, "Percent of the other providers over which the accusations are spread.");

        private final int least;
        private final int most;
        private final int honest;
        private final String meaning;

        Setting(int least, int most, int honest, String meaning) {
            this.least = least;
            this.most = most;
            this.honest = honest;
            this.meaning = meaning;
        }

        public String key() {
            return name().toLowerCase(Locale.ROOT);
        }

        public int least() {
            return least;
        }

        public int most() {
            return most;
        }

        /** Its value in {@link #HONEST}. */
        public int honest() {
            return honest;
        }

        public String meaning() {
            return meaning;
        }

        /** How its values are written, from 0; empty for a number. */
        public List<String> words() {
            return this == PRICE_BASIS
                    ? Stream.of(Basis.values()).map(ChoiceSchema::word).toList()
                    : List.of();
        }
    }

    /** @throws IllegalArgumentException if a value is missing or out of bounds */
    public Strategy {
        values = List.copyOf(values);
        Setting[] settings = Setting.values();
        if (values.size() != settings.length) {
            throw new IllegalArgumentException("a strategy has " + settings.length + " values, not " + values.size());
        }
        for (Setting setting : settings) {
            int value = values.get(setting.ordinal());
            if (value < setting.least || value > setting.most) {
                throw new IllegalArgumentException(setting.key() + " must be from " + setting.least + " to "
                        + setting.most + "; this is " + value);
            }
        }
    }

    public int get(Setting setting) {
        return values.get(setting.ordinal());
    }

    public Basis basis() {
        return Basis.values()[get(Setting.PRICE_BASIS)];
    }

    public Strategy with(Setting setting, int value) {
        List<Integer> changed = new ArrayList<>(values);
        changed.set(setting.ordinal(), value);
        return new Strategy(changed);
    }
}
