package io.omerta.node.portmap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
}
