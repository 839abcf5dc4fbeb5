package io.omerta.node.membership;

import io.omerta.node.udp.UdpMesh;
import io.omerta.protocol.members.KeyAccess;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.members.SharedKey;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.PeerId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * After a key change, asks each listed neighbour for its keys until it has the present one. Keys travel only in these requests of the
 * mesh, which no journal or recording sees. For one thread, except where noted.
 */
final class KeyExchange {
    private static final String TOPIC = "omerta keys";
    private static final byte[] MARK = "keys".getBytes(StandardCharsets.US_ASCII);
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final int POLLS_APART_MAX = 30;

    /** A neighbour that follows the list has the key after so many polls. */
    private static final int POLLS_TO_FOLLOW = 10;

    private static final class Neighbour {
        @Nullable
        CompletableFuture<byte[]> answer;

        long polls;
        boolean hasKey;
    }

    private final UdpMesh mesh;
    private final Map<PeerId, Neighbour> neighbours = new HashMap<>();
    private List<String> keyIds = List.of();
    private volatile List<PeerId> lagging = List.of();

    KeyExchange(UdpMesh mesh, Supplier<KeyAccess> access) {
        this.mesh = mesh;
        mesh.onRequest(
                TOPIC,
                (from, content, answer) -> answer.accept(encode(access.get().keysFor(from))));
    }

    private static byte[] encode(List<SharedKey> keys) {
        ByteBuffer bytes =
                ByteBuffer.allocate(MARK.length + keys.size() * SharedKey.BYTES).put(MARK);
        keys.forEach(key -> bytes.put(key.secret().toByteArray()));
        return bytes.array();
    }

    /** Whatever else an answer is matches no id of the list. */
    private static List<SharedKey> decode(byte[] answer) {
        List<SharedKey> keys = new ArrayList<>();
        for (int at = MARK.length;
                at + SharedKey.BYTES <= answer.length && keys.size() < Membership.Keys.IDS_MAX;
                at += SharedKey.BYTES) {
            keys.add(new SharedKey(ByteString.of(Arrays.copyOfRange(answer, at, at + SharedKey.BYTES))));
        }
        return keys;
    }

    /**
     * To be called once a second.
     *
     * @param listed the neighbours to ask
     * @return the keys that have arrived, unverified
     */
    List<SharedKey> poll(KeyAccess access, List<PeerId> listed) {
        if (!keyIds.equals(access.list().keyIds())) {
            keyIds = access.list().keyIds();
            neighbours.clear();
        }
        neighbours.keySet().retainAll(Set.copyOf(listed));
        List<SharedKey> arrived = new ArrayList<>();
        List<PeerId> late = new ArrayList<>();
        for (PeerId peer : listed) {
            Neighbour neighbour = neighbours.computeIfAbsent(peer, unknown -> new Neighbour());
            arrived.addAll(collect(neighbour));
            boolean isEarly = neighbour.polls < POLLS_TO_FOLLOW;
            boolean isRound = neighbour.polls++ % POLLS_APART_MAX == POLLS_TO_FOLLOW;
            if ((isEarly || isRound) && neighbour.answer == null && (!neighbour.hasKey || access.wantsKeys())) {
                neighbour.answer = mesh.request(peer, TOPIC, new byte[0], PATIENCE);
            }
            if (!isEarly && !neighbour.hasKey) {
                late.add(peer);
                if (isRound) {
                    mesh.probeFormerKey(peer);
                }
            }
        }
        lagging = late;
        return arrived;
    }

    private List<SharedKey> collect(Neighbour neighbour) {
        CompletableFuture<byte[]> answer = neighbour.answer;
        if (answer == null || !answer.isDone()) {
            return List.of();
        }
        neighbour.answer = null;
        List<SharedKey> keys = answer.isCompletedExceptionally() ? List.of() : decode(answer.join());
        neighbour.hasKey |= keys.stream().map(SharedKey::id).anyMatch(keyIds.get(keyIds.size() - 1)::equals);
        return keys;
    }

    /** The listed neighbours that do not follow the list and still accept a former key. For any thread. */
    List<PeerId> behind() {
        List<PeerId> late = lagging;
        return late.isEmpty()
                ? late
                : mesh.formerKeyUsers().join().stream().filter(late::contains).toList();
    }
}
