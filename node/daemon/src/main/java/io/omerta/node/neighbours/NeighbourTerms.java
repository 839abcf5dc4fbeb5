package io.omerta.node.neighbours;

import io.omerta.node.folder.PeerNames;
import io.omerta.node.ops.EventLog;
import io.omerta.node.peer.LivePeer;
import io.omerta.node.udp.UdpMesh;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Asks neighbours for their terms. A payment to a node with other terms would not reach it, so differences are found before one is signed. A false answer only stops payments to the neighbour that gave it. Thread-safe.
 */
public final class NeighbourTerms {
    private static final String TOPIC = "omerta terms";
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    /** A quick restart with new terms does not end the connection, so neighbours are asked again; sooner if they differ. */
    private static final int ROUNDS_IF_EQUAL = 100;

    private static final int ROUNDS_IF_DIFFERENT = 5;

    private final UdpMesh mesh;
    private final Neighbours neighbours;
    private final PeerNames names;
    private final EventLog log;
    private final Map<PeerId, Optional<TermsSummary>> answers = new ConcurrentHashMap<>();
    private final TermsSummary own;
    private int round;

    public NeighbourTerms(LivePeer peer, UdpMesh mesh, Neighbours neighbours, PeerNames names, EventLog log) {
        this.own = TermsSummary.of(peer.terms());
        this.mesh = mesh;
        this.neighbours = neighbours;
        this.names = names;
        this.log = log;
        mesh.onRequest(TOPIC, (from, content, answer) -> answer.accept(own.encode()));
    }

    /** To be called every few seconds, by one thread. */
    public void poll() {
        round++;
        answers.keySet().removeIf(peer -> !neighbours.areConnected(peer));
        for (PeerId peer : neighbours.connected()) {
            if (!hasAnswered(peer)
                    || round % (difference(peer).isPresent() ? ROUNDS_IF_DIFFERENT : ROUNDS_IF_EQUAL) == 0) {
                var unused = ask(peer);
            }
        }
    }

    /** Asks all that are connected, and waits a few seconds at most. */
    public void refresh() {
        neighbours.connected().stream().map(this::ask).toList().forEach(CompletableFuture::join);
    }

    private CompletableFuture<Boolean> ask(PeerId peer) {
        return mesh.request(peer, TOPIC, new byte[0], PATIENCE).handle((answer, failure) -> {
            if (failure == null) {
                boolean differed = difference(peer).isPresent();
                answers.put(peer, TermsSummary.decode(answer));
                difference(peer).filter(found -> !differed).ifPresent(found -> log.warn(found));
            }
            return failure == null;
        });
    }

    public boolean hasAnswered(PeerId peer) {
        return answers.containsKey(peer);
    }

    public boolean hasBase(PeerId peer, Hash base) {
        return answers.getOrDefault(peer, Optional.empty())
                .filter(terms -> Objects.equals(base, terms.base()))
                .isPresent();
    }

    /** Connected members that have any base. */
    public List<PeerId> withBase() {
        return those(answer -> answer.filter(TermsSummary::hasBase).isPresent());
    }

    public List<PeerId> withoutBase() {
        return those(answer -> answer.filter(TermsSummary::hasBase).isEmpty());
    }

    /** Connected members that must upgrade. */
    public List<PeerId> older() {
        return those(answer -> TermsDifference.runsEarlierProtocol(own, answer));
    }

    private List<PeerId> those(Predicate<Optional<TermsSummary>> filter) {
        return answers.entrySet().stream()
                .filter(answer -> filter.test(answer.getValue()))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /** Why nothing can be paid to a peer. */
    public Optional<String> difference(PeerId peer) {
        return Optional.ofNullable(answers.get(peer))
                .flatMap(answer -> TermsDifference.between(own, answer, names.text(peer)));
    }

    public List<String> differences() {
        return answers.keySet().stream()
                .sorted()
                .map(this::difference)
                .flatMap(Optional::stream)
                .toList();
    }
}
