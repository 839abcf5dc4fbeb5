package io.omerta.scenarios.run.view;

import io.omerta.reports.view.Recording;
import io.omerta.scenarios.program.Body;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.NodeObserver.Message;
import io.omerta.sim.network.observe.NodeSteps;
import java.util.Collection;
import java.util.function.Consumer;

/** Records the steps of a model that has no state machines, such as a plug-in, as one session of all nodes. */
record SeenNodes(Network network, Recording recording) implements Consumer<NodeSteps.Step> {
    @Override
    public void accept(NodeSteps.Step step) {
        if (!recording.keeps(step.nanos())) {
            recording.leaveStepOut(step.nanos());
            return;
        }
        Message received = step.received();
        int number = recording.step(
                step.nanos(),
                step.node(),
                "all nodes",
                network.population().id(step.node()),
                step.cause(),
                received == null ? -1 : received.from(),
                received == null ? "" : content(received),
                step.after().toString(),
                step.before().equals(step.after()) ? "" : (step.before() + " → " + step.after()).strip());
        step.sent().forEach(message -> recording.sent(number, message.to(), message.kind(), content(message)));
    }

    /** The page pairs a reception with its sending by this text, so the time in it tells equal messages apart. */
    private String content(Message message) {
        if (!recording.keepsContents()) {
            return "";
        }
        Object body = message.body();
        if (body instanceof Body) {
            return "sent at " + VirtualTime.format(message.sentNanos()) + "\n" + body;
        }
        boolean isReadable = body instanceof Record
                || body instanceof CharSequence
                || body instanceof Number
                || body instanceof Enum
                || body instanceof Collection;
        return "sent at " + VirtualTime.format(message.sentNanos()) + "\npayload " + message.payload()
                + (isReadable ? "\n" + body : "");
    }
}
