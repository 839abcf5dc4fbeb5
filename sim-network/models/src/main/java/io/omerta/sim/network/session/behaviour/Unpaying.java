package io.omerta.sim.network.session.behaviour;

import io.omerta.protocol.envelope.Mail;
import io.omerta.protocol.host.Effects;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.Machine;
import io.omerta.protocol.wire.Hash;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Uses machines, and signs no more receipts after some: how many follows from the session, so that it may be any. */
final class Unpaying implements Machine {
    /** Receipts of an hour. */
    private static final int MOST = 360;

    private final NodeParts parts;
    private final Machine honest;
    private final Map<Hash, Integer> signed = new TreeMap<>();

    Unpaying(NodeParts parts) {
        this.parts = parts;
        this.honest = parts.honest();
    }

    @Override
    public void on(long nowNanos, Input input, Effects effects) {
        honest.on(nowNanos, input, new FilteredEffects(effects, (to, payload) -> {
            boolean leaves = leaves(parts.mail(payload));
            if (!leaves) {
                parts.deviated();
            }
            return leaves;
        }));
    }

    private boolean leaves(@Nullable Mail envelope) {
        if (envelope == null) {
            return true;
        }
        Hash session = envelope.session();
        byte[] bytes = session.toByteArray();
        int most = ((bytes[0] & 0xff) << 8 | bytes[1] & 0xff) % MOST;
        boolean stopped = signed.getOrDefault(session, 0) > most;
        return switch (envelope.message()) {
            case "RECEIPT" -> signed.merge(session, 1, Integer::sum) <= most + 1;
            case "CLOSE", "STOP" -> !stopped;
            default -> true;
        };
    }
}
