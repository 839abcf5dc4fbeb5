package io.omerta.node.service;

import io.omerta.node.config.PeerName;
import io.omerta.node.identity.ShortPeerId;
import io.omerta.node.ops.EventLog;
import io.omerta.node.udp.UdpMesh;
import io.omerta.protocol.wire.PeerId;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Asks each new neighbour what it calls itself. Anyone can claim any name, so a second claim makes it ambiguous. A name to which the
 * configuration already grants something is only given by the owner.
 */
final class NameExchange {
    private static final String TOPIC = "omerta name";
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final int ANSWER_BYTES_MAX = 200;

    private final UdpMesh mesh;
    private final PeerNames names;
    private final Supplier<List<String>> reserved;
    private final EventLog log;

    /** Empty once the neighbour has answered. */
    private final Map<PeerId, Optional<CompletableFuture<byte[]>>> asked = new HashMap<>();

    NameExchange(UdpMesh mesh, PeerNames names, Supplier<List<String>> reserved, EventLog log) {
        this.mesh = mesh;
        this.names = names;
        this.reserved = reserved;
        this.log = log;
    }

    /** @param own this node's name, or an empty text */
    Recurring start(PeerId self, String own, Neighbours neighbours) {
        if (!own.isEmpty() && names.holderOf(own).isEmpty()) {
            names.put(ShortPeerId.of(self).hex(), own);
        }
        mesh.onRequest(TOPIC, (from, content, answer) -> answer.accept(own.getBytes(StandardCharsets.UTF_8)));
        return new Recurring("peer names", Duration.ZERO, Duration.ofSeconds(1), () -> poll(neighbours.connected()));
    }

    private void poll(List<PeerId> connected) {
        asked.keySet().retainAll(Set.copyOf(connected));
        for (PeerId peer : connected) {
            if (names.of(peer).isEmpty()) {
                asked.computeIfAbsent(peer, unknown -> Optional.of(mesh.request(peer, TOPIC, new byte[0], PATIENCE)))
                        .filter(CompletableFuture::isDone)
                        .ifPresent(answer -> {
                            if (answer.isCompletedExceptionally()) {
                                asked.remove(peer);
                            } else {
                                asked.put(peer, Optional.empty());
                                take(peer, answer.join());
                            }
                        });
            }
        }
    }

    private void take(PeerId peer, byte[] answer) {
        String name = new String(answer, 0, Math.min(answer.length, ANSWER_BYTES_MAX), StandardCharsets.UTF_8);
        if (!PeerName.canBeSuggested(name)) {
            return; // an older program answers with a binary refusal
        }
        try {
            if (!reserved.get().contains(name) && names.adopt(peer, name)) {
                log.info("peer named itself", "peer", names.text(peer));
            } else {
                log.warn(
                        "a peer claims a name that is taken or listed in the configuration; name it with \"omerta node name ID=NAME\"",
                        "peer",
                        names.text(peer),
                        "name",
                        name);
            }
        } catch (NodeRefusedException unwritable) {
            log.warn(String.valueOf(unwritable.getMessage()));
        }
    }
}
