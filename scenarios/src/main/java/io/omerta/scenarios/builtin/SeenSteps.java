package io.omerta.scenarios.builtin;

import io.omerta.protocol.language.model.EventModel;
import io.omerta.protocol.language.model.TransitionModel;
import io.omerta.protocol.machine.Configuration;
import io.omerta.protocol.machine.Drop;
import io.omerta.protocol.machine.MachineEffect;
import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.machine.Outcome;
import io.omerta.protocol.machine.Reasons;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.scenarios.workload.StepLog;
import io.omerta.sim.network.session.SessionListener;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/** Notes every step of every machine: what it heard, which guards let it on or kept it back, what it sent. */
public final class SeenSteps implements SessionListener {
    private final Peers peers;
    private final StepLog log;
    private final Map<String, Reasons> reasons = new TreeMap<>();
    private final Function<Hash, String> names;
    private @Nullable Struct lastBody;
    private String lastContent = "";

    /**
     * Which node is which peer.
     *
     * @param node empty for somebody who is none of the nodes
     * @param clockMillis what the clocks of nodes show at a time of the run
     */
    public record Peers(IntFunction<PeerId> peer, Function<PeerId, OptionalInt> node, LongUnaryOperator clockMillis) {}

    /** @param known the transactions that nodes take part in */
    public SeenSteps(List<TransactionSpec> known, Peers peers, StepLog log) {
        this(known, peers, log, new SessionNames()::of);
    }

    SeenSteps(List<TransactionSpec> known, Peers peers, StepLog log, Function<Hash, String> names) {
        this.names = names;
        this.peers = peers;
        this.log = log;
        known.forEach(transaction -> reasons.put(transaction.model().id(), new Reasons(transaction)));
    }

    @Override
    public void stepped(long timeNanos, int node, SessionKey session, MachineInput input, Outcome outcome) {
        if (!log.admits(timeNanos)) {
            return;
        }
        MachineInput.Received message = input instanceof MachineInput.Received received ? received : null;
        Configuration after = outcome.next();
        List<String> told = told(outcome);
        Reasons why = reasons.get(session.transaction());
        if (why != null) {
            boolean refused = outcome.effects().stream()
                    .anyMatch(effect ->
                            effect instanceof MachineEffect.Dropped dropped && dropped.reason() == Drop.GUARD_FALSE);
            why.of(
                            after,
                            input,
                            refused,
                            peers.peer().apply(node),
                            peers.clockMillis().applyAsLong(timeNanos))
                    .forEach(held -> told.addAll(held.lines()));
        }
        log.add(new StepLog.Step(
                timeNanos,
                node,
                names.apply(session.session()),
                session.transaction() + " " + session.role(),
                cause(input, outcome),
                message == null
                        ? StepLog.NOBODY
                        : peers.node().apply(message.sender()).orElse(StepLog.NOBODY),
                message == null ? "" : content(message.body()),
                after.state().name(),
                String.join("\n", told)));
        for (MachineEffect effect : outcome.effects()) {
            if (effect instanceof MachineEffect.Send send) {
                log.sent(
                        peers.node().apply(send.to()).orElse(StepLog.NOBODY),
                        send.message().name(),
                        content(send.body()));
            }
        }
    }

    /** The same body is often sent to several. */
    @SuppressWarnings("ReferenceEquality")
    private String content(Struct body) {
        if (body != lastBody) {
            lastBody = body;
            lastContent = log.keepsContents() ? body.toString() : "";
        }
        return lastContent;
    }

    private static String cause(MachineInput input, Outcome outcome) {
        if (input instanceof MachineInput.Received received) {
            return received.message().name();
        }
        if (input instanceof MachineInput.Triggered triggered) {
            return triggered.trigger();
        }
        if (input instanceof MachineInput.Start) {
            return "start";
        }
        // The number of a timer says nothing; the transition that it caused has its name.
        return outcome.effects().stream()
                .map(effect -> effect instanceof MachineEffect.Moved moved
                                && moved.transition().event() instanceof EventModel.OnTimeout timeout
                        ? "timeout " + timeout.parameter().name()
                        : "")
                .filter(name -> !name.isEmpty())
                .findFirst()
                .orElse("timeout");
    }

    private static List<String> told(Outcome outcome) {
        Configuration machine = outcome.next();
        List<String> lines = new ArrayList<>();
        for (MachineEffect effect : outcome.effects()) {
            if (effect instanceof MachineEffect.Moved moved) {
                TransitionModel transition = moved.transition();
                TransitionModel.Branch branch = moved.branch();
                lines.add(machine.actor().states().get(transition.from()).name() + " → "
                        + machine.actor().states().get(branch.to()).name() + (moved.otherwise() ? " (else of " : " (")
                        + "line " + transition.span().startPosition().line() + ")");
            } else if (effect instanceof MachineEffect.Append append) {
                lines.add("wrote " + append.block().name() + " to its chain");
            } else if (effect instanceof MachineEffect.Dropped dropped) {
                lines.add("dropped " + dropped.what() + ": " + dropped.reason().label());
            } else if (effect instanceof MachineEffect.Deferred deferred) {
                lines.add(deferred.message().name() + " waits for a later state");
            } else if (effect instanceof MachineEffect.Faulted faulted) {
                lines.add("error, step rolled back: " + faulted.fault());
            }
        }
        return lines;
    }
}
