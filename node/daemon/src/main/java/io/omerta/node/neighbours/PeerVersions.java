package io.omerta.node.neighbours;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.omerta.node.ops.NodeBuild;
import io.omerta.node.udp.UdpMesh;
import io.omerta.protocol.wire.PeerId;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Asks neighbours for their versions when the owner lists them. Nothing is cached, since an upgrade can be too quick to
 * look like a disconnection. A peer can claim any version, so no decision depends on it.
 */
public final class PeerVersions {
    private static final String TOPIC = "omerta version";
    private static final String PREFIX = "version ";
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final int ANSWER_BYTES_MAX = 40;

    private PeerVersions() {}

    public static void serve(UdpMesh mesh) {
        String own = PREFIX + NodeBuild.VERSION;
        mesh.onRequest(TOPIC, (from, content, answer) -> answer.accept(own.getBytes(US_ASCII)));
    }

    public static Map<PeerId, String> ask(UdpMesh mesh, List<PeerId> peers) {
        return collect(peers, peer -> mesh.request(peer, TOPIC, new byte[0], TIMEOUT));
    }

    /** Asks all at once. The text is empty for a peer that does not answer in time. */
    static Map<PeerId, String> collect(List<PeerId> peers, Function<PeerId, CompletableFuture<byte[]>> request) {
        Map<PeerId, CompletableFuture<String>> pending = new HashMap<>();
        for (PeerId peer : peers) {
            pending.put(
                    peer,
                    request.apply(peer)
                            .thenApply(PeerVersions::text)
                            .orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                            .exceptionally(silent -> ""));
        }
        Map<PeerId, String> versions = new HashMap<>();
        pending.forEach((peer, answer) -> versions.put(peer, answer.join()));
        return versions;
    }

    /** Earlier releases answer an unknown topic with a binary refusal. */
    static String text(byte[] answer) {
        String text = new String(answer, 0, Math.min(answer.length, ANSWER_BYTES_MAX), US_ASCII);
        if (!text.startsWith(PREFIX)) {
            return "<0.4";
        }
        String version = text.substring(PREFIX.length());
        return answer.length <= ANSWER_BYTES_MAX && version.matches("[0-9][0-9A-Za-z.+-]*") ? version : "unknown";
    }
}
