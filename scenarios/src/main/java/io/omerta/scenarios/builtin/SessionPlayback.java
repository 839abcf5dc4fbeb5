package io.omerta.scenarios.builtin;

import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.machine.Outcome;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.wire.Hash;
import io.omerta.scenarios.workload.Playable;
import io.omerta.scenarios.workload.StepLog;
import io.omerta.sim.network.session.SessionListener;
import io.omerta.sim.network.session.WatchedSessions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Records the steps of state machines, and finds the sessions that violated checks name by their hashes. */
final class SessionPlayback implements SessionListener, Playable.Playback {
    private static final Pattern SESSION = Pattern.compile("hash:([0-9a-f]{64})");

    private final SeenSteps steps;
    private final Function<Hash, String> names;
    private final Map<Hash, Long> lastSteps = new HashMap<>();

    /** @param names of sessions on the page */
    SessionPlayback(List<TransactionSpec> known, SeenSteps.Peers peers, StepLog log, Function<Hash, String> names) {
        this.steps = new SeenSteps(known, peers, log, names);
        this.names = names;
    }

    /** Listens to a model. */
    static SessionPlayback of(WatchedSessions model, StepLog log, Function<Hash, String> names) {
        SessionPlayback playback = new SessionPlayback(
                model.transactions(), new SeenSteps.Peers(model::peer, model::address, model::clockMillis), log, names);
        model.listen(playback);
        return playback;
    }

    @Override
    public void stepped(long timeNanos, int node, SessionKey session, MachineInput input, Outcome outcome) {
        steps.stepped(timeNanos, node, session, input, outcome);
        stepped(session.session(), timeNanos);
    }

    void stepped(Hash session, long nanos) {
        lastSteps.put(session, nanos);
    }

    @Override
    public String readable(String measured) {
        return SESSION.matcher(measured)
                .replaceAll(named -> {
                    Hash hash = Hash.ofHex(named.group(1));
                    return lastSteps.containsKey(hash)
                            ? "session " + names.apply(hash)
                            : named.group(1).substring(0, 8);
                })
                .replace("session session", "session");
    }

    @Override
    public OptionalLong lastStepNanos(String measured) {
        return SESSION.matcher(measured)
                .results()
                .map(named -> lastSteps.get(Hash.ofHex(named.group(1))))
                .filter(Objects::nonNull)
                .mapToLong(Long::longValue)
                .min();
    }
}
