package io.omerta.sim.economics.market.posted;

import io.omerta.sim.economics.study.StepLoop;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.MatrixPanel;
import io.omerta.sim.study.Panel;
import io.omerta.sim.study.ReplicationModel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;

/** One replication of a {@link CloudSweepStudy}: every cell with the same luck. */
final class CloudSweepModel implements ReplicationModel {
    /** The publication gives no bounds; no cell is near these. */
    private static final double HARMLESS_LOSS_PERCENT = 10;

    private static final double SERIOUS_LOSS_PERCENT = 30;

    private static final List<TaskValues> LAWS = List.of(TaskValues.values());

    private static final List<String> VALUES =
            LAWS.stream().map(ChoiceSchema::word).toList();

    private final List<CloudSweepStudy.Row> rows;
    private final MarketPair[][] markets;
    private final StepLoop hours;

    CloudSweepModel(CloudSweepStudy study, EventKernel kernel, RandomStreams streams) {
        rows = study.rows();
        markets = new MarketPair[rows.size()][VALUES.size()];
        for (int row = 0; row < markets.length; row++) {
            for (int column = 0; column < VALUES.size(); column++) {
                markets[row][column] = MarketPair.of(study.cell(rows.get(row), LAWS.get(column)), streams);
            }
        }
        hours = new StepLoop(kernel, "hour", VirtualTime.HOUR, study.hours(), this::hour);
    }

    @Override
    public void start() {
        hours.start();
    }

    private long hour(int hour) {
        long digest = 0;
        for (MarketPair[] row : markets) {
            for (MarketPair cell : row) {
                digest = 31 * digest + cell.hour();
            }
        }
        return digest;
    }

    @Override
    public boolean finished() {
        return hours.finished();
    }

    @Override
    public String undone() {
        return hours.undone();
    }

    private int count(Predicate<MarketPair> condition) {
        return (int)
                Arrays.stream(markets).flatMap(Arrays::stream).filter(condition).count();
    }

    @Override
    public List<Observation> observations() {
        int cells = rows.size() * VALUES.size();
        int creation = count(cell -> !cell.fallsBy(Outcome.DATACENTRE_PROFIT, HARMLESS_LOSS_PERCENT));
        int cannibalisation = count(cell -> cell.fallsBy(Outcome.DATACENTRE_PROFIT, SERIOUS_LOSS_PERCENT));
        List<Observation> seen = new ArrayList<>(List.of(
                new Observation("cells", "cells of the sweep", "", cells),
                new Observation(
                        "cells.creation", "cells in which data centres earn as before: value creation", "", creation),
                new Observation(
                        "cells.neutral",
                        "cells in which data centres earn somewhat less: neutral",
                        "",
                        cells - creation - cannibalisation),
                new Observation(
                        "cells.cannibalisation",
                        "cells in which data centres earn far less: cannibalisation",
                        "",
                        cannibalisation),
                new Observation(
                        "cells.surplus",
                        "cells in which total surplus rises",
                        "",
                        count(cell -> cell.rises(Outcome.SURPLUS))),
                new Observation(
                        "cells.surplus_all",
                        "cells in which total surplus rises, idle capital charged",
                        "",
                        count(cell -> cell.rises(Outcome.SURPLUS_ALL)))));
        for (int row = 0; row < markets.length; row++) {
            for (int column = 0; column < VALUES.size(); column++) {
                for (Outcome outcome : Outcome.MAIN) {
                    seen.add(new Observation(
                            outcome.metric() + "." + rows.get(row).name() + "." + VALUES.get(column),
                            "change of " + outcome.title() + ", "
                                    + rows.get(row).title() + ", " + VALUES.get(column),
                            "%",
                            markets[row][column].change(outcome)));
                }
            }
        }
        return seen;
    }

    @Override
    public List<Panel> panels() {
        return Outcome.MAIN.stream().<Panel>map(this::panel).toList();
    }

    private Panel panel(Outcome outcome) {
        double[][] changes = new double[markets.length][VALUES.size()];
        for (int row = 0; row < markets.length; row++) {
            for (int column = 0; column < VALUES.size(); column++) {
                changes[row][column] = markets[row][column].change(outcome);
            }
        }
        return new MatrixPanel(
                outcome.metric().replace('_', '-'),
                "Effect of home providers: " + outcome.title(),
                "Mean change against data centres alone. Rows: number of consumers, and hours between checkpoints.",
                "demand",
                "value of compute",
                "change",
                "%",
                rows.stream().map(CloudSweepStudy.Row::title).toList(),
                VALUES,
                changes);
    }
}
