package io.omerta.scenarios.hunt;

import static io.omerta.scenarios.hunt.FaultDraws.rounded;
import static io.omerta.scenarios.hunt.FaultDraws.text;

import io.omerta.scenarios.load.ScenarioDraft;
import io.omerta.scenarios.model.Scenario;
import io.omerta.sim.network.client.ClientsSpec;
import io.omerta.sim.network.fault.ChosenFault;
import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Makes shorter versions of a failing scenario. Its length is the time for which its clients work, or else its duration. */
final class ShorterRuns {
    private final ScenarioDraft draft;
    private final Scenario scenario;
    private final String place;
    private final long lengthNanos;

    ShorterRuns(ScenarioDraft draft, Scenario scenario) {
        this.draft = draft;
        this.scenario = scenario;
        ClientsSpec clients = ClientsSpec.of(scenario.mesh().workload());
        this.place = clients == null ? "duration" : ScheduleMinimiser.CLIENTS + ".until";
        this.lengthNanos = clients == null
                ? Objects.requireNonNullElse(scenario.durationNanos(), 0L)
                : clients.operations() == null ? clients.untilNanos() : 0;
    }

    /** 0 if it has none that can be changed. */
    long lengthNanos() {
        return lengthNanos;
    }

    /** The same run, up to an earlier end. */
    ScenarioDraft cut(long nanos) {
        return draft.with(place, text(nanos));
    }

    /**
     * A shorter run with another seed and some of the same faults, perhaps earlier.
     *
     * @param mayReplace whether faults of all messages of a node may become faults of chosen messages, which can be listed
     */
    ScenarioDraft similar(RandomStream stream, boolean mayReplace) {
        long length = rounded(lengthNanos * (0.35 + 0.45 * stream.nextDouble()));
        long shift = (long) ((lengthNanos - length) * Math.min(1, 1.5 * stream.nextDouble()));
        double kept = stream.nextBoolean() ? 1 : 0.7;
        List<String> faults = new ArrayList<>();
        for (int i = 0; i < scenario.mesh().faults().size(); i++) {
            Fault fault = scenario.mesh().faults().get(i);
            String own = "faults[" + i + "]";
            long at = Math.max(0, fault.at() - shift);
            long left = fault.duration() == Fault.FOREVER || fault.at() == 0
                    ? fault.duration()
                    : fault.at() + fault.duration() - shift - at;
            if (at >= length || left <= 0 || !stream.nextBernoulli(kept)) {
                continue;
            }
            String duration = left == Fault.FOREVER ? "forever" : text(Math.min(left, length - at));
            ScenarioDraft moved = draft.with(own + ".at", text(at)).with(own + ".duration", duration);
            if (fault instanceof ChosenFault chosen && chosen.choice().probability() < 0.5 && stream.nextBoolean()) {
                // Fewer messages and steps need a higher rate for as many strikes.
                long percent = (long) Math.min(50, 100 * chosen.choice().probability() * lengthNanos / length);
                moved = percent == 0 ? moved : moved.with(own + ".probability", Double.toString(percent / 100.0));
            }
            faults.addAll(
                    mayReplace && isOfNodesMessages(fault)
                            ? ofChosenMessages(fault, moved, own)
                            : List.of(String.valueOf(moved.yaml(own))));
        }
        return cut(length).with("faults", faults.toString()).with("seed", Integer.toString(stream.nextInt(1_000_000)));
    }

    /** The same run, with faults of chosen messages, at drawn rates, in the place of those of all messages of a node. */
    ScenarioDraft replaced(RandomStream stream) {
        List<String> faults = new ArrayList<>();
        for (int i = 0; i < scenario.mesh().faults().size(); i++) {
            Fault fault = scenario.mesh().faults().get(i);
            String own = "faults[" + i + "]";
            faults.addAll(
                    isOfNodesMessages(fault)
                            ? ofChosenMessages(
                                    fault, draft.with(own + ".probability", "0." + (20 + stream.nextInt(80))), own)
                            : List.of(String.valueOf(draft.yaml(own))));
        }
        return draft.with("faults", faults.toString());
    }

    static boolean isOfNodesMessages(Fault fault) {
        return fault instanceof Fault.Reorder
                || fault instanceof Fault.Duplicate
                || (fault instanceof Fault.Loss loss && loss.burst() == null);
    }

    private static List<String> ofChosenMessages(Fault fault, ScenarioDraft draft, String own) {
        String head = fault instanceof Fault.Reorder reorder
                ? "delay-message, max_delay: " + text(reorder.maxDelay())
                : fault instanceof Fault.Duplicate ? "duplicate-message, delay: 1 ms" : "drop-message";
        String tail = ": " + draft.yaml(own + ".nodes") + ", probability: " + draft.yaml(own + ".probability")
                + ", at: " + draft.yaml(own + ".at") + ", duration: "
                + (fault.duration() == Fault.FOREVER ? "forever" : draft.yaml(own + ".duration")) + "}";
        return List.of("{type: " + head + ", from" + tail, "{type: " + head + ", to" + tail);
    }
}
