import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.workload.ModelledWorkload;
import io.omerta.sim.network.workload.WorkloadContext;
import io.omerta.sim.network.workload.WorkloadKinds;
import io.omerta.sim.network.workload.WorkloadSpec;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.UnionSchema.Kind;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.Panel;
import io.omerta.sim.study.ReplicationModel;
import java.util.List;

/** A token that wanders from node to node, and is made anew by who misses it. */
public final class Token implements WorkloadKinds {
    static final Key<Long> HOLD = Key.withDefault(
            "hold", QuantitySchema.durationAtLeast(1), "100 ms", "How long a node keeps the token.");
    static final Key<Long> PATIENCE = Key.withDefault(
            "patience",
            QuantitySchema.durationAtLeast(0),
            "5 s",
            "How long a node waits for the token before it makes a new one; 0 s for ever.");

    @Override
    public List<Kind<? extends WorkloadSpec>> kinds() {
        return List.of(Kind.of("token", "A token that wanders from node to node.", List.of(HOLD, PATIENCE), fields -> {
            long hold = fields.get(HOLD);
            long patience = fields.get(PATIENCE);
            return ModelledWorkload.of("token", context -> new Model(context, hold, patience));
        }));
    }

    /** One replication: it schedules itself on the network, and says at the end what was seen. */
    static final class Model implements ReplicationModel {
        final Network network;
        final RandomStream[] streams;
        final long hold;
        final long patience;
        final long[] generations;
        final long[] waits;
        final int token;
        final int pass;
        final int miss;
        long steps;
        long lastTaken;
        long longestSilence;

        Model(WorkloadContext context, long hold, long patience) {
            this.network = context.network();
            this.streams = context.streams().streams("token", network.nodes());
            this.hold = hold;
            this.patience = patience;
            this.generations = new long[network.nodes()];
            this.waits = new long[network.nodes()];
            this.token = network.messageKind("token", (to, from, generation, size, body) -> take(to, generation));
            this.pass = network.timerKind("pass", (node, unused) -> pass(node));
            this.miss = network.timerKind("miss", this::make);
        }

        @Override
        public void start() {
            take(0, 1);
            for (int node = 1; node < network.nodes(); node++) {
                waitFor(node);
            }
            watch();
        }

        /** Looks on every second, so that time goes on when nothing else happens. */
        void watch() {
            longestSilence = silence();
            network.kernel().scheduleControl(network.kernel().now() + VirtualTime.SECOND, "watch", this::watch);
        }

        /** An older token than a node has seen is one too many. */
        void take(int node, long generation) {
            if (generation < generations[node]) {
                return;
            }
            generations[node] = generation;
            waitFor(node);
            steps++;
            longestSilence = silence();
            lastTaken = network.kernel().now();
            network.startTimer(node, pass, hold, 0);
        }

        /** Nodes lose patience one after another, so that seldom two of them make a token. */
        void waitFor(int node) {
            if (patience > 0) {
                long spread = (long) (streams[node].nextDouble() * 10 * patience);
                network.startTimer(node, miss, patience + spread, ++waits[node]);
            }
        }

        void make(int node, long wait) {
            if (wait == waits[node]) {
                take(node, generations[node] + 1);
            }
        }

        void pass(int node) {
            network.send(node, streams[node].nextInt(network.nodes()), token, 100, generations[node], null);
        }

        long silence() {
            return Math.max(longestSilence, network.kernel().now() - lastTaken);
        }

        @Override
        public boolean finished() {
            return false; // it goes on until the scenario's duration is over
        }

        @Override
        public List<Observation> observations() {
            return List.of(
                    new Observation("token.steps", "times that a node took the token", "", steps),
                    new Observation("token.silence", "longest time in which nobody took the token", "s", silence() / 1e9));
        }

        @Override
        public List<Panel> panels() {
            return List.of();
        }
    }
}
