package io.omerta.sim.network.session;

import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.peer.Traffic;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.observe.TrafficTimeline;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.Panel;
import io.omerta.sim.study.TimelinePanel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** What the full nodes of a run have sent, by the kinds of a live node's {@code /metrics}. */
final class TrafficMetrics {
    private final Traffic sent = new Traffic();
    private final int headerBytes;
    private TrafficTimeline timeline = emptyTimeline();
    private long beginNanos;

    TrafficMetrics(int headerBytes) {
        this.headerBytes = headerBytes;
    }

    private static TrafficTimeline emptyTimeline() {
        return new TrafficTimeline(VirtualTime.MILLISECOND, TrafficTimeline.DEFAULT_INTERVALS);
    }

    void count(long nowNanos, int from, int to, Parcel frame) {
        sent.count(frame);
        timeline.onSent(nowNanos, Traffic.kindOf(frame).ordinal(), from, to, frame.length() + headerBytes);
    }

    long messages(Traffic.Kind kind) {
        return sent.messages(kind);
    }

    void warmUpEnded(long nowNanos) {
        timeline = emptyTimeline();
        beginNanos = nowNanos;
    }

    List<Observation> observations() {
        List<Observation> all = new ArrayList<>();
        for (Traffic.Kind kind : Traffic.Kind.values()) {
            all.add(new Observation(
                    "traffic.messages." + kind.label(),
                    "messages sent: " + kind.description(),
                    "",
                    sent.messages(kind)));
            all.add(new Observation(
                    "traffic.bytes." + kind.label(), "payload sent: " + kind.description(), "B", sent.bytes(kind)));
        }
        return all;
    }

    /** The network sees one kind of message. Replaces its two traffic charts by ones with the kinds of frames. */
    Panel byKind(Panel panel, long nowNanos) {
        if (!(panel instanceof TimelinePanel whole)
                || !List.of("traffic", "bandwidth").contains(panel.id())) {
            return panel;
        }
        boolean isData = panel.id().equals("bandwidth");
        List<Traffic.Kind> kinds = Stream.of(Traffic.Kind.values())
                .filter(kind -> sent.messages(kind) > 0)
                .toList();
        double[][] amounts = kinds.stream()
                .map(kind -> Arrays.stream(
                                isData ? timeline.bytesSent(kind.ordinal()) : timeline.messagesSent(kind.ordinal()))
                        .mapToDouble(amount -> amount * (isData ? 8e-6 : 1))
                        .toArray())
                .toArray(double[][]::new);
        return new TimelinePanel(
                whole.id(),
                whole.title(),
                whole.caption() + " Without retransmissions.",
                whole.y(),
                1,
                kinds.stream().map(Traffic.Kind::label).toList(),
                timeline.widthNanos(),
                amounts,
                beginNanos,
                nowNanos);
    }
}
