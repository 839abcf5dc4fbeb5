package io.omerta.sim.network.session.check;

import io.omerta.protocol.machine.MachineEffect;
import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Whoever sends a message once has it taken once, whatever somebody on the wire makes of it. Keeps every message, and is for
 * runs with such an attacker only.
 */
public final class TakenOnce implements SessionCheck {
    private record Taken(int node, SessionKey machine, PeerId sender, Struct body) {}

    private record Sent(PeerId sender, PeerId to, Hash session, Struct body) {}

    private final Set<Taken> taken = new LinkedHashSet<>();

    /** How much more often each was sent than taken: a machine that has no answer may say the same again. */
    private final Map<Sent, Integer> untaken = new LinkedHashMap<>();

    private final Findings findings = new Findings();
    private final Predicate<PeerId> isFaulty;

    /** @param isFaulty whether no check sees what a peer sends, which may be the same as often as it likes */
    public TakenOnce(Predicate<PeerId> isFaulty) {
        this.isFaulty = isFaulty;
    }

    @Override
    public String id() {
        return "taken-once";
    }

    @Override
    public String statement() {
        return "no state machine processes a message twice, unless it was sent twice";
    }

    @Override
    public Findings findings() {
        return findings;
    }

    @Override
    public void stepped(SessionStep step) {
        Hash session = step.key().session();
        for (MachineEffect effect : step.effects()) {
            if (effect instanceof MachineEffect.Send send) {
                untaken.merge(new Sent(step.peer(), send.to(), session, send.body()), 1, Integer::sum);
            }
        }
        if (step.input() instanceof MachineInput.Received received && !isFaulty.test(received.sender())) {
            boolean first = taken.add(new Taken(step.node(), step.key(), received.sender(), received.body()));
            int left =
                    untaken.merge(new Sent(received.sender(), step.peer(), session, received.body()), -1, Integer::sum);
            findings.expect(
                    first || left >= 0,
                    step.timeNanos(),
                    () -> step + " took " + received.message().name() + " again");
        }
    }
}
