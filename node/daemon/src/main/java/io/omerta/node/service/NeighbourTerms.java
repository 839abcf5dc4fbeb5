package io.omerta.node.service;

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
import java.util.function.LongSupplier;

/**
 * Asks neighbours for their terms. A lock that its provider refuses stays tied up for the whole grace period, so differences are found
 * before one is signed. A false answer only stops payments to the neighbour that gave it. Thread-safe.
 */
final class NeighbourTerms {
    private static final String TOPIC = "omerta terms";
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    /** A quick restart with new terms does not end the connection, so neighbours are asked again; sooner if they differ. */
    private static final int ROUNDS_IF_EQUAL = 100;

    private static final int ROUNDS_IF_DIFFERENT = 5;

    private final UdpMesh mesh;
    private final Neighbours neighbours;
    private final PeerNames names;
    private final LongSupplier nowMillis;
    private final EventLog log;
    private final Map<PeerId, Optional<TermsSummary>> answers = new ConcurrentHashMap<>();
    private final TermsSummary own;
    private volatile boolean hasReserve;
    private int round;

    NeighbourTerms(LivePeer peer, UdpMesh mesh, Neighbours neighbours, PeerNames names, EventLog log) {
        this.own = TermsSummary.of(peer.terms());
        this.mesh = mesh;
        this.neighbours = neighbours;
        this.names = names;
        this.nowMillis = peer::nowMillis;
        this.log = log;
        mesh.onRequest(
                TOPIC,
                (from, content, answer) ->
                        answer.accept(own.asSteward(hasReserve).encode()));
    }

    /** To be called every few seconds, by one thread. */
    void poll(boolean isSteward) {
        hasReserve = isSteward;
        round++;
        answers.keySet().removeIf(peer -> !neighbours.areConnected(peer));
        for (PeerId peer : neighbours.connected()) {
            if (!hasAnswered(peer)
                    || round % (difference(peer).isPresent() ? ROUNDS_IF_DIFFERENT : ROUNDS_IF_EQUAL) == 0) {
                var unused = ask(peer);
            }
        }
    }

    /** Asks those that are connected, and waits a few seconds at most. */
    void refresh(List<PeerId> peers) {
        peers.stream().filter(neighbours::areConnected).map(this::ask).toList().forEach(CompletableFuture::join);
    }

    void refreshAll() {
        refresh(neighbours.connected());
    }

    private CompletableFuture<Boolean> ask(PeerId peer) {
        return mesh.request(peer, TOPIC, new byte[0], PATIENCE).handle((answer, failure) -> {
            if (failure == null) {
                boolean differed = difference(peer).isPresent();
                answers.put(peer, TermsSummary.decode(answer));
                difference(peer).filter(found -> !differed).ifPresent(found -> log.warn(found.text()));
            }
            return failure == null;
        });
    }

    boolean hasAnswered(PeerId peer) {
        return answers.containsKey(peer);
    }

    boolean isSteward(PeerId peer) {
        return answers.getOrDefault(peer, Optional.empty())
                .filter(TermsSummary::isSteward)
                .isPresent();
    }

    boolean hasBase(PeerId peer, Hash base) {
        return answers.getOrDefault(peer, Optional.empty())
                .filter(terms -> Objects.equals(base, terms.base()))
                .isPresent();
    }

    /** Connected members that have left protocol v2, with any base. */
    List<PeerId> switched() {
        return answers.entrySet().stream()
                .filter(answer -> answer.getValue().map(TermsSummary::base).isPresent())
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /** Connected members whose programs know no grace period. */
    List<PeerId> older() {
        return answers.entrySet().stream()
                .filter(answer -> answer.getValue().isEmpty())
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    Optional<TermsDifference> difference(PeerId peer) {
        return Optional.ofNullable(answers.get(peer))
                .flatMap(answer ->
                        TermsDifference.between(own, answer, names.text(peer), nowMillis.getAsLong() / 1_000));
    }

    List<TermsDifference> differences() {
        return answers.keySet().stream()
                .sorted()
                .map(this::difference)
                .flatMap(Optional::stream)
                .toList();
    }

    /** Why nothing can be paid to a peer. */
    Optional<String> conflict(PeerId peer) {
        return difference(peer).filter(TermsDifference::blocksPayments).map(TermsDifference::text);
    }
}
