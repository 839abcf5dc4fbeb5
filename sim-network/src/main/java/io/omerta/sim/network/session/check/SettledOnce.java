package io.omerta.sim.network.session.check;

import io.omerta.protocol.language.model.ActorModel;
import io.omerta.protocol.wire.Hash;
import org.jspecify.annotations.Nullable;

/** On one chain, each session is locked, opened and paid at most once, and its lock ends at most once (S3). */
public final class SettledOnce implements SessionCheck {
    private static final String END = "the end of the lock";

    private final FirstInSession<Boolean> seen = new FirstInSession<>();

    private final Findings findings = new Findings();

    @Override
    public String id() {
        return "settled-once";
    }

    @Override
    public String statement() {
        return "no chain locks, opens, pays or charges one session twice, or ends its lock twice";
    }

    @Override
    public Findings findings() {
        return findings;
    }

    @Override
    public Interest interest(String transaction, ActorModel role) {
        return Interest.NONE;
    }

    @Override
    public void signed(SignedBlock block) {
        Hash session = block.session();
        String event = event(block.block().type());
        if (session != null && event != null) {
            boolean first = seen.putIfAbsent(session, block.node(), event, true) == null;
            findings.expect(first, block.timeNanos(), () -> block + " of " + session + " for the second time");
        }
    }

    /** What happens once by blocks of a type, or null if they do not matter here. */
    private static @Nullable String event(String blockType) {
        return switch (blockType) {
            case "BALANCE_RELEASE", "BALANCE_UNLOCK", "ESCROW_EXPIRED" -> END;
            case "BALANCE_LOCK", "SESSION_OPENED", "PAYMENT_RECEIVED", "SETTLEMENT_COMMITMENT" -> blockType;
            default -> null;
        };
    }
}
