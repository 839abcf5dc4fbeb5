package io.omerta.scenarios.mutate;

import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.transaction.ChangedTransactions;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Subject;
import io.omerta.scenarios.model.Swarm;
import io.omerta.scenarios.model.Variant;
import io.omerta.sim.network.club.ClubSpec;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.Flaw;
import io.omerta.sim.network.plan.run.PlanSpec;
import io.omerta.sim.network.protocol.ProtocolSpec;
import io.omerta.sim.network.workload.SessionProtocol;
import io.omerta.sim.network.workload.SessionsSpec;
import io.omerta.sim.network.workload.WorkloadSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.LongStream;

/**
 * Gives the honest nodes of a loaded scenario other compilations of their transactions. The scenario is not read again, so its own
 * changes to the files always apply. Nodes that run a changed program keep it.
 *
 * @param swap gives what is run in place of a transaction
 */
record ProtocolSwap(Function<RunningProtocol, TransactionSpec> swap) {
    /** What the honest nodes of a scenario without variants run; of a swarm, before anything is drawn. */
    static List<RunningProtocol> protocols(Scenario scenario) {
        List<RunningProtocol> protocols = new ArrayList<>();
        new ProtocolSwap(protocol -> {
                    protocols.add(protocol);
                    return protocol.transaction();
                })
                .in(scenario);
        return protocols;
    }

    /** @param scenario without variants */
    Scenario in(Scenario scenario) {
        if (!(scenario.subject() instanceof Subject.Mesh mesh)) {
            return scenario;
        }
        Subject swapped = new Subject.Mesh(
                mesh.network(),
                in(mesh.workload(), scenario.folder().path()),
                mesh.faults(),
                mesh.recovery(),
                mesh.agents());
        Swarm swarm = scenario.swarm();
        return scenario.with(swapped).with(List.<Variant>of(), swarm == null ? null : new Swapped(swarm, this));
    }

    private WorkloadSpec in(WorkloadSpec workload, Path folder) {
        if (workload instanceof SessionsSpec sessions) {
            return sessions.with(in(sessions.protocol()));
        } else if (workload instanceof ClubSpec club) {
            return club.with(in(club.protocol()));
        } else if (workload instanceof PlanSpec plan) {
            return new PlanSpec(in(plan.challenge()), plan.plan());
        } else if (workload instanceof ProtocolSpec own) {
            return own.with(swap.apply(new RunningProtocol(own.transaction(), own.imports(), folder)));
        }
        return workload;
    }

    private SessionProtocol in(SessionProtocol protocol) {
        List<TransactionSpec> running = protocol.transactions();
        return new SessionProtocol(
                protocol.known().stream()
                        .map(each -> running.contains(each)
                                ? swap.apply(new RunningProtocol(
                                        each, protocol.changes().imports(), null))
                                : each)
                        .toList(),
                protocol.count(),
                protocol.changes());
    }

    private Challenge in(Challenge challenge) {
        Challenge.Protocol original = challenge.protocol();
        List<TransactionSpec> known = original.with(challenge.planted());
        List<TransactionSpec> swapped = in(new SessionProtocol(known, known.size(), ChangedTransactions.NONE))
                .known();
        return challenge.withProtocol(new Challenge.Protocol() {
            @Override
            public List<TransactionSpec> with(List<Flaw> planted) {
                return planted.equals(challenge.planted()) ? swapped : original.with(planted);
            }

            @Override
            public Challenge.Protocol unchanged() {
                return original.unchanged();
            }
        });
    }

    private record Swapped(Swarm swarm, ProtocolSwap swap) implements Swarm {
        @Override
        public List<String> choices(long seed) {
            return swarm.choices(seed);
        }

        @Override
        public Scenario draw(long seed) {
            return swap.in(swarm.draw(seed));
        }

        @Override
        public void check(LongStream seeds) {
            swarm.check(seeds);
        }

        @Override
        public Map<String, Scenario> options(String key) {
            return swarm.options(key);
        }

        @Override
        public boolean varies(String key) {
            return swarm.varies(key);
        }

        @Override
        public List<String> idleSettings() {
            return swarm.idleSettings();
        }
    }
}
