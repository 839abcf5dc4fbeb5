package io.omerta.cli.run;

import io.omerta.cli.terminal.ProgressLine;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Swarm;
import io.omerta.scenarios.run.RunContext.TraceSinks;
import io.omerta.scenarios.run.ScenarioReplication.TraceWatch;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.study.Reporting;

/** Says what a replication has drawn before it runs: also of one that never ends it is known what it was. */
final class SwarmNotice {
    private SwarmNotice() {}

    /** @param sinks see the traces as well */
    static TraceSinks before(TraceSinks sinks, Scenario scenario, ProgressLine progress) {
        return name -> {
            Scenario variant = scenario.variant(name);
            Swarm swarm = variant.swarm();
            TraceWatch watch = sinks.of(name);
            return swarm == null
                    ? watch
                    : new TraceWatch() {
                        @Override
                        public AutoCloseable watch(int replication, EventKernel kernel) throws Exception {
                            return watch(replication, kernel, Reporting.NONE);
                        }

                        @Override
                        public AutoCloseable watch(int replication, EventKernel kernel, Reporting model)
                                throws Exception {
                            long seed = RandomStreams.replicationSeed(variant.seed(), replication);
                            progress.println("seed " + seed + "  " + String.join("; ", swarm.choices(seed)));
                            return watch.watch(replication, kernel, model);
                        }
                    };
        };
    }
}
