package io.omerta.sim.network.session;

import io.omerta.protocol.language.model.ActorModel;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Value;
import io.omerta.sim.network.session.check.Interest;
import io.omerta.sim.network.session.check.SessionStep;
import io.omerta.sim.network.session.check.StepWatcher;
import io.omerta.sim.network.session.check.Variables;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.stats.Tally;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.ToLongFunction;

/** When the honest peers learn that somebody has contradicted himself, from the lock on by which he did. */
final class ProofSpread implements StepWatcher {
    private static final double MOST = 0.99;
    private static final double NANOS_PER_SECOND = 1e9;

    /** When honest providers began to serve under the locks of one consumer, in order, each lock once. */
    private record Locks(Set<Hash> sessions, List<Long> servedNanos, List<Long> amountsMicros) {
        long micros() {
            return amountsMicros.stream().mapToLong(Long::longValue).sum();
        }
    }

    private final long roundNanos;
    private final ToLongFunction<PeerId> creditMicros;
    private final Map<PeerId, Locks> locks = new LinkedHashMap<>();

    /** For each culprit, when each honest peer learnt of it, in order. */
    private final Map<PeerId, Map<Integer, Long>> learntNanos = new LinkedHashMap<>();

    /**
     * @param roundNanos time between two messages of gossip to one neighbour
     * @param creditMicros how much can be served to a peer, in all, before he is known to cheat
     */
    ProofSpread(long roundNanos, ToLongFunction<PeerId> creditMicros) {
        this.roundNanos = roundNanos;
        this.creditMicros = creditMicros;
    }

    @Override
    public Interest interest(String transaction, ActorModel role) {
        return Interest.arrivalsIn("SERVICE_PHASE");
    }

    @Override
    public void stepped(SessionStep step) {
        if (step.isOf("00")
                && step.enters("Provider", "SERVICE_PHASE")
                && Variables.of(step.machine(), "consumer") instanceof PeerId consumer) {
            Locks ofConsumer = locks.computeIfAbsent(
                    consumer, peer -> new Locks(new LinkedHashSet<>(), new ArrayList<>(), new ArrayList<>()));
            if (ofConsumer.sessions().add(step.key().session())
                    && Variables.of(step.machine(), "amount") instanceof Value.Int amount) {
                ofConsumer.amountsMicros().add(amount.value());
                ofConsumer.servedNanos().add(step.timeNanos());
            }
        }
    }

    /** An honest peer has verified a proof. */
    void proved(long timeNanos, int node, PeerId culprit) {
        learntNanos.computeIfAbsent(culprit, peer -> new LinkedHashMap<>()).putIfAbsent(node, timeNanos);
    }

    /** When those learnt of a culprit who are honest in the end, in order. */
    private List<Long> heldNanos(PeerId culprit, IntPredicate honest) {
        Map<Integer, Long> learnt = learntNanos.getOrDefault(culprit, Collections.emptyMap());
        return learnt.keySet().stream().filter(honest::test).map(learnt::get).toList();
    }

    /**
     * @param honest whether a node has been so to the end; one that has lost its disk has lost its proofs
     * @param honestPeers how many have
     * @param seesLocks whether there are locks of version 1, of which alone it is known what is served under them
     */
    List<Observation> observations(IntPredicate honest, int honestPeers, boolean seesLocks) {
        Tally informed = new Tally();
        Tally detection = new Tally();
        Tally spread = new Tally();
        learntNanos.forEach((culprit, learnt) -> {
            long first = learnt.values().iterator().next();
            List<Long> times = heldNanos(culprit, honest);
            if (honestPeers > 0) {
                informed.add((double) times.size() / honestPeers);
            }
            Locks served = locks.get(culprit);
            if (served != null && served.servedNanos().size() > 1) {
                detection.add((first - served.servedNanos().get(1)) / NANOS_PER_SECOND);
            }
            int most = (int) Math.ceil(MOST * honestPeers);
            if (most > 0 && times.size() >= most) {
                spread.add((times.get(most - 1) - first) / NANOS_PER_SECOND);
            }
        });
        long missing = 0;
        long unproved = 0;
        for (Map.Entry<PeerId, Locks> entry : locks.entrySet()) {
            if (entry.getValue().micros() > creditMicros.applyAsLong(entry.getKey())) {
                missing += honestPeers - heldNanos(entry.getKey(), honest).size();
                unproved +=
                        entry.getValue().servedNanos().size() > 1 && !learntNanos.containsKey(entry.getKey()) ? 1 : 0;
            }
        }
        return List.of(
                Observation.count("proofs.culprits", "peers proved to have equivocated", learntNanos.size()),
                Observation.share(
                        "proofs.informed",
                        "honest peers that hold the proof at the end",
                        learntNanos.isEmpty() ? 0 : informed.mean()),
                new Observation(
                        "proofs.missing",
                        "honest peers without a proof against an overspender at the end",
                        "",
                        seesLocks ? missing : Double.NaN),
                new Observation(
                                "proofs.detection",
                                "time from the second lock that is served to the first proof",
                                "s",
                                detection.mean())
                        .ofFinished(detection.count(), detection.count() + unproved),
                new Observation("proofs.spread", "time from the first proof until 99 % hold it", "s", spread.mean())
                        .ofFinished(spread.count(), learntNanos.size()),
                new Observation(
                                "proofs.rounds",
                                "rounds of gossip from the first proof until 99 % hold it",
                                "",
                                spread.mean() * NANOS_PER_SECOND / roundNanos)
                        .ofFinished(spread.count(), learntNanos.size()));
    }
}
