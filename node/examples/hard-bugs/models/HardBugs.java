import io.omerta.sim.network.client.ClientsSchema;
import io.omerta.sim.network.client.ServiceModel;
import io.omerta.sim.network.workload.WorkloadKinds;
import io.omerta.sim.network.workload.WorkloadSpec;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.UnionSchema.Kind;
import java.util.List;

/** Declares the three workloads, each with the keys {@code clients} and {@code bug}. */
public final class HardBugs implements WorkloadKinds {
    interface Maker<B> {
        Server make(Cluster cluster, int self, B bug);
    }

    @Override
    public List<Kind<? extends WorkloadSpec>> kinds() {
        return List.of(
                kind("quorums", "A register on majorities.", Quorums.Bug.class, Quorums.Message.class, Quorums::new),
                kind("mirror", "A register on two replicas.", Mirror.Bug.class, Mirror.Message.class, Mirror::server),
                kind("raft-log", "A store on a Raft log.", RaftLog.Bug.class, RaftLog.Message.class, RaftLog::new));
    }

    private static <B extends Enum<B>> Kind<? extends WorkloadSpec> kind(
            String type, String summary, Class<B> bugs, Class<?> messages, Maker<B> maker) {
        Key<B> key = Key.withDefault("bug", ChoiceSchema.of(bugs), "none", "A mistake to plant.");
        return Kind.of(type, summary, List.of(ClientsSchema.KEY, key), fields -> {
            B bug = fields.get(key);
            return ServiceModel.workload(
                    type,
                    fields.get(ClientsSchema.KEY),
                    (clients, context) ->
                            new Cluster(clients, context, messages, (cluster, self) -> maker.make(cluster, self, bug)));
        });
    }
}
