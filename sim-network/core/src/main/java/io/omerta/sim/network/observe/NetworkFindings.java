package io.omerta.sim.network.observe;

import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.Accounting;
import io.omerta.sim.network.DropReason;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.Traffic;
import io.omerta.sim.network.region.Region;
import io.omerta.sim.network.transport.ReliableTransport;
import io.omerta.sim.record.Chart;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.CountPanel;
import io.omerta.sim.study.MatrixPanel;
import io.omerta.sim.study.Panel;
import io.omerta.sim.study.ReplicationFindings.Check;
import io.omerta.sim.study.TimelinePanel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.apiguardian.api.API;

/** What every replication says of its network, whatever its nodes do. */
@API(status = API.Status.STABLE)
public final class NetworkFindings {
    /** The id of the check that no message has vanished. */
    @API(status = API.Status.INTERNAL)
    public static final String ACCOUNTING = "accounting";

    private final Network network;
    private final DelayStatistics delays;
    private final NodesUp up;
    private final TrafficTimeline timeline =
            new TrafficTimeline(VirtualTime.MILLISECOND, TrafficTimeline.DEFAULT_INTERVALS);

    private Totals warmUp = Totals.NONE;
    private long beginNanos;

    /**
     * Counts of all kinds of message together.
     *
     * @param dropped by reason
     */
    private record Totals(long sent, long copies, long bytes, List<Long> dropped) {
        static final Totals NONE = new Totals(0, 0, 0, Collections.nCopies(DropReason.values().length, 0L));

        double dropRate() {
            return (double) dropped.stream().mapToLong(Long::longValue).sum() / (sent + copies);
        }
    }

    public NetworkFindings(Network network) {
        this.network = network;
        this.delays = new DelayStatistics(network.population());
        this.up = new NodesUp(network);
    }

    /** Begins to observe: at the end of the warm-up. */
    public void begin() {
        network.addObserver(delays);
        network.addObserver(timeline);
        beginNanos = network.kernel().now();
        if (beginNanos > 0) {
            warmUp = observed();
            Optional.ofNullable(network.transport()).ifPresent(ReliableTransport::resetCounts);
        }
    }

    /** What the network has counted since the warm-up. */
    private Totals observed() {
        return new Totals(
                sum(Traffic::sent) - warmUp.sent(),
                sum(Traffic::duplicated) - warmUp.copies(),
                sum(Traffic::bytesSent) - warmUp.bytes(),
                Arrays.stream(DropReason.values())
                        .map(reason -> sum(traffic -> traffic.dropped(reason))
                                - warmUp.dropped().get(reason.ordinal()))
                        .toList());
    }

    private long sum(ToLongFunction<Traffic> count) {
        return network.traffic().stream().mapToLong(count).sum();
    }

    /** Single values so far: of messages since the warm-up, of events since the beginning. A copy is dropped like any message. */
    public List<Observation> observations() {
        Totals totals = observed();
        EventKernel kernel = network.kernel();
        DelayDistribution all = delays.all();
        List<Observation> observations = new ArrayList<>(List.of(
                Observation.count("network.sent", "messages sent", totals.sent()),
                new Observation("network.bytes_sent", "data sent", "MB", totals.bytes() / 1e6),
                Observation.share(
                        "network.drop_rate",
                        "share of messages dropped",
                        totals.sent() == 0 ? Double.NaN : totals.dropRate()),
                new Observation("network.delay_mean", "mean delay of a message", "ms", all.meanNanos() / 1e6),
                new Observation(
                        "network.delay_p99",
                        "99th percentile of the delay",
                        "ms",
                        all.count() == 0 ? Double.NaN : all.quantileNanos(0.99) / 1e6),
                Observation.count("run.events", "events executed", kernel.executed()),
                new Observation("run.virtual_time", "virtual time at the end", "s", kernel.now() / 1e9)));
        Optional.ofNullable(network.transport()).ifPresent(transport -> observations.addAll(transport.observations()));
        return observations;
    }

    /** Shares of charts. */
    public List<Panel> panels() {
        return List.of(
                up.panel(),
                traffic(
                        "traffic",
                        "Messages over time",
                        "Messages sent, by kind",
                        Chart.Axis.linear("messages", "1/s"),
                        1,
                        timeline::messagesSent),
                traffic(
                        "bandwidth",
                        "Data over time",
                        "Data sent, by kind of message",
                        Chart.Axis.linear("data", "Mbit/s"),
                        8e-6,
                        timeline::bytesSent),
                drops(),
                delayMap(),
                new RegionDelayPanel("delay-by-region", regionNames(), delays.packed()));
    }

    private List<String> regionNames() {
        List<Region> regions = network.population().preset().regions();
        return delays.regionKeys().size() < regions.size()
                ? delays.regionKeys()
                : regions.stream().map(Region::name).toList();
    }

    private interface AmountsOfKind {
        long[] of(int kind);
    }

    private Panel traffic(
            String id, String title, String what, Chart.Axis y, double unit, AmountsOfKind amountsOfKind) {
        List<String> kinds = new ArrayList<>();
        List<double[]> amounts = new ArrayList<>();
        List<Traffic> traffic = network.traffic();
        for (int kind = 0; kind < traffic.size(); kind++) {
            kinds.add(traffic.get(kind).kind());
            amounts.add(Arrays.stream(amountsOfKind.of(kind))
                    .mapToDouble(amount -> amount * unit)
                    .toArray());
        }
        String caption = what + (beginNanos > 0 ? ", after the warm-up" : "")
                + "; mean over the replications that had not ended.";
        return new TimelinePanel(
                id,
                title,
                caption,
                y,
                1,
                kinds,
                timeline.widthNanos(),
                amounts.toArray(double[][]::new),
                beginNanos,
                network.kernel().now());
    }

    private Panel drops() {
        List<String> reasons =
                Arrays.stream(DropReason.values()).map(DropReason::label).toList();
        double[] counts =
                observed().dropped().stream().mapToDouble(Long::doubleValue).toArray();
        return new CountPanel(
                "drops",
                "Messages dropped, by reason",
                "Mean over replications, with a confidence interval if there are several.",
                "reason",
                Chart.Axis.linear("messages", ""),
                reasons,
                "dropped",
                counts);
    }

    private Panel delayMap() {
        List<String> names = regionNames();
        double[][] mean = new double[names.size()][names.size()];
        for (int from = 0; from < names.size(); from++) {
            for (int to = 0; to < names.size(); to++) {
                DelayDistribution pair = delays.between(from, to);
                mean[from][to] = pair.count() == 0 ? Double.NaN : pair.meanNanos() / 1e6;
            }
        }
        return new MatrixPanel(
                "delay-map",
                "Mean delay between regions",
                "From sending to arrival, all kinds of messages; mean over replications.",
                "from",
                "to",
                "mean delay",
                "ms",
                names,
                names,
                mean);
    }

    /** Properties that hold in every replication, or the simulator is wrong. */
    public List<Check> checks() {
        Accounting books = network.accounting();
        return List.of(new Check(
                ACCOUNTING,
                "every message sent, duplicates included, was delivered, was dropped or is in flight",
                books.balances(),
                books.sent() + " sent + " + books.duplicated() + " duplicates = " + books.delivered() + " delivered + "
                        + books.dropped() + " dropped + " + books.inFlight() + " in flight"));
    }
}
