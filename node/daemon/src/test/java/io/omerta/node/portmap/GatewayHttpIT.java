package io.omerta.node.portmap;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GatewayHttpIT {
    @ParameterizedTest
    @CsvSource({"10, no complete answer within 5 s", "100000, its answer is longer than 64 KiB"})
    void anAnswerWithoutAnEndIsGivenUp(int bytes, String message) throws IOException {
        InetAddress loopback = FakeRouter.ip("127.0.0.1");
        HttpServer server = HttpServer.create(new InetSocketAddress(loopback, 0), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(new byte[bytes]);
            exchange.getResponseBody().flush();
        });
        server.start();
        try {
            URI uri = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/");
            Gateway gateway = new DefaultGateway(loopback, loopback);
            assertEquals(
                    message,
                    assertThrows(IOException.class, () -> gateway.http(uri, Map.of(), ""))
                            .getMessage());
        } finally {
            server.stop(0);
        }
    }

    @Test
    void anAnswerThatIsNotHttpIsNotCalledLate() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, FakeRouter.ip("127.0.0.1"))) {
            FutureTask<byte[]> router = new FutureTask<>(() -> {
                try (Socket socket = server.accept()) {
                    socket.getOutputStream().write("hello\n".getBytes(ISO_8859_1));
                    socket.shutdownOutput();
                    return socket.getInputStream().readAllBytes();
                }
            });
            new Thread(router).start();
            URI uri = URI.create("http://127.0.0.1:" + server.getLocalPort() + "/");
            assertEquals(
                    "the HTTP request failed",
                    assertThrows(IOException.class, () -> RouterHttp.send(uri, Map.of(), ""))
                            .getMessage());
        }
    }

    /** The router keeps each connection open and never reads from it again, unless the answer's end is the connection's. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "HTTP/1.1 200 OK\r\nContent-Length: 4\r\n\r\n<a/>",
                "HTTP/1.1 200 OK\nTransfer-Encoding: chunked\n\n4\r\n<a/>\r\n0\r\n\r\n",
                "HTTP/1.1 200 OK\r\nEXT\r\nContent-Length: 4\r\n\r\n<a/>",
                "HTTP/1.1 200 OK\r\nContent-Length: 4\r\nCONTENT-LENGTH: 4\r\n\r\n<a/>",
                "HTTP/1.0 200 OK\r\n\r\n<a/>",
                "HTTP/1.0 200\r\nContent-Length: 40\r\n\r\n<a/>"
            })
    void eachRequestHasItsOwnConnection(String answer) throws Exception {
        InetAddress loopback = FakeRouter.ip("127.0.0.1");
        try (ServerSocket server = new ServerSocket(0, 1, loopback)) {
            FutureTask<List<Socket>> router = new FutureTask<>(() -> {
                List<Socket> accepted = new ArrayList<>();
                while (accepted.size() < 3) {
                    Socket socket = server.accept();
                    accepted.add(socket);
                    BufferedReader request =
                            new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1));
                    var unused = request.lines().anyMatch("body"::equals);
                    socket.getOutputStream().write(answer.getBytes(ISO_8859_1));
                    if (answer.startsWith("HTTP/1.0")) {
                        socket.shutdownOutput();
                    }
                }
                return accepted;
            });
            new Thread(router).start();
            URI uri = URI.create("http://127.0.0.1:" + server.getLocalPort() + "/");
            for (int i = 0; i < 3; i++) {
                assertEquals(new Gateway.Reply(200, "<a/>"), RouterHttp.send(uri, Map.of(), "body\n"));
            }
            for (Socket socket : router.get()) {
                try (socket) {
                    assertEquals(-1, socket.getInputStream().read());
                }
            }
        }
    }
}
