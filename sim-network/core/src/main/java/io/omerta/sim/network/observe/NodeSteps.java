package io.omerta.sim.network.observe;

import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.NodeObserver;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Groups what nodes do into steps: one input, the messages sent in response, and the resulting state. Works for any model. */
public final class NodeSteps implements NodeObserver {
    /** What a model last reported of a node; both texts are empty if it reported nothing. */
    public record State(String name, String detail) {
        private static final State UNKNOWN = new State("", "");

        @Override
        public String toString() {
            return detail.isEmpty() ? name : name + " (" + detail + ")";
        }
    }

    /**
     * One step of a node.
     *
     * @param cause the name of the message or timer
     * @param received null unless a message caused it
     */
    public record Step(
            long nanos,
            int node,
            String cause,
            @Nullable Message received,
            State before,
            State after,
            List<Message> sent,
            List<Note> notes) {}

    /** The cause of the step that says what a crash did to a disk. */
    public static final String CRASH = "crash";

    private final Network network;
    private final EventKernel kernel;
    private final Consumer<Step> listener;
    private final State[] states;

    /** The step in progress, and the number of its event. */
    private @Nullable Step open;

    private long openEvent;

    private NodeSteps(Network network, Consumer<Step> listener) {
        this.network = network;
        this.kernel = network.kernel();
        this.listener = listener;
        this.states = new State[network.nodes()];
        Arrays.fill(states, State.UNKNOWN);
    }

    /** Starts to observe a network. Call {@link #flush} when the run has ended. */
    public static NodeSteps observe(Network network, Consumer<Step> listener) {
        NodeSteps steps = new NodeSteps(network, listener);
        network.observeNodes(steps);
        return steps;
    }

    @Override
    public void onReceive(Message message) {
        begin(message.to(), message.kind(), message);
    }

    @Override
    public void onTimer(int node, String name) {
        begin(node, "timer " + name, null);
    }

    @Override
    public void onSend(Message message) {
        stepOf(message.from()).sent().add(message);
    }

    @Override
    public void onState(int node, String state, String detail) {
        State reported = new State(state, detail);
        if (!reported.equals(states[node])) {
            stepOf(node);
            states[node] = reported;
        }
    }

    @Override
    public void onNote(int node, Note note) {
        (network.isUp(node) ? stepOf(node) : crashOf(node)).notes().add(note);
    }

    private Step crashOf(int node) {
        return open != null && open.node() == node && open.cause().equals(CRASH) && openEvent == kernel.executed()
                ? open
                : begin(node, CRASH, null);
    }

    private Step stepOf(int node) {
        return open != null && open.node() == node && openEvent == kernel.executed()
                ? open
                : begin(node, kernel.now() == 0 ? "start" : "local event", null);
    }

    private Step begin(int node, String cause, @Nullable Message received) {
        flush();
        openEvent = kernel.executed();
        open = new Step(
                kernel.now(), node, cause, received, states[node], states[node], new ArrayList<>(), new ArrayList<>());
        return open;
    }

    /** Passes on the step in progress. */
    public void flush() {
        Step step = open;
        open = null;
        if (step != null) {
            listener.accept(new Step(
                    step.nanos(),
                    step.node(),
                    step.cause(),
                    step.received(),
                    step.before(),
                    states[step.node()],
                    step.sent(),
                    step.notes()));
        }
    }
}
