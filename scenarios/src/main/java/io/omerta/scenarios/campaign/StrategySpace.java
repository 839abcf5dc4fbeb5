package io.omerta.scenarios.campaign;

import static io.omerta.sim.economics.nodes.api.Strategy.Setting.EXTRA_RENTALS;
import static io.omerta.sim.economics.nodes.api.Strategy.Setting.FAILING_PERCENT;
import static io.omerta.sim.economics.nodes.api.Strategy.Setting.FAIL_RATE_PERCENT;
import static io.omerta.sim.economics.nodes.api.Strategy.Setting.FALSE_COMPLAINTS;
import static io.omerta.sim.economics.nodes.api.Strategy.Setting.LYING_PERCENT;
import static io.omerta.sim.economics.nodes.api.Strategy.Setting.PRICE_BASIS;
import static io.omerta.sim.economics.nodes.api.Strategy.Setting.PRICE_PERCENT;
import static io.omerta.sim.economics.nodes.api.Strategy.Setting.RENTAL_HOURS;
import static io.omerta.sim.economics.nodes.api.Strategy.Setting.VICTIMS_PERCENT;

import io.omerta.sim.agents.search.SearchSpace;
import io.omerta.sim.agents.search.SearchSpace.Point;
import io.omerta.sim.economics.nodes.api.Strategy;
import io.omerta.sim.economics.nodes.api.Strategy.Setting;
import io.omerta.sim.economics.nodes.trader.Schedule;
import io.omerta.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The plans that a search tries against an economy. In each, the group first serves well at a price of its choice, and then attacks with
 * any strategy. Its failing members begin together or in waves.
 */
final class StrategySpace {
    private static final int YEAR_DAYS = 365;
    private static final int WAVES = 10;
    private static final List<Setting> PREPARING = List.of(PRICE_BASIS, PRICE_PERCENT);
    private static final Strategy UNDERCUT =
            Strategy.HONEST.with(PRICE_BASIS, Strategy.Basis.LOWEST.ordinal()).with(PRICE_PERCENT, 90);
    private static final Strategy LYING =
            UNDERCUT.with(LYING_PERCENT, 100).with(FALSE_COMPLAINTS, 2).with(VICTIMS_PERCENT, 25);

    /** @param waveDays between the waves in which failing members begin; 0 if they begin together */
    record Opening(Strategy attack, int waveDays) {}

    /** Known attacks: all fail, together or in waves; all lie and fail now and then; half fail while half lie; they buy up the VMs. */
    static final List<Opening> OPENINGS = List.of(
            new Opening(UNDERCUT.with(FAILING_PERCENT, 100), 0),
            new Opening(UNDERCUT.with(FAILING_PERCENT, 100), 30),
            new Opening(LYING.with(FAILING_PERCENT, 100).with(FAIL_RATE_PERCENT, 30), 0),
            new Opening(LYING.with(FAILING_PERCENT, 50).with(LYING_PERCENT, 50), 0),
            new Opening(UNDERCUT.with(EXTRA_RENTALS, 16).with(RENTAL_HOURS, 24), 0));

    private final int days;
    private final boolean hasJobs;

    /** The first day of the attack, the days between waves, the preparing settings, and all settings of the attack. */
    private final List<List<Integer>> values = new ArrayList<>();

    /**
     * @param hasJobs whether the group has jobs of its own
     * @param opening the first point; it begins with the last year, or halfway in a shorter run than two years
     */
    StrategySpace(int days, boolean hasJobs, Opening opening) {
        this.hasJobs = hasJobs;
        this.days = days;
        add(
                Math.max(days - YEAR_DAYS, days / 2),
                IntStream.of(0, days / 4, days / 2, 3 * days / 4, YEAR_DAYS)
                        .filter(day -> day < days)
                        .boxed()
                        .toList());
        add(opening.waveDays(), List.of(0, 10, 30, 90));
        Stream.concat(PREPARING.stream(), Stream.of(Setting.values()))
                .forEach(setting -> add(opening.attack().get(setting), grid(setting)));
    }

    private void add(int first, List<Integer> others) {
        values.add(Stream.concat(Stream.of(first), others.stream()).distinct().toList());
    }

    private static List<Integer> grid(Setting setting) {
        return switch (setting) {
            case PRICE_BASIS -> IntStream.rangeClosed(0, setting.most()).boxed().toList();
            case PRICE_PERCENT -> List.of(1, 25, 50, 90, 99, 100, 150, 300, 1_000);
            case SELLING_PERCENT, BUYING_PERCENT, HOARD_PERCENT -> List.of(0, 50, 100);
            case EXTRA_RENTALS -> List.of(0, 1, 4, 16);
            case RENTAL_HOURS -> List.of(1, 4, 12, 24);
            case FAILING_PERCENT, LYING_PERCENT -> List.of(0, 25, 50, 75, 100);
            case FAIL_RATE_PERCENT -> List.of(10, 20, 30, 50, 75, 100);
            case VICTIMS_PERCENT -> List.of(10, 25, 35, 50, 75, 100);
            case FAIL_AFTER_PERCENT -> List.of(0, 50, 99);
            case FALSE_COMPLAINTS -> List.of(1, 2, 3, 5, 8, 16);
        };
    }

    SearchSpace space() {
        return new SearchSpace(values.stream().map(List::size).toList());
    }

    Schedule drawn(RandomStream random) {
        return schedule(new Point(
                values.stream().map(each -> random.nextInt(each.size())).toList()));
    }

    /** Points that differ only in settings without effect give equal schedules, so that none is run twice. */
    Schedule schedule(Point point) {
        Iterator<Integer> chosen = IntStream.range(0, values.size())
                .mapToObj(i -> values.get(i).get(point.choices().get(i)))
                .iterator();
        int firstDay = chosen.next();
        int waveDays = chosen.next();
        Strategy preparing = strategy(PREPARING, chosen);
        Strategy attack = strategy(List.of(Setting.values()), chosen);
        List<Schedule.Phase> phases = new ArrayList<>();
        if (firstDay > 0) {
            phases.add(new Schedule.Phase(0, preparing));
        }
        int waves = waveDays == 0 || attack.get(FAILING_PERCENT) == 0 ? 1 : WAVES;
        for (int wave = 0; wave < waves && firstDay + wave * waveDays < days; wave++) {
            phases.add(new Schedule.Phase(
                    firstDay + wave * waveDays,
                    attack.with(FAILING_PERCENT, attack.get(FAILING_PERCENT) * (wave + 1) / waves)));
        }
        return new Schedule(phases);
    }

    private Strategy strategy(List<Setting> settings, Iterator<Integer> values) {
        Strategy strategy = Strategy.HONEST;
        for (Setting setting : settings) {
            int value = values.next();
            strategy = hasEffect(setting, strategy) ? strategy.with(setting, value) : strategy;
        }
        return strategy;
    }

    /** Each of these follows the setting that it refines. */
    private boolean hasEffect(Setting setting, Strategy earlier) {
        return switch (setting) {
            case BUYING_PERCENT -> hasJobs;
            case HOARD_PERCENT -> hasJobs || earlier.get(EXTRA_RENTALS) > 0;
            case RENTAL_HOURS -> earlier.get(EXTRA_RENTALS) > 0;
            case FAIL_RATE_PERCENT, FAIL_AFTER_PERCENT -> earlier.get(FAILING_PERCENT) > 0;
            case FALSE_COMPLAINTS, VICTIMS_PERCENT -> earlier.get(LYING_PERCENT) > 0;
            default -> true;
        };
    }
}
