package example;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.omerta.mesh.Mesh;
import io.omerta.mesh.MeshBuilder;
import io.omerta.protocol.wire.PeerId;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;

/** Two peers on this computer greet each other, before and after one of them restarts. */
public final class TwoPeers {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private TwoPeers() {}

    public static void main(String[] args) throws Exception {
        run(Path.of("target", "peers"), System.out::println);
    }

    static void run(Path folder, Consumer<String> out) throws Exception {
        try (Mesh first = peer(folder, "first").start()) {
            String invite = first.invite("127.0.0.1:" + first.port(), Duration.ofHours(1));
            try (Mesh second = peer(folder, "second").join(invite).start()) {
                out.accept(greet(second, Mesh.inviter(invite), "hello"));
                out.accept(greet(first, second.id(), "welcome"));
            }
            out.accept("second restarts");
            // The folder holds the keys and the inviter's address, so no invite is needed.
            try (Mesh second = peer(folder, "second").start()) {
                out.accept(greet(second, first.id(), "hello again"));
                out.accept(greet(first, second.id(), "welcome back"));
            }
        }
    }

    private static MeshBuilder peer(Path folder, String name) {
        return Mesh.builder()
                .folder(folder.resolve(name))
                .bind(new InetSocketAddress("127.0.0.1", 0))
                .onRequest("greet", (from, text) -> (name + " received: " + new String(text, UTF_8)).getBytes(UTF_8));
    }

    private static String greet(Mesh mesh, PeerId peer, String text) throws Exception {
        mesh.awaitPeer(peer, TIMEOUT);
        byte[] response =
                mesh.request(peer, "greet", text.getBytes(UTF_8), TIMEOUT).get();
        return new String(response, UTF_8);
    }
}
