package io.omerta.sim.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.sim.kernel.PrimitiveKernel;
import io.omerta.sim.kernel.QueueKind;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.network.fault.NodeSelector;
import io.omerta.sim.network.gossipsub.GossipSubSpec;
import io.omerta.sim.network.gossipsub.RouterOptions;
import io.omerta.sim.network.gossipsub.ScoreParameters;
import io.omerta.sim.network.kademlia.KademliaSpec;
import io.omerta.sim.network.mempool.MempoolSpec;
import io.omerta.sim.network.mining.MiningSpec;
import io.omerta.sim.network.mining.MiningSpec.Pool;
import io.omerta.sim.network.mining.MiningSpec.Strategy;
import io.omerta.sim.network.overlay.Overlay;
import io.omerta.sim.network.overlay.OverlaySpec;
import io.omerta.sim.network.swim.SwimSpec;
import io.omerta.sim.network.workload.ModelledWorkload;
import io.omerta.sim.network.workload.WorkloadContext;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.stats.Tally;
import io.omerta.sim.study.ReplicationModel;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Shipped workloads beside published figures. Seeds are fixed; a right model fails one of these bounds once in 370 tries. */
class ModelFiguresTest {
    private static final OverlaySpec COMPLETE = new OverlaySpec.Complete();

    @ParameterizedTest
    @CsvSource({"0.25, 0.5", "0.33, 0", "0.4, 1"})
    void aSelfishMinerEarnsWhatEyalAndSirerSay(double power, double gamma) {
        MiningSpec spec = new MiningSpec(
                10_000, 600 * VirtualTime.SECOND, 1, List.of(new Pool("n0", power, Strategy.SELFISH)), gamma);

        assertAgree(spec, COMPLETE, 12, "mining.selfish_revenue", "mining.selfish_revenue_theory", 8);
    }

    @ParameterizedTest
    @CsvSource({"1", "4"})
    void lookupsTakeAsManyHopsAsOnTheRandomGraphOfCaiAndDevroye(int bucket) {
        KademliaSpec spec = new KademliaSpec(300, VirtualTime.SECOND, bucket, 1, 10 * VirtualTime.SECOND, 0);

        assertAgree(spec, COMPLETE, 300, "kademlia.hops", "kademlia.hops_theory", 12);
    }

    @Test
    void aFailedMemberIsProbedAsSoonAsDasEtAlSay() {
        Tally measured = new Tally();
        double theory = Double.NaN;
        for (int seed = 1; seed <= 60; seed++) {
            Run run = new Run(new SwimSpec(VirtualTime.SECOND, VirtualTime.SECOND / 3, 3, 5, 8), COMPLETE, 40, seed);
            run.network.faults(new Fault.Crash(
                    5 * VirtualTime.SECOND, Fault.FOREVER, new NodeSelector.Count(1), false, Fault.InFlight.DELIVER));
            run.until(30 * VirtualTime.SECOND);
            measured.add(run.observed("swim.first_probe"));
            theory = run.observed("swim.first_probe_theory");
            assertEquals(0, run.observed("swim.errors"));
        }
        assertWithinThreeErrors(theory, measured);
    }

    @Test
    void transactionsWaitAsLongAsHubermanEtAlSay() {
        Tally highest = new Tally();
        Tally median = new Tally();
        double[] theory = new double[2];
        for (int seed = 1; seed <= 12; seed++) {
            Run run = new Run(new MempoolSpec(0.8, 10, 600 * VirtualTime.SECOND, 1), COMPLETE, 3, seed);
            run.until(600 * VirtualTime.SECOND * 1500);
            highest.add(run.observed("mempool.wait_highest"));
            median.add(run.observed("mempool.wait_median"));
            theory[0] = run.observed("mempool.wait_highest_theory");
            theory[1] = run.observed("mempool.wait_median_theory");
        }
        assertWithinThreeErrors(theory[0], highest);
        assertWithinThreeErrors(theory[1], median);
    }

    /** In a mesh of k peers without gossip a node receives k - 2 copies too many, if links cross every message. */
    @Test
    void aMeshDeliversToAllWithTheDuplicatesThatAreMeasured() {
        GossipSubSpec spec = new GossipSubSpec(
                30,
                VirtualTime.SECOND,
                1,
                8,
                6,
                12,
                6,
                VirtualTime.SECOND,
                false,
                true,
                0,
                RouterOptions.defaults(8, 6),
                ScoreParameters.defaults(VirtualTime.SECOND));
        Run run = new Run(spec, new OverlaySpec.RandomRegular(40), 300, 1);
        run.toEnd();

        double mesh = run.observed("gossipsub.mesh");
        assertEquals(1, run.observed("gossipsub.coverage"));
        assertEquals(mesh - 2, run.observed("gossipsub.duplicates"), 0.6);
        assertTrue(run.observed("gossipsub.hops") < 4);
        assertTrue(mesh >= 6 && mesh <= 12, "mesh of " + mesh);
    }

    private static void assertAgree(
            ModelledWorkload spec, OverlaySpec overlay, int nodes, String measured, String expected, int seeds) {
        Tally tally = new Tally();
        double theory = Double.NaN;
        for (int seed = 1; seed <= seeds; seed++) {
            Run run = new Run(spec, overlay, nodes, seed);
            run.toEnd();
            tally.add(run.observed(measured));
            theory = run.observed(expected);
        }
        assertWithinThreeErrors(theory, tally);
    }

    private static void assertWithinThreeErrors(double theory, Tally measured) {
        assertTrue(
                Math.abs(measured.mean() - theory) <= 3 * measured.standardError(),
                () -> "measured " + measured.mean() + " with standard error " + measured.standardError() + ", theory "
                        + theory);
    }

    /** One replication on fast nodes with constant delays. */
    private static final class Run {
        final TestNetwork network;
        final ReplicationModel model;

        Run(ModelledWorkload spec, OverlaySpec overlay, int nodes, long seed) {
            RandomStreams streams = new RandomStreams(seed);
            network = new TestNetwork(
                    new PrimitiveKernel(QueueKind.WHEEL),
                    TestNetworks.fast(nodes),
                    new NetworkOptions(Contention.NONE, false, Long.MAX_VALUE, Integer.MAX_VALUE, List.of()),
                    seed);
            model = spec.model(
                    new WorkloadContext(network.network(), Overlay.build(overlay, nodes, streams), streams, List.of()));
        }

        void toEnd() {
            model.start();
            while (!model.finished() && network.kernel().step()) {
                // on to the next event
            }
        }

        void until(long nanos) {
            model.start();
            network.kernel().runUntil(nanos);
        }

        double observed(String name) {
            return model.observations().stream()
                    .filter(observation -> observation.name().equals(name))
                    .mapToDouble(Observation::value)
                    .findFirst()
                    .orElseThrow();
        }
    }
}
