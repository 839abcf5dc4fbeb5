package io.omerta.scenarios.run.view;

import io.omerta.reports.view.Recording;
import io.omerta.scenarios.program.Body;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.NodeObserver;
import io.omerta.sim.network.NodeObserver.Message;
import io.omerta.sim.network.observe.NodeSteps;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

/** Records the steps of a model that has no state machines, such as a plug-in, as one session of all nodes. */
record SeenNodes(Network network, Recording recording, SeenFaults faults) implements Consumer<NodeSteps.Step> {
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
                details(step));
        step.sent().forEach(message -> recording.sent(number, message.to(), message.kind(), content(message)));
    }

    /** A line for each thing that the step did or suffered. The page knows them by their first word. */
    private String details(NodeSteps.Step step) {
        List<String> lines = new ArrayList<>();
        Message received = step.received();
        String effect = received == null ? "" : faults.effectOn(received);
        if (!effect.isEmpty()) {
            lines.add("fault: " + effect);
        }
        if (!step.before().equals(step.after())) {
            lines.add((step.before() + " → " + step.after()).strip());
        }
        for (NodeObserver.Note note : step.notes()) {
            if (note.kind() == NodeObserver.Note.Kind.PRINT) {
                note.text().lines().forEach(line -> lines.add("print: " + line));
            } else {
                lines.add(note.toString());
            }
        }
        return String.join("\n", lines);
    }

    /** The page pairs a reception with its sending by this text, so the time in it tells equal messages apart. */
    private String content(Message message) {
        return recording.keepsContents()
                ? "sent at " + VirtualTime.format(message.sentNanos()) + "\n" + body(message)
                : "";
    }

    /** What a message says, as far as that can be printed. */
    static String body(Message message) {
        Object body = message.body();
        if (body instanceof Body) {
            return body.toString();
        }
        boolean isReadable = body instanceof Record
                || body instanceof CharSequence
                || body instanceof Number
                || body instanceof Enum
                || body instanceof Collection;
        return "payload " + message.payload() + (isReadable ? "\n" + body : "");
    }
}
