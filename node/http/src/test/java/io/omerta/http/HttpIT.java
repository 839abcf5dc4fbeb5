package io.omerta.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.omerta.http.HttpException.Kind;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Servers and proxies on loopback. The name {@code a.test} is never looked up: only a proxy is asked for it. */
@Timeout(120)
class HttpIT {
    private static final String OK = "HTTP/1.1 200 OK\r\nContent-Length: 2\r\nConnection: close\r\n\r\nok";
    private static final String LOGIN = Base64.getEncoder().encodeToString("ann:p@ssword".getBytes(UTF_8));

    @TempDir
    private static Path folder;

    private static SSLContext tls;

    private final Map<String, String> environment = new TreeMap<>();
    private final List<String> heads = new CopyOnWriteArrayList<>();
    private final List<Long> waitsMillis = new ArrayList<>();
    private final List<Closeable> open = new CopyOnWriteArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private volatile boolean cancelled;

    private interface Script {
        void play(Socket client) throws IOException;
    }

    @BeforeAll
    static void makeCertificate() throws Exception {
        List<String> words = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/keytool"));
        words.addAll(List.of(
                "-genkeypair -keyalg EC -dname CN=test -ext san=ip:127.0.0.1,dns:a.test -keystore keys -storepass secret"
                        .split(" ")));
        assertEquals(
                0, new ProcessBuilder(words).directory(folder.toFile()).start().waitFor());
        KeyStore store = KeyStore.getInstance(folder.resolve("keys").toFile(), "secret".toCharArray());
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(store, "secret".toCharArray());
        tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), null, null);
        Files.writeString(
                folder.resolve("ca.pem"),
                "# a comment\n-----BEGIN CERTIFICATE-----\n"
                        + Base64.getMimeEncoder()
                                .encodeToString(store.getCertificate("mykey").getEncoded())
                        + "\n-----END CERTIFICATE-----\n");
    }

    @AfterEach
    void stop() throws IOException {
        for (Closeable each : open) {
            each.close();
        }
        threads.shutdownNow();
    }

    /** Plays one script for each connection, and returns the server's host and port. */
    private String serve(Script... scripts) throws IOException {
        ServerSocket server = new ServerSocket(0, 10, InetAddress.getByName("127.0.0.1"));
        open.add(server);
        var unused = threads.submit(() -> {
            for (Script script : scripts) {
                Socket client = server.accept();
                open.add(client);
                script.play(client);
            }
            return null;
        });
        return "127.0.0.1:" + server.getLocalPort();
    }

    private Script says(String response) {
        return client -> {
            StringBuilder head = new StringBuilder();
            InputStream in = client.getInputStream();
            for (int next = in.read(); next >= 0; next = in.read()) {
                if (head.append((char) next).indexOf("\r\n\r\n") >= 0) {
                    break;
                }
            }
            heads.add(head.toString());
            client.getOutputStream().write(response.getBytes(UTF_8));
        };
    }

    private Script says(int status, String header, String body) {
        return says("HTTP/1.1 %d X\r\n%s\r\nConnection: close\r\nContent-Length: %d\r\n\r\n%s"
                .formatted(status, header, body.length(), body));
    }

    /** Answers with the names of the headers that it has got. */
    private int serveTls() throws IOException {
        HttpsServer server = HttpsServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody()
                        .write(exchange.getRequestHeaders().keySet().toString().getBytes(UTF_8));
            }
        });
        server.start();
        open.add(() -> server.stop(0));
        return server.getAddress().getPort();
    }

    private Script tunnelTo(int port) {
        return client -> {
            says("HTTP/1.1 200 OK\r\n\r\n").play(client);
            Socket server = new Socket("127.0.0.1", port);
            open.add(server);
            var up = threads.submit(() -> client.getInputStream().transferTo(server.getOutputStream()));
            var down = threads.submit(() -> server.getInputStream().transferTo(client.getOutputStream()));
        };
    }

    private Http http() {
        return new Http(environment::get, List.of(), () -> cancelled);
    }

    private static Request get(String address) {
        return Request.get(URI.create(address));
    }

    private String download(Request request) throws IOException {
        Http http = http();
        return new Retries(line -> {}, waitsMillis::add).run(() -> {
            try (Response response = http.follow(request, Http::next)) {
                if (response.status() != 200) {
                    throw response.refusal("");
                }
                return new String(response.body().readAllBytes(), UTF_8);
            }
        });
    }

    private void assertRefusedAtOnce(String pattern, Request request) {
        String message =
                assertThrows(HttpException.class, () -> download(request)).getMessage();
        assertTrue(message.matches(".*" + pattern + ".*"), message);
        assertFalse(message.contains("p@ssword") || message.contains(LOGIN), message);
        assertEquals(List.of(), waitsMillis);
    }

    private void trustTheCertificate() {
        environment.put("SSL_CERT_FILE", folder.resolve("ca.pem").toString());
    }

    @Test
    void aPrivateCaIsReadFromTheVariableThatTheErrorNames() throws IOException {
        Request request = get("https://127.0.0.1:" + serveTls());
        assertRefusedAtOnce("not trusted.*set SSL_CERT_FILE to a PEM file", request);
        environment.put("SSL_CERT_FILE", folder + "/typo.pem");
        assertRefusedAtOnce("typo.pem is not a file", request);
        environment.put("SSL_CERT_FILE", folder + "/keys");
        assertRefusedAtOnce("not trusted.*SSL_CERT_FILE.*keys is not a certificate", request);
        environment.put(
                "SSL_CERT_FILE", Files.createFile(folder.resolve("none.pem")).toString());
        assertRefusedAtOnce("none.pem is empty", request);
        assertEquals("ok", download(get("http://" + serve(says(OK)))));
        trustTheCertificate();
        assertTrue(download(request).contains("User-agent"));
    }

    @Test
    void anUnusableBundleLeavesTheOtherCasInForceAndOneWithAKeyIsRead() throws IOException {
        Request request = get("https://127.0.0.1:" + serveTls());
        String ca = Files.readString(folder.resolve("ca.pem"));
        Path more = Files.createDirectory(folder.resolve("more"));
        Files.writeString(more.resolve("ca.crt"), ca);
        environment.put("SSL_CERT_FILE", folder + "/keys");
        try (Response response = new Http(environment::get, List.of(more), () -> false).send(request)) {
            assertEquals(200, response.status());
        }
        String other = "-----BEGIN EC PARAMETERS-----\nBggqhkjOPQMBBw==\n-----END EC PARAMETERS-----\n";
        environment.put(
                "SSL_CERT_FILE",
                Files.writeString(more.resolve("both.pem"), other + ca + other).toString());
        assertTrue(download(request).contains("User-agent"));
    }

    @Test
    void aCertificateForAnotherNameIsToldFromAnUnknownCa() throws IOException {
        trustTheCertificate();
        environment.put("HTTPS_PROXY", serve(tunnelTo(serveTls())));
        assertRefusedAtOnce("for another name.*issued for b.test", get("https://b.test"));
    }

    @Test
    void aPlainServerAtAnHttpsAddressIsNamed() throws IOException {
        String server = serve(client -> {
            // A server answers only what it has begun to read.
            assertTrue(client.getInputStream().read() >= 0);
            client.getOutputStream().write(OK.getBytes(UTF_8));
        });
        assertRefusedAtOnce("does not speak TLS", get("https://" + server));
    }

    @Test
    void aTunnelGetsTheProxysLoginAndTheServerOnlyItsOwn() throws IOException {
        trustTheCertificate();
        environment.put("https_proxy", "http://ann:p%40ssword@" + serve(tunnelTo(serveTls())));
        String seen = download(get("https://a.test/").with("Authorization", "Bearer token"));
        assertTrue(seen.contains("Authorization") && !seen.contains("Proxy"), seen);
        assertTrue(
                heads.get(0).startsWith("CONNECT a.test:443 ") && heads.get(0).contains(LOGIN), heads.get(0));
        assertFalse(heads.get(0).contains("token"));
    }

    @Test
    void plainHttpGoesThroughItsOwnProxyWhoseLoginIsNeverQuoted() throws IOException {
        environment.put("http_proxy", "ann:p@ssword@" + serve(says(OK), says(403, "A: b", "no p@ssword " + LOGIN)));
        assertEquals("ok", download(get("http://a.test/x")));
        assertTrue(
                heads.get(0).startsWith("GET http://a.test/x ") && heads.get(0).contains(LOGIN), heads.get(0));
        assertRefusedAtOnce("HTTP 403 \\(\"no ", get("http://a.test/x"));
    }

    @Test
    void aProxyThatCannotBeUsedEndsTheRequestBeforeAnyConnection() throws IOException {
        // 127.0.0.1 as one number, which the built-in exceptions do not cover.
        Request request = get("http://" + serve(says(OK)).replace("127.0.0.1", "2130706433"));
        for (String variable : List.of("ALL_PROXY", "HTTP_PROXY", "http_proxy")) {
            environment.put(variable, "socks5h://ann:p@ssword@127.0.0.1:1");
            assertRefusedAtOnce("was not contacted.* " + variable + " ", request);
        }
        assertEquals(List.of(), heads);

        environment.put("NO_PROXY", "2130706433");
        assertEquals("ok", download(request));
    }

    @Test
    void aProxyThatRefusesIsNamedWithItsRemedy() throws IOException {
        environment.put("HTTPS_PROXY", serve(says(407, "Proxy-Authenticate: Basic", ""), says(403, "A: b", "")));
        assertRefusedAtOnce("proxy 127.* 407.*set HTTPS_PROXY to http://USER", get("https://a.test"));
        assertRefusedAtOnce("proxy 127.* 403.*NO_PROXY", get("https://a.test"));
    }

    @Test
    void aBusyServerAndABreakAreRetriedAfterTheWaitThatIsAskedFor() throws IOException {
        String server = serve(
                says(429, "Retry-After: 3", ""),
                says(503, "Date: Tue, 05 Mar 2030 10:00:00 GMT\r\nRetry-After: Tue, 05 Mar 2030 10:00:20 GMT", ""),
                client -> {
                    says(OK.replace("2\r", "9\r")).play(client);
                    client.close();
                },
                says(OK));
        assertEquals("ok", download(get("http://" + server)));
        assertEquals(List.of(3_000L, 20_000L, 4_000L), waitsMillis);
        assertEquals(4, heads.size());
    }

    @Test
    void aBodyOfManyPiecesArrivesWhole() throws IOException {
        String body = IntStream.range(0, 500_000).mapToObj(Integer::toString).collect(Collectors.joining(" "));
        assertTrue(body.equals(download(get("http://" + serve(says(200, "A: b", body))))));
    }

    @Test
    void aWaitBeyondTheBoundEndsTheDownload() throws IOException {
        assertRefusedAtOnce("HTTP 429 \\(\"quota\"", get("http://" + serve(says(429, "Retry-After: 61", "quota"))));
    }

    @Test
    void aRedirectToAnotherServerDropsTheAuthorization() throws IOException {
        String storage = serve(says(OK));
        String server = serve(says(302, "Location: http://" + storage + "/file", ""));
        assertEquals("ok", download(get("http://" + server).with("Authorization", "Bearer token")));
        assertEquals(
                List.of(true, false),
                heads.stream().map(head -> head.contains("token")).toList());
    }

    @Test
    void aRedirectToAPortThatCannotExistIsNotRetried() throws IOException {
        assertRefusedAtOnce("malformed address", get("http://" + serve(says(302, "Location: //127.0.0.1:65536/", ""))));
    }

    @Test
    void aKeyWithALineBreakIsRefusedWithoutBeingQuoted() throws IOException {
        assertRefusedAtOnce("the header x-api-key", get("http://" + serve()).with("x-api-key", "p@ssword\nmore"));
    }

    @Test
    void aBodyThatStallsEndsAtTheTimeoutOrOnCancellation() throws IOException {
        String stalls = OK.replace("2\r", "9\r");
        Request request = get("http://" + serve(says(stalls), says(stalls)));
        try (Response response = http().send(request)) {
            assertEquals("ok", new String(response.body().readNBytes(2), UTF_8));
            cancelled = true;
            assertThrows(InterruptedIOException.class, () -> response.body().read());
        }
        cancelled = false;
        HttpException late = assertThrows(
                HttpException.class,
                () -> http().send(request.within(300)).body().readAllBytes());
        assertEquals(Kind.TRANSIENT, late.kind());
        assertEquals("did not answer within 300 ms", late.problemAndRemedy());
    }

    @Test
    void aPortThatHasNeverAnsweredIsNotRetried() throws IOException {
        try (Socket notListening = new Socket()) {
            notListening.bind(new InetSocketAddress("127.0.0.1", 0));
            assertRefusedAtOnce("cannot be reached", get("http://127.0.0.1:" + notListening.getLocalPort()));
        }
    }
}
