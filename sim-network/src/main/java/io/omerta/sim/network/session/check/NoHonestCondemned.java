package io.omerta.sim.network.session.check;

import io.omerta.protocol.language.model.ActorModel;
import io.omerta.protocol.machine.MachineEffect;
import io.omerta.protocol.wire.Hash;
import java.util.List;

/**
 * No honest peer ever signs what would condemn it: two blocks at one height of its chain, or votes for two decisions or
 * settlements of one session.
 */
public final class NoHonestCondemned implements SessionCheck {
    private final FirstInSession<Hash> votes = new FirstInSession<>();

    private final Findings findings = new Findings();

    @Override
    public String id() {
        return "no-honest-condemned";
    }

    @Override
    public String statement() {
        return "no honest peer signs two blocks at one height, or votes for two decisions or settlements of one session";
    }

    @Override
    public Findings findings() {
        return findings;
    }

    @Override
    public Interest interest(String transaction, ActorModel role) {
        return Interest.NONE.andSending("WITNESS_FINAL_VOTE", "SETTLEMENT_SHARE");
    }

    @Override
    public void stepped(SessionStep step) {
        List<MachineEffect> effects = step.effects();
        for (int i = 0; i < effects.size(); i++) {
            if (effects.get(i) instanceof MachineEffect.Send send) {
                switch (send.message().name()) {
                    case "WITNESS_FINAL_VOTE" -> votes(step, send, "decision_hash");
                    case "SETTLEMENT_SHARE" -> votes(step, send, "settlement_hash");
                    default -> {}
                }
            }
        }
    }

    private void votes(SessionStep step, MachineEffect.Send send, String field) {
        if (send.body().get(field) instanceof Hash voted) {
            Hash first = votes.putIfAbsent(step.key().session(), step.node(), field, voted);
            if (first == null || first.equals(voted)) {
                findings.held(1);
            } else {
                findings.expect(false, step.timeNanos(), () -> step + " votes for " + voted + ", and did for " + first);
            }
        }
    }

    @Override
    public void signed(SignedBlock block) {
        findings.held(1);
    }

    @Override
    public void forked(SignedBlock block) {
        findings.expect(false, block.timeNanos(), () -> block + " where it had signed another");
    }
}
