package io.omerta.node.container;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.omerta.node.platform.Architecture;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class UnreliablePullIT {
    @TempDir
    Path folder;

    private final byte[] base = TestImage.tar("a=first");
    private final List<Long> waitsMillis = new CopyOnWriteArrayList<>();
    private final List<String> baseRanges = new CopyOnWriteArrayList<>();

    /** What the next requests for the base layer get: a status, or 0 for a connection that breaks. */
    private final Queue<Integer> faults = new ConcurrentLinkedQueue<>();

    private volatile TestImage image = new TestImage(Map.of(), "", base);
    private volatile boolean honoursRange = true;
    private HttpServer server = serve(HttpServer.create());

    UnreliablePullIT() throws IOException {}

    private HttpServer serve(HttpServer created) throws IOException {
        created.bind(new InetSocketAddress("127.0.0.1", 0), 0);
        created.createContext("/v2/app/", this::answer);
        created.start();
        return created;
    }

    private void answer(HttpExchange exchange) throws IOException {
        String name = exchange.getRequestURI().getPath().replaceFirst(".*/", "");
        byte[] body = image.blobs.getOrDefault(name, image.index("linux/amd64"));
        String range = Objects.toString(exchange.getRequestHeaders().getFirst("Range"), "0")
                .replaceAll("\\D", "");
        int from = honoursRange ? Integer.parseInt(range) : 0;
        int fault = -1;
        if (name.equals(TestImage.digest(base))) {
            baseRanges.add(range);
            fault = Objects.requireNonNullElse(faults.poll(), -1);
        }
        if (fault > 0) {
            body = TestImage.json(Map.of("errors", List.of(Map.of("message", "the plan is used up"))));
            from = 0;
            exchange.getResponseHeaders().set("Retry-After", "0");
        }
        exchange.sendResponseHeaders(fault > 0 ? fault : from > 0 ? 206 : 200, body.length - from);
        try (OutputStream out = exchange.getResponseBody()) {
            out.write(body, from, fault == 0 ? 700 : body.length - from);
            out.flush();
        }
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private String host() {
        return "127.0.0.1:" + server.getAddress().getPort();
    }

    private String pull(String name) throws IOException {
        try (LayerCache cache = new LayerCache(folder, line -> {})) {
            String files = TestImage.files(new Registry(
                            ImageReference.parse(host() + "/app"),
                            Map.of("HOME", folder.toString()),
                            cache,
                            line -> {},
                            waitsMillis::add)
                    .resolve(Architecture.AMD64)
                    .image());
            cache.assignTo(name);
            return files;
        }
    }

    private String refusal() {
        return assertThrows(IOException.class, () -> pull("one")).getMessage();
    }

    private Path cachedBase() {
        return folder.resolve(TestImage.digest(base).replace(':', '-'));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPullGetsPastABreakAndABusyServer(boolean ranges) throws IOException {
        honoursRange = ranges;
        faults.addAll(List.of(0, 503, 429));
        assertEquals("a=first", pull("one"));
        assertEquals(List.of("0", "700", "700", "700"), baseRanges);
        assertEquals(List.of(1_000L, 2_000L, 4_000L), waitsMillis);
    }

    @Test
    void afterFiveAttemptsTheRegistryIsQuotedAndTheNextPullResumes() throws IOException {
        faults.addAll(List.of(0, 429, 429, 429, 429));
        assertTrue(refusal().contains("the plan is used up"));
        baseRanges.clear();
        assertEquals("a=first", pull("one"));
        assertEquals(List.of("700"), baseRanges);
    }

    @Test
    void aLayerIsDownloadedOnceAndDeletedWithItsLastImage() throws IOException {
        pull("one");
        image = new TestImage(Map.of(), "", base, TestImage.tar("b=2"));
        assertEquals("a=first b=2", pull("two"));
        assertEquals(List.of("0"), baseRanges);
        try (LayerCache cache = new LayerCache(folder, line -> {})) {
            cache.assignTo("one");
            assertTrue(Files.exists(cachedBase()));
            cache.assignTo("two");
        }
        assertArrayEquals(new String[] {"lock"}, folder.toFile().list());
    }

    @Test
    void aDamagedLayerIsDownloadedAgain() throws IOException {
        for (int bytes : new int[] {100, base.length, base.length + 1}) {
            Files.write(cachedBase(), new byte[bytes]);
            assertEquals("a=first", pull("one"));
        }
    }

    @Test
    void aPrivateCaIsReadFromWhereTheRefusalSays() throws Exception {
        String keytool = System.getProperty("java.home") + "/bin/keytool";
        assertEquals(
                0,
                new ProcessBuilder(
                                keytool,
                                "-genkeypair",
                                "-keyalg",
                                "EC",
                                "-dname",
                                "CN=test",
                                "-ext",
                                "san=ip:127.0.0.1",
                                "-keystore",
                                "keys",
                                "-storepass",
                                "secret")
                        .directory(folder.toFile())
                        .start()
                        .waitFor());
        KeyStore store = KeyStore.getInstance(folder.resolve("keys").toFile(), "secret".toCharArray());
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(store, "secret".toCharArray());
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), null, null);
        HttpsServer secure = HttpsServer.create();
        secure.setHttpsConfigurator(new HttpsConfigurator(tls));
        stop();
        server = serve(secure);

        Path file = Files.createDirectories(folder.resolve(".config/containers/certs.d/" + host()))
                .resolve("ca.crt");
        String refusal = refusal();
        assertTrue(refusal.endsWith(file.toString()), refusal);
        assertEquals(List.of(), waitsMillis);
        Files.writeString(
                file,
                "-----BEGIN CERTIFICATE-----\n"
                        + Base64.getMimeEncoder()
                                .encodeToString(store.getCertificate("mykey").getEncoded())
                        + "\n-----END CERTIFICATE-----\n");
        assertEquals("a=first", pull("one"));
    }
}
