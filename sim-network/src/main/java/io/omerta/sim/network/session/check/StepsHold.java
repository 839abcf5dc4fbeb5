package io.omerta.sim.network.session.check;

import io.omerta.protocol.language.model.ActorModel;
import io.omerta.protocol.machine.MachineEffect;
import java.util.List;

/** No step of an honest machine has to be undone: no arithmetic, index or limit fails, whatever it is sent. */
public final class StepsHold implements SessionCheck {
    private final Findings findings = new Findings();

    @Override
    public String id() {
        return "steps-hold";
    }

    @Override
    public String statement() {
        return "no step of an honest state machine is rolled back by an error";
    }

    @Override
    public Findings findings() {
        return findings;
    }

    @Override
    public Interest interest(String transaction, ActorModel role) {
        return Interest.NONE.andOn(Interest.Occasion.FAULT);
    }

    @Override
    public void stepped(SessionStep step) {
        List<MachineEffect> effects = step.effects();
        for (int i = 0; i < effects.size(); i++) {
            if (effects.get(i) instanceof MachineEffect.Faulted faulted) {
                findings.expect(false, step.timeNanos(), () -> step + ": " + faulted.fault());
                return;
            }
        }
        findings.expect(true, step.timeNanos(), () -> "");
    }

    /** The steps that it was not shown had no fault. */
    @Override
    public void ended(SessionBook book) {
        findings.held(book.steps() - findings.checked());
    }
}
