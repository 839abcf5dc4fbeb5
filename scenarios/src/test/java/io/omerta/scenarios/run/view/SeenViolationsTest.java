package io.omerta.scenarios.run.view;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.wire.Hash;
import io.omerta.reports.view.Recording;
import io.omerta.scenarios.workload.Playable;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.session.check.Findings;
import io.omerta.sim.study.ReplicationFindings.Check;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class SeenViolationsTest {
    private static final Hash SESSION = Hash.of(new byte[32]);
    private static final long END = VirtualTime.DAY;

    private static Check violated(long nanos, String what) {
        Findings findings = new Findings();
        findings.expect(false, nanos, () -> what);
        return new Check("some", "all is well", false, findings.toString());
    }

    /** In a run in which a session takes its last step after an hour. */
    private static OptionalLong cause(Check... checks) {
        SeenViolations violations = new SeenViolations(new Playable.Playback() {
            @Override
            public OptionalLong lastStepNanos(String measured) {
                return measured.contains(SESSION.toString()) ? OptionalLong.of(VirtualTime.HOUR) : OptionalLong.empty();
            }
        });
        Recording recording = new Recording(new Recording.Stage("", "", List.of(), List.of(), new int[0], List.of()));
        return violations.mark(List.of(checks), END, check -> OptionalLong.empty(), recording);
    }

    @Test
    void aSessionThatIsStuckAtTheEndIsLookedForAtItsLastStep() {
        assertEquals(OptionalLong.of(VirtualTime.HOUR), cause(violated(END, SESSION + " is still in WAITING")));
    }

    @Test
    void theEarliestViolationIsLookedForAtItsTime() {
        assertEquals(
                OptionalLong.of(VirtualTime.MINUTE + VirtualTime.MILLISECOND),
                cause(violated(END, "node 0 has lost"), violated(VirtualTime.MINUTE, SESSION + " is settled twice")));
    }

    @Test
    void whatNamesNoTimeIsLookedForNowhere() {
        assertEquals(OptionalLong.empty(), cause(new Check("some", "all is well", false, "3 are missing")));
    }
}
