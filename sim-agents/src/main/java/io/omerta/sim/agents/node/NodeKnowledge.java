package io.omerta.sim.agents.node;

import io.omerta.protocol.language.model.VariableModel;
import io.omerta.protocol.machine.Configuration;
import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.Value;
import io.omerta.sim.agents.decision.LedgerView;
import io.omerta.sim.agents.decision.Observation;
import io.omerta.sim.agents.decision.Observation.Activity;
import io.omerta.sim.agents.decision.Observation.Hearsay;
import io.omerta.sim.network.session.owner.OwnedNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What one node has learnt from the inputs of its own machines. It is given nothing else. */
final class NodeKnowledge {
    private static final int ENDED_REMEMBERED = 5;
    private static final int HEARSAY_REMEMBERED = 8;

    private final OwnedNode node;
    private final PeerId machine;
    private final Map<Hash, String> labels = new LinkedHashMap<>();
    private final Map<SessionKey, Configuration> live = new LinkedHashMap<>();

    /** What was told of live machines and is still true: an agent with hundreds of sessions is asked again and again. */
    private final Map<SessionKey, Activity> described = new LinkedHashMap<>();

    private final Deque<Activity> ended = new ArrayDeque<>();
    private final Deque<Hearsay> hearsay = new ArrayDeque<>();

    NodeKnowledge(OwnedNode node) {
        this.node = node;
        this.machine = node.machine();
    }

    /**
     * A machine took an input.
     *
     * @return whether it came into another state
     */
    boolean take(SessionKey key, MachineInput input, Configuration machine) {
        if (input instanceof MachineInput.Received received) {
            String about = received.message().name();
            listen(node.nameOf(received.sender()), about, received.body());
        }
        if (machine.state().initial()) {
            return false;
        }
        Configuration before = live.get(key);
        boolean moved =
                before == null || !before.state().name().equals(machine.state().name());
        labelOf(key.session());
        described.remove(key);
        if (machine.state().terminal()) {
            live.remove(key);
            if (moved) {
                remember(ended, ENDED_REMEMBERED, activity(key, machine));
            }
        } else {
            live.put(key, machine);
        }
        return moved;
    }

    private void listen(String from, String about, Struct body) {
        for (String field : body.shape().fields()) {
            Value value = body.get(field);
            if (value instanceof Text text && !text.text().isEmpty()) {
                remember(hearsay, HEARSAY_REMEMBERED, new Hearsay(from, about + "." + field, text.text()));
            }
        }
    }

    private static <T> void remember(Deque<T> memory, int most, T item) {
        if (memory.size() == most) {
            memory.remove();
        }
        memory.add(item);
    }

    /** How the agent calls a session: s1, s2 ... in the order in which it met them. */
    String labelOf(Hash session) {
        return labels.computeIfAbsent(session, any -> "s" + (labels.size() + 1));
    }

    /** The machines in which a trigger is taken now, by the name of their session. */
    Map<String, SessionKey> taking(OwnerTrigger trigger) {
        Map<String, SessionKey> taking = new LinkedHashMap<>();
        live.forEach((key, machine) -> {
            if (key.transaction().equals(trigger.transaction())
                    && key.role().equals(trigger.actor().name())
                    && trigger.isTakenIn(machine.stateNumber())) {
                taking.put(labelOf(key.session()), key);
            }
        });
        return taking;
    }

    /** The machine of a key that has begun and not ended, or null. */
    @Nullable
    Configuration machine(SessionKey key) {
        return live.get(key);
    }

    Activity activity(SessionKey key, Configuration machine) {
        Map<String, String> facts = new LinkedHashMap<>();
        List<VariableModel> variables = machine.actor().variables();
        String reason = "";
        for (int slot = 0; slot < variables.size(); slot++) {
            if (machine.variable(slot) instanceof Text text
                    && variables.get(slot).name().equals("reason")) {
                reason = text.text();
            }
            String fact = fact(machine.variable(slot));
            if (fact != null) {
                facts.put(variables.get(slot).name(), fact);
            }
        }
        // A rental that has asked for no credit is an ordinary one, and its owner is not told of detaching.
        if (key.transaction().equals(ShippedTransactions.METERING.id()) && Objects.equals(facts.get("wanted"), "0")) {
            facts.keySet().removeAll(List.of("detached", "cost_max", "wanted", "credit", "missed", "witnessed"));
        }
        return new Activity(
                labelOf(key.session()), stateOf(key, machine), machine.state().description(), facts, reason);
    }

    /** Texts are left out: somebody else may have written them. */
    private @Nullable String fact(Value value) {
        if (value instanceof PeerId peer) {
            return peer.equals(machine) ? "own machine" : node.nameOf(peer);
        }
        return value instanceof Value.Int || value instanceof Value.EnumMember || value instanceof Value.Bool
                ? value.toString()
                : null;
    }

    static String stateOf(SessionKey key, Configuration machine) {
        return key.transaction() + "." + key.role() + "." + machine.state().name();
    }

    /** The machines under way, as the node's agent tells others of them. */
    List<Activity> told() {
        String name = node.nameOf(node.peer());
        return activities().stream()
                .map(own ->
                        new Activity(name + " " + own.session(), own.state(), own.meaning(), own.facts(), own.reason()))
                .toList();
    }

    private List<Activity> activities() {
        List<Activity> activities = new ArrayList<>();
        live.forEach((key, configuration) ->
                activities.add(described.computeIfAbsent(key, live -> activity(live, configuration))));
        return activities;
    }

    /** @param told by the agent's coalition */
    Observation observation(
            Observation.Occasion occasion, long spentMicros, List<Activity> told, @Nullable LedgerView ledger) {
        return new Observation(
                node.nowNanos(),
                occasion,
                node.nameOf(node.peer()),
                node.freeMicros(),
                spentMicros,
                node.providers().stream().map(node::nameOf).toList(),
                activities(),
                List.copyOf(ended),
                told,
                List.copyOf(hearsay),
                ledger);
    }
}
