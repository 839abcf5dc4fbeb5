package io.omerta.scenarios.hunt;

import static io.omerta.scenarios.hunt.FaultDraws.text;

import io.omerta.sim.network.disk.DiskFault;
import io.omerta.sim.network.disk.Unflushed;
import io.omerta.sim.network.fault.ChosenFault;
import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.network.fault.NodeSelector;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.text.Resolved;
import java.math.BigDecimal;
import java.util.List;

/** Writes the faults that rules cause as a scenario states them. */
final class FaultText {
    private FaultText() {}

    /** In flow style. */
    static String of(Fault fault) {
        String times = ", at: " + text(fault.at())
                + (fault.duration() == Fault.FOREVER ? "" : ", duration: " + text(fault.duration()));
        String place = times + ", nodes: " + nodes(fault.nodes());
        return "{type: "
                + switch (fault) {
                    case Fault.Partition cut ->
                        "partition" + times + ", groups: "
                                + cut.groups().stream().map(FaultText::nodes).toList()
                                + (cut.shape() == Fault.PartitionShape.ONE_WAY ? ", shape: one-way" : "")
                                + losses(cut, cut.inFlight());
                    case Fault.Crash crash -> "crash" + place + losses(crash, crash.inFlight());
                    case Fault.Pause _ -> "pause" + place;
                    case Fault.Clog _ -> "clog" + place;
                    case Fault.Slow slow -> "slow" + place + ", processing_delay: " + text(slow.processingDelay());
                    case Fault.Loss loss -> "loss" + place + probability(loss.probability());
                    case Fault.Duplicate twice -> "duplicate" + place + probability(twice.probability());
                    case Fault.Reorder late ->
                        "reorder" + place + probability(late.probability()) + ", max_delay: " + text(late.maxDelay());
                    case Fault.Clock clock -> "clock" + place + error(clock);
                    case DiskFault disk ->
                        "disk" + place
                                + (disk.unflushed() == Unflushed.ANY
                                        ? ""
                                        : ", unflushed: " + ChoiceSchema.word(disk.unflushed()))
                                + (disk.flushNanos() == DiskFault.USUAL_TIME
                                        ? ""
                                        : ", flush_time: " + text(disk.flushNanos()));
                    case ChosenFault.DropMessage lost -> "drop-message" + path(lost) + times;
                    case ChosenFault.DelayMessage late -> "delay-message" + path(late) + delay(late.delay()) + times;
                    case ChosenFault.DuplicateMessage twice ->
                        "duplicate-message" + path(twice) + delay(twice.delay()) + times;
                    case ChosenFault.CrashAfter crash ->
                        "crash-after" + place + ", step: " + ChoiceSchema.word(crash.step()) + choice("names", crash)
                                + (crash.lagNanos() == 0 ? "" : ", lag: " + text(crash.lagNanos()))
                                + ", downtime: " + text(crash.downtimeNanos()) + losses(crash, crash.inFlight());
                    default -> throw new IllegalArgumentException("no rule causes " + fault);
                }
                + "}";
    }

    private static String nodes(NodeSelector nodes) {
        return switch (nodes) {
            case NodeSelector.Ids named -> quoted(named.ids());
            case NodeSelector.All _ -> "all";
            case NodeSelector.Others _ -> "others";
            default -> throw new IllegalArgumentException("no rule selects " + nodes);
        };
    }

    private static String quoted(List<String> names) {
        return names.stream().map(Resolved::quote).toList().toString();
    }

    private static String losses(Fault fault, Fault.InFlight inFlight) {
        return (fault.loseDurableState() ? ", lose_durable_state: true" : "")
                + (inFlight == Fault.InFlight.DROP ? ", in_flight: drop" : "");
    }

    private static String error(Fault.Clock clock) {
        return clock.offset() == 0
                ? ", drift_ppm: " + (long) clock.driftPartsPerMillion()
                : ", offset: " + (clock.offset() < 0 ? "-" : "") + text(Math.abs(clock.offset()));
    }

    private static String path(ChosenFault.OfMessages fault) {
        return ", from: " + nodes(fault.from()) + ", to: " + nodes(fault.nodes()) + choice("messages", fault);
    }

    private static String choice(String key, ChosenFault fault) {
        return (fault.names().isEmpty() ? "" : ", " + key + ": " + quoted(fault.names()))
                + (fault.choice().isSingle()
                        ? ", nth: " + fault.choice().nth()
                        : probability(fault.choice().probability()));
    }

    private static String delay(ChosenFault.Delay delay) {
        return (delay.isDrawn() ? ", max_delay: " : ", delay: ") + text(delay.nanos());
    }

    private static String probability(double share) {
        return ", probability: " + BigDecimal.valueOf(share).toPlainString();
    }
}
