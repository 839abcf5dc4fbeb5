package io.omerta.protocol.machine;

import java.util.List;

/** Takes a step, and repeats it without caches but with the same answers: both must ask and do the same. */
public final class Referee {
    private final Stepper player;
    private final Stepper interpreter = new Stepper(Execution.INTERPRETED);

    public Referee(Stepper player) {
        this.player = player;
    }

    /**
     * See {@link Stepper#step(RunningMachine, MachineInput, Surroundings)}; the surroundings are asked each question once.
     *
     * @throws IllegalStateException if the two differ, which is a defect of this program
     */
    public TakenStep step(RunningMachine machine, MachineInput input, Surroundings surroundings) {
        // A copy, so that the player writes into the machine's own variables as it does when nobody compares.
        Configuration from = machine.copy();
        RecordingSurroundings recording = new RecordingSurroundings(surroundings);
        TakenStep step = player.step(machine, input, recording);
        judge(machine.spec, from, input, recording.exchanges(), new Outcome(machine.copy(), step.effects()));
        return step;
    }

    void judge(MachineSpec machine, Configuration from, MachineInput input, List<Exchange> asked, Outcome outcome) {
        ReplayedSurroundings replay = new ReplayedSurroundings(asked);
        try {
            Outcome expected = interpreter.step(machine, from, input, replay);
            if (!expected.next().equals(outcome.next())) {
                throw difference(from, "it leads to another state or other variables");
            }
            if (!expected.effects().equals(outcome.effects())) {
                throw difference(from, "it has other effects");
            }
            if (replay.remaining() > 0) {
                throw difference(from, "it asks more questions");
            }
        } catch (ReplayedSurroundings.DivergedException other) {
            throw difference(from, String.valueOf(other.getMessage()));
        }
    }

    private static IllegalStateException difference(Configuration from, String how) {
        return new IllegalStateException("the fast engine differs from the reference in a step from "
                + from.actor().name() + "." + from.state().name() + ": " + how);
    }
}
