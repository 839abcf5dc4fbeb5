package io.omerta.node.market;

import io.omerta.node.host.Recurring;
import io.omerta.node.neighbours.Neighbours;
import io.omerta.node.swarm.ProviderRisks;
import io.omerta.node.udp.UdpMesh;
import io.omerta.protocol.chain.Parsed;
import io.omerta.protocol.risk.ComplaintExchange;
import io.omerta.protocol.risk.ComplaintMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Carries the {@link ComplaintExchange} over requests of the mesh. Signatures are checked on its own thread, not on the network's. */
public final class ComplaintSharing {
    static final String TOPIC = "omerta complaints";
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    private record Sent(ComplaintExchange.Request request, CompletableFuture<byte[]> answer) {}

    private final UdpMesh mesh;
    private final Neighbours neighbours;
    private final ProviderRisks risks;
    private final List<Sent> sent = new ArrayList<>();

    private ComplaintSharing(UdpMesh mesh, Neighbours neighbours, ProviderRisks risks) {
        this.mesh = mesh;
        this.neighbours = neighbours;
        this.risks = risks;
    }

    public static Recurring start(UdpMesh mesh, Neighbours neighbours, ProviderRisks risks) {
        mesh.onRequest(TOPIC, (from, content, answer) -> {
            ComplaintMessage request = read(content);
            ComplaintMessage reply = request == null ? null : risks.answer(from, request);
            answer.accept(reply == null ? new byte[0] : ComplaintMessage.CODEC.encode(reply));
        });
        return new Recurring(
                "complaints",
                Duration.ZERO,
                Duration.ofSeconds(ComplaintExchange.ROUND_SECONDS),
                new ComplaintSharing(mesh, neighbours, risks)::round);
    }

    private void round() {
        for (Sent each : List.copyOf(sent)) {
            if (each.answer.isDone()) {
                sent.remove(each);
                risks.answered(each.request, each.answer.isCompletedExceptionally() ? null : read(each.answer.join()));
            }
        }
        risks.save();
        for (ComplaintExchange.Request request : risks.round(neighbours.connected())) {
            sent.add(new Sent(
                    request,
                    mesh.request(request.to(), TOPIC, ComplaintMessage.CODEC.encode(request.message()), PATIENCE)));
        }
    }

    private static @Nullable ComplaintMessage read(byte[] content) {
        return ComplaintMessage.CODEC.parse(content) instanceof Parsed.Read<ComplaintMessage> read
                ? read.record()
                : null;
    }
}
