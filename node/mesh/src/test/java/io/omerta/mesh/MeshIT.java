package io.omerta.mesh;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.mesh.MeshException.Reason;
import io.omerta.node.identity.Invite;
import io.omerta.node.identity.InviteLink;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class MeshIT {
    private static final Duration WAIT = Duration.ofSeconds(40);
    private static final byte[] ONE = {1};

    @TempDir
    Path folder;

    private final List<Mesh> started = new ArrayList<>();
    private final Semaphore entered = new Semaphore(0);
    private final Semaphore proceed = new Semaphore(0);

    @AfterEach
    void closeAll() throws IOException {
        for (Mesh mesh : started) {
            mesh.close();
        }
    }

    private MeshBuilder peer(int port) {
        return Mesh.builder()
                .bind(new InetSocketAddress("127.0.0.1", port))
                .onRequest("echo", (from, payload) -> payload)
                .onRequest("slow", (from, payload) -> {
                    entered.release();
                    proceed.acquire();
                    return payload;
                });
    }

    private Mesh start(MeshBuilder builder) throws IOException {
        Mesh mesh = builder.start();
        started.add(mesh);
        return mesh;
    }

    private static String invite(Mesh mesh) {
        return mesh.invite("127.0.0.1:" + mesh.port(), Duration.ofHours(1));
    }

    private Mesh join(Mesh inviter, MeshBuilder builder) throws Exception {
        Mesh mesh = start(builder.join(invite(inviter)));
        mesh.awaitPeer(inviter.id(), WAIT);
        return mesh;
    }

    private static void exchange(Mesh a, Mesh b) throws Exception {
        a.awaitPeer(b.id(), WAIT);
        assertArrayEquals(ONE, a.request(b.id(), "echo", ONE, WAIT).get());
        assertArrayEquals(ONE, b.request(a.id(), "echo", ONE, WAIT).get());
    }

    private static Reason failure(CompletableFuture<?> call) {
        return assertInstanceOf(
                        MeshException.class,
                        assertThrows(ExecutionException.class, call::get).getCause())
                .reason();
    }

    private static void assertRefused(Class<? extends Exception> type, String text, Executable action) {
        String message = assertThrows(type, action).getMessage();
        assertTrue(message.contains(text), message);
    }

    @Test
    void peersExchangeRequestsAfterEitherRestarts() throws Exception {
        Mesh a = start(peer(0).folder(folder.resolve("a")));
        Mesh b = join(a, peer(0).folder(folder.resolve("b")));
        exchange(b, a);

        b.close();
        Mesh newB = start(peer(0).folder(folder.resolve("b")));
        assertEquals(b.id(), newB.id());
        exchange(newB, a);

        int port = a.port();
        a.close();
        exchange(start(peer(port).folder(folder.resolve("a"))), newB);
    }

    @Test
    void aResponseFromBeforeARestartAnswersNoNewRequest() throws Exception {
        byte[] key = Mesh.generateKey();
        Mesh a = start(peer(0));
        Mesh b = join(a, peer(0).key(key));
        var old = b.request(a.id(), "slow", ONE, WAIT);
        entered.acquire();
        b.close();
        assertEquals(Reason.CLOSED, failure(old));

        Mesh newB = join(a, peer(0).key(key));
        var fresh = newB.request(a.id(), "slow", new byte[] {2}, WAIT);
        exchange(newB, a);
        proceed.release(2);
        assertArrayEquals(new byte[] {2}, fresh.get());
    }

    @Test
    void twoInviteesReachEachOtherWithTheLargestPayload() throws Exception {
        Mesh a = start(peer(0));
        Mesh b = join(a, peer(0));
        Mesh c = join(a, peer(0));
        byte[] payload = new byte[Mesh.PAYLOAD_BYTES_MAX];
        new Random(1).nextBytes(payload);

        assertArrayEquals(payload, c.request(b.id(), "echo", payload, WAIT).get());
        assertEquals(Set.of(a.id(), b.id()), Set.copyOf(c.peers()));
    }

    @Test
    void aFullChannelRefusesCallsAndDelaysNoOtherChannel() throws Exception {
        Mesh a = start(peer(0).queueCapacity(1));
        Mesh b = join(a, peer(0));
        var first = b.request(a.id(), "slow", ONE, WAIT);
        entered.acquire();

        assertEquals(Reason.BUSY, failure(b.request(a.id(), "slow", ONE, WAIT)));
        exchange(b, a);
        proceed.release(2);
        // Blocking in a continuation would deadlock on the network thread.
        assertArrayEquals(
                ONE,
                first.thenApply(bytes -> b.request(a.id(), "slow", bytes, WAIT).join())
                        .get());
    }

    @Test
    void messagesAreAcknowledgedUntilSixteenMebibytesWait() throws Exception {
        CompletableFuture<PeerId> sender = new CompletableFuture<>();
        Mesh a = start(peer(0).onMessage("log", (from, payload) -> {
            sender.complete(from);
            proceed.acquire();
        }));
        Mesh b = join(a, peer(0));
        byte[] payload = new byte[Mesh.PAYLOAD_BYTES_MAX];
        for (int i = 0; i < 16; i++) {
            b.send(a.id(), "log", payload, WAIT).get();
        }

        assertEquals(Reason.BUSY, failure(b.send(a.id(), "log", payload, WAIT)));
        assertEquals(b.id(), sender.get());
    }

    @Test
    void eachFailureHasItsReason() throws Exception {
        Mesh a = start(peer(0).onRequest("huge", (from, payload) -> new byte[Mesh.PAYLOAD_BYTES_MAX + 1]));
        Mesh b = join(a, peer(0));
        Mesh outsider = start(peer(0));

        assertEquals(Reason.NO_HANDLER, failure(b.request(a.id(), "echo2", ONE, WAIT)));
        assertEquals(Reason.NO_HANDLER, failure(b.send(a.id(), "echo", ONE, WAIT)));
        assertEquals(Reason.HANDLER_FAILED, failure(b.request(a.id(), "huge", ONE, WAIT)));
        assertEquals(Reason.TIMEOUT, failure(b.request(a.id(), "slow", ONE, Duration.ofMillis(50))));
        assertEquals(Reason.NOT_SENT, failure(outsider.request(a.id(), "echo", ONE, WAIT)));
        assertRefused(MeshException.class, "timed out", () -> outsider.awaitPeer(a.id(), Duration.ofMillis(1)));
        b.close();
        assertEquals(Reason.CLOSED, failure(b.request(a.id(), "echo", ONE, WAIT)));
    }

    @Test
    void anExpiredInviteServesOnlyAFolderThatHasJoined() throws Exception {
        Mesh a = start(peer(0));
        Invite valid = InviteLink.parse(invite(a), Instant.now());
        String expired = InviteLink.of(Invite.create(
                valid.key(),
                "old",
                valid.bootstrap(),
                Instant.EPOCH,
                Instant.EPOCH,
                Membership.temporary(null, null).identity().signer()));

        assertRefused(
                IllegalArgumentException.class,
                "expired",
                peer(0).folder(folder).join(expired)::start);
        join(a, peer(0).folder(folder)).close();
        exchange(start(peer(0).folder(folder).join(expired)), a);
    }

    @Test
    void wrongInputIsRefusedWithItsCause() throws Exception {
        Mesh a = start(peer(0).folder(folder));
        Mesh other = start(peer(0));
        var wrong = IllegalArgumentException.class;

        assertRefused(wrong, "omerta://join/", peer(0).join("hello")::start);
        assertRefused(wrong, "32", () -> peer(0).key(ONE));
        assertRefused(wrong, "already has a handler", () -> peer(0).onMessage("echo", (from, payload) -> {}));
        assertRefused(wrong, "host:port", () -> a.invite("127.0.0.1", WAIT));
        assertRefused(wrong, "channel name", () -> a.send(other.id(), "a b", ONE, WAIT));
        assertRefused(wrong, "split it", () -> a.send(other.id(), "a", new byte[1_000_001], WAIT));
        assertRefused(wrong, "positive", () -> a.send(other.id(), "a", ONE, Duration.ZERO));
        assertRefused(wrong, "itself", () -> a.send(a.id(), "a", ONE, WAIT));
        assertRefused(IOException.class, "in use by another peer", peer(0).folder(folder)::start);
        assertRefused(IOException.class, "as a folder", peer(0).folder(folder.resolve("network.key"))::start);
        a.close();
        assertRefused(IOException.class, "UDP", peer(other.port()).folder(folder)::start);
        assertRefused(wrong, "belongs to network", peer(0).folder(folder).join(invite(other))::start);
        Files.writeString(folder.resolve("identity.key"), "{");
        assertRefused(IOException.class, "identity.key", peer(0).folder(folder)::start);
    }
}
