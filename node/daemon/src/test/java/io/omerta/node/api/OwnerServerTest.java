package io.omerta.node.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.omerta.node.api.NodeRequests.Ping;
import io.omerta.node.api.NodeRequests.Status;
import io.omerta.node.api.OwnerServer.Limits;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.socket.DeskClient;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class OwnerServerTest {
    private static final JsonNode FINE = new TextNode("fine");
    private static final Duration LONG = Duration.ofHours(1);
    private static final Duration SHORT = Duration.ofMillis(50);
    private static final Limits PATIENT = new Limits(LONG, LONG, LONG, 64 << 20);

    @TempDir
    private Path folder;

    private final List<Closeable> open = new ArrayList<>();
    private final Semaphore begun = new Semaphore(0);
    private final Semaphore mayEnd = new Semaphore(0);
    private final Routes routes = new Routes().prompt(Status.class, request -> FINE);
    private Path socket;

    private OwnerServer start(Limits limits) throws IOException {
        socket = folder.resolve("admin/machines");
        OwnerServer server = OwnerServer.open(socket, routes, limits);
        open.add(server);
        return server;
    }

    private RawRequest connect() throws IOException {
        RawRequest request = new RawRequest(socket);
        open.add(request);
        return request;
    }

    private JsonNode block() throws InterruptedException {
        begun.release();
        mayEnd.acquire();
        return FINE;
    }

    private static String ping(int bytes) {
        return "{\"command\":\"ping\",\"peer\":\"" + "x".repeat(bytes) + "\"}\n";
    }

    private void assertServes() throws IOException {
        assertEquals(FINE, DeskClient.ask(socket, new Status()));
    }

    private static void assertError(String part, JsonNode answer) {
        assertTrue(answer.path("error").asText().contains(part), answer::toString);
    }

    @AfterEach
    void close() throws IOException {
        for (Closeable each : open) {
            each.close();
        }
    }

    @Test
    void aSocketMayLieDeeperThanTheSystemCanName() throws IOException {
        socket = folder.resolve("a".repeat(90)).resolve("b".repeat(90)).resolve("machines");
        open.add(OwnerServer.open(socket, routes));

        assertServes();
    }

    @Test
    void moreSilentClientsThanThereAreThreadsKeepNobodyWaiting() throws IOException {
        start(PATIENT);
        RawRequest first = connect();
        for (int i = 0; i < 600; i++) {
            connect().send("{");
        }

        assertServes();
        assertError("have yet to send a request", first.answer());
    }

    @Test
    void aClientThatDoesNotFinishItsLineIsToldSo() throws IOException {
        start(new Limits(SHORT, LONG, LONG, 1 << 20));

        assertError("no request has come within", connect().answer());
    }

    @Test
    void anEndlessLineIsRefusedAtTheLimitAndThenCutOff() throws IOException {
        start(PATIENT);
        RawRequest endless = connect();
        String mebibyte = "x".repeat(1 << 20);
        for (int i = 0; i < 25; i++) {
            endless.send(mebibyte);
        }

        assertError("at most 24 MiB", endless.answer());
        assertServes();
        assertThrows(IOException.class, () -> {
            for (int i = 0; i < 100; i++) {
                endless.send(mebibyte);
            }
        });
    }

    @Test
    void linesThatAreNoRequestsAreRefused() throws IOException {
        start(PATIENT);
        String status = "{\"command\":\"status\"";

        assertError(
                "250000 names, values", RawRequest.ask(socket, status + ",\"x\":[" + "{},".repeat(200_000) + "{}]}"));
        assertError("16 deep", RawRequest.ask(socket, status + ",\"x\":" + "[".repeat(5_000)));
        assertError("Duplicate field 'command'", RawRequest.ask(socket, status + ",\"command\":\"stop\"}"));
        assertError("one line of JSON", RawRequest.ask(socket, status + "} {}"));
        assertError("one line of JSON", RawRequest.ask(socket, "status"));
        assertError("empty", RawRequest.ask(socket, ""));
        assertError("\"command\"", RawRequest.ask(socket, " "));
    }

    @Test
    void largeRequestsShareTheHeapAndSmallOnesNeedNoShare() throws Exception {
        routes.lasting(Ping.class, (request, client) -> block());
        start(new Limits(LONG, LONG, LONG, 3 << 20));
        RawRequest first = connect().send(ping(2 << 20));
        begun.acquire();

        JsonNode refusal = connect().send(ping(2 << 20)).answer();
        assertError("no memory for another large request", refusal);
        assertEquals("unavailable", refusal.path("kind").asText());
        assertServes();

        mayEnd.release(2);
        assertEquals(FINE, first.answer().path("done"));
        while (!connect().send(ping(2 << 20)).answer().has("done")) {
            Thread.sleep(10); // the share comes back after the answer
        }
    }

    @Test
    void lastingRequestsLeaveRoomForPromptOnes() throws Exception {
        routes.lasting(Ping.class, (request, client) -> block());
        start(PATIENT);
        for (int i = 0; i < OwnerServer.LASTING_MAX; i++) {
            connect().send(ping(1));
        }
        begun.acquire(OwnerServer.LASTING_MAX);

        assertError("busy with 256 other requests", connect().send(ping(1)).answer());
        assertServes();
    }

    @Test
    void aRequestThatTheNodeDoesNotAnswerEndsAtItsDeadline() throws IOException {
        routes.prompt(Ping.class, request -> block());
        start(new Limits(LONG, LONG, SHORT, 1 << 20));

        String why = assertThrows(NoAnswerException.class, () -> DeskClient.ask(socket, new Ping("ann")))
                .getMessage();

        assertTrue(why.contains("has not answered \"ping\"") && why.contains("may still carry it out"), why);
    }

    @Test
    void aRequestWaitsForItsRouteUntilTheNodeHasStarted() throws IOException {
        OwnerServer server = start(PATIENT);
        RawRequest early = connect().send(ping(1));
        assertServes();

        server.add(new Routes().prompt(Ping.class, request -> FINE));

        assertEquals(FINE, early.answer().path("done"));
    }

    @Test
    void aNodeThatIsNotReadyOrStoppingSaysSo() throws Exception {
        OwnerServer server = start(new Limits(LONG, SHORT, LONG, 1 << 20));
        assertError("not ready yet", connect().send(ping(1)).answer());

        server.withdraw(routes);

        assertEquals(
                "the node is stopping",
                assertThrows(NoAnswerException.class, this::assertServes).getMessage());
    }

    /** The connection of a borrowed VM is polled from before its answer. */
    @Test
    void aConnectionThatDoesNotBlockGetsItsWholeAnswer() throws IOException {
        JsonNode answer = new TextNode("x".repeat(500_000));
        routes.lasting(Ping.class, (request, client) -> {
            client.channel().configureBlocking(false);
            return answer;
        });
        start(PATIENT);

        assertEquals(answer, DeskClient.ask(socket, new Ping("ann")));
    }

    @Test
    void aFailureWithoutAMessageIsNamedByItsKind() throws IOException {
        routes.prompt(Ping.class, request -> {
            throw new IllegalStateException();
        });
        start(PATIENT);

        RentException failure = assertThrows(RentException.class, () -> DeskClient.ask(socket, new Ping("ann")));

        assertEquals("java.lang.IllegalStateException", failure.getMessage());
    }
}
