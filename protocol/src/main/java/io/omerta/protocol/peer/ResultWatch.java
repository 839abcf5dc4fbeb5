package io.omerta.protocol.peer;

import io.omerta.protocol.envelope.Refusal;
import io.omerta.protocol.gossip.GossipItem;
import io.omerta.protocol.gossip.ItemRules;
import io.omerta.protocol.gossip.ItemType;
import io.omerta.protocol.gossip.ResultForm;
import io.omerta.protocol.machine.MachineEffect;
import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.machine.Outcome;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.session.SessionObserver;
import io.omerta.protocol.session.SessionRefusal;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds in what a peer's sessions send and receive the results that everybody is told. Passes on what it sees. */
final class ResultWatch implements SessionObserver {
    /** Locks that are remembered for the results that name them. */
    private static final int LOCKS_MAX = 4_096;

    private final ItemRules rules;
    private final SessionObserver next;
    private final Set<String> messages = new LinkedHashSet<>();
    private final List<GossipItem> found = new ArrayList<>();
    private final LinkedHashMap<Hash, Struct> locks = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Hash, Struct> eldest) {
            return size() > LOCKS_MAX;
        }
    };

    ResultWatch(List<ResultForm> forms, ItemRules rules, SessionObserver next) {
        this.rules = rules;
        this.next = next;
        forms.forEach(form -> messages.add(form.origin().message()));
    }

    /** What was found since this was asked last, each once; not verified. */
    List<GossipItem> takeFound() {

        List<GossipItem> taken = found.stream().distinct().toList();
        found.clear();
        return taken;
    }

    boolean hasFound() {
        return !found.isEmpty();
    }

    /** Takes note of an item that was verified. */
    void learn(GossipItem item) {
        if (item.type() == ItemType.LOCK_RESULT) {
            rules.decided(item).ifPresent(lock -> locks.put(lock.hash(), lock.decision()));
        }
    }

    @Override
    public void stepped(SessionKey session, MachineInput input, Outcome outcome) {
        look(input, outcome.effects());
        next.stepped(session, input, outcome);
    }

    @Override
    public Steps stepsOf(SessionKey session) {
        Steps steps = next.stepsOf(session);
        return step -> {
            look(step.input(), step.effects());
            steps.stepped(step);
        };
    }

    private void look(MachineInput input, List<MachineEffect> effects) {
        if (input instanceof MachineInput.Received received) {
            look(received.message().name(), received.body());
        }
        for (int i = 0; i < effects.size(); i++) {
            if (effects.get(i) instanceof MachineEffect.Send send) {
                look(send.message().name(), send.body());
            }
        }
    }

    private void look(String message, Struct body) {
        if (messages.contains(message)) {
            rules.result(message, body, locks::get).ifPresent(found::add);
        }
    }

    @Override
    public void refused(SessionRefusal reason, String detail) {
        next.refused(reason, detail);
    }

    @Override
    public void refused(SessionRefusal reason, SessionKey session) {
        next.refused(reason, session);
    }

    @Override
    public void displaced(SessionKey session) {
        next.displaced(session);
    }

    @Override
    public void refused(Refusal reason, String message) {
        next.refused(reason, message);
    }
}
