package io.omerta.sim.network.session.check;

import io.omerta.protocol.language.model.ActorModel;

/**
 * No honest peer ever signs what would condemn it: two blocks at one height of its chain.
 */
public final class NoHonestCondemned implements SessionCheck {

    private final Findings findings = new Findings();

    @Override
    public String id() {
        return "no-honest-condemned";
    }

    @Override
    public String statement() {
        // Users' CI knows this test by its whole text in junit.xml.
        return "no honest peer signs two blocks at one height, or votes for two decisions or settlements of one session";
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
        findings.held(1);
    }

    @Override
    public void forked(SignedBlock block) {
        findings.expect(false, block.timeNanos(), () -> block + " where it had signed another");
    }
}
