package io.omerta.sim.network.club;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.transaction.ChangedTransactions;
import io.omerta.sim.network.TestNetwork;
import io.omerta.sim.network.TestNetworks;
import io.omerta.sim.network.overlay.Overlay;
import io.omerta.sim.network.overlay.OverlaySpec;
import io.omerta.sim.network.workload.SessionProtocol;
import io.omerta.sim.network.workload.WorkloadContext;
import io.omerta.sim.random.RandomStreams;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClubKeysTest {
    private final TestNetwork net = TestNetwork.plain(TestNetworks.fast(3));

    private ClubModel start(long seed, boolean stewardLeaves, boolean ownersIntervene) {
        ClubSpec spec = new ClubSpec(
                3,
                4,
                180,
                0.01,
                new ClubSpec.Mishaps(0, 0, 0, 0, 0, 0, Double.MIN_VALUE),
                ownersIntervene,
                ClubSpec.FormerKeys.LISTED,
                14,
                List.of(),
                new SessionProtocol(List.of(), 0, ChangedTransactions.NONE),
                new ClubSpec.Hardships(0, stewardLeaves ? 1 : 0, 0, 0),
                new ClubSpec.Ledger(1, RuleSet.STANDARD, List.of()),
                List.of());
        RandomStreams streams = new RandomStreams(seed);
        Overlay overlay = Overlay.build(new OverlaySpec.Complete(), 3, streams);
        ClubModel model = new ClubModel(spec, new WorkloadContext(net.network(), overlay, streams, List.of()));
        model.start();
        return model;
    }

    private void runUntil(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            assertTrue(net.kernel().step(), "the run has ended");
        }
    }

    /** A steward that has left excuses only a former key. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCommonKeyWithoutAWaitingAppointmentIsAViolation(boolean stewardLeaves) {
        ClubModel model = start(1, stewardLeaves, false);
        ClubKeys keys = model.club.keys;
        runUntil(() -> model.club.minute() >= model.club.plan.calmMinute() && model.club.isRunning(1));

        // The steward's node refuses this.
        keys.appoint(ClubPlan.STEWARD, false);
        keys.changeKey(1);
        runUntil(model::finished);

        String found = model.checks().stream()
                .filter(check -> check.id().equals("members-connected"))
                .findAny()
                .orElseThrow()
                .toString();
        assertTrue(found.contains("lacks the newest key"), found);
    }

    @Test
    void anOwnerWhoseNodeHasLostItsAppointmentHandsOutNoNewKey() {
        ClubModel model = start(3, true, true);
        runUntil(() -> model.steward.inOffice() != ClubPlan.STEWARD);
        int appointee = model.steward.inOffice();
        int minute = model.club.minute();

        net.network().control().crash(appointee, true);
        runUntil(() -> model.club.minute() > minute + 1);

        assertEquals(
                model.club.keys.of(ClubPlan.STEWARD).key(),
                model.club.keys.of(appointee).key());
    }
}
