package io.omerta.node.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.omerta.http.Http;
import io.omerta.node.container.TestImage;
import io.omerta.node.machine.PinnedPackages.Pin;
import io.omerta.node.platform.Architecture;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.commons.compress.archivers.ar.ArArchiveEntry;
import org.apache.commons.compress.archivers.ar.ArArchiveOutputStream;
import org.apache.commons.compress.compressors.xz.XZCompressorOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class PinnedPackagesTest {
    @TempDir
    Path work;

    @TempDir
    Path kept;

    private final List<Long> waitsMillis = new ArrayList<>();

    /** The statuses that the next requests get, each with a reason and a Retry-After of three seconds. */
    private final Queue<Integer> refusals = new ConcurrentLinkedQueue<>();

    private static byte[] deb(String... entries) throws IOException {
        ByteArrayOutputStream data = new ByteArrayOutputStream();
        try (OutputStream xz = new XZCompressorOutputStream(data, 0)) {
            xz.write(TestImage.tar(entries));
        }
        ByteArrayOutputStream deb = new ByteArrayOutputStream();
        try (ArArchiveOutputStream ar = new ArArchiveOutputStream(deb)) {
            ar.putArchiveEntry(new ArArchiveEntry("data.tar.xz", data.size()));
            data.writeTo(ar);
            ar.closeArchiveEntry();
        }
        return deb.toByteArray();
    }

    /** From a server that redirects, as the snapshot archive does, and then gives each answer once. */
    private PackageTree fetch(byte[] pinned, byte[]... answers) throws IOException {
        Iterator<byte[]> next = List.of(answers).iterator();
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/debian/pool/a+b.deb", exchange -> {
            if (!refusals.isEmpty()) {
                exchange.getResponseHeaders().add("Retry-After", "3");
                exchange.sendResponseHeaders(refusals.remove(), 0);
                exchange.getResponseBody().write("<h1>Slow down</h1>".getBytes(StandardCharsets.UTF_8));
                exchange.close();
                return;
            }
            exchange.getResponseHeaders().add("Location", "/file");
            exchange.sendResponseHeaders(next.hasNext() ? 302 : 404, -1);
            exchange.close();
        });
        server.createContext("/file", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(next.next());
            exchange.close();
        });
        server.start();
        try {
            Pin pin = new Pin(
                    HexFormat.of().formatHex(ImageStore.sha256().digest(pinned)), pinned.length, "pool/a+b.deb");
            URI mirror = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/debian/");
            return new PinnedPackages(mirror, List.of(pin))
                    .fetch(
                            new Http(variable -> null, List.of(), () -> false),
                            waitsMillis::add,
                            kept,
                            work,
                            line -> {});
        } finally {
            server.stop(0);
        }
    }

    @Test
    void aDownloadThatBreaksOffIsRepeatedAndUnpackedWithItsLinks() throws IOException {
        byte[] deb = deb("./", "./lib/libz.so.1>libz.so.1.2", "./lib/libz.so.1.2=z", "./bin/same&./lib/libz.so.1.2");
        PackageTree tree = fetch(deb, Arrays.copyOf(deb, 20), deb);
        assertEquals("z", Files.readString(tree.file("libz.so.1")));
        assertEquals("z", Files.readString(tree.file("same")));
    }

    @ParameterizedTest
    @CsvSource({"0, its SHA-256 is", "1, longer than the pinned", "-1, HTTP 404"})
    void aWrongPackageIsNamedAndNotUnpacked(int extraBytes, String reason) throws IOException {
        byte[] deb = deb("./a=b");
        byte[] wrong = Arrays.copyOf(deb, deb.length + extraBytes);
        wrong[30] ^= 1;
        String message =
                assertThrows(IOException.class, () -> fetch(deb, wrong)).getMessage();
        assertTrue(message.matches("cannot fetch a\\+b.deb from .*" + reason + ".*--mirror.*"), message);
        assertFalse(Files.exists(work.resolve("tree")));
        assertEquals(0, kept.toFile().list().length);
    }

    @Test
    void aBusyMirrorIsGivenTheTimeThatItAsksFor() throws IOException {
        byte[] deb = deb("./a=b");
        refusals.addAll(List.of(429, 503, 503));
        assertEquals("b", Files.readString(fetch(deb, deb).file("a")));
        assertEquals(List.of(3_000L, 3_000L, 4_000L), waitsMillis);
    }

    @Test
    void aMirrorThatRefusesIsQuotedAndNotAskedAgain() throws IOException {
        byte[] deb = deb("./a=b");
        refusals.add(403);
        String message = assertThrows(IOException.class, () -> fetch(deb, deb)).getMessage();
        assertTrue(message.contains("HTTP 403 (\"Slow down\")"), message);
    }

    @Test
    void aNewStartDownloadsOnlyWhatIsMissingOrDamaged(@TempDir Path second, @TempDir Path third) throws IOException {
        byte[] deb = deb("./a=b");
        fetch(deb, deb);
        Path file = kept.toFile().listFiles()[0].toPath();
        Path ofAnotherRelease = Files.createFile(kept.resolve("0".repeat(64)));
        Path ofAnotherProcess = Files.createFile(kept.resolve("package1.draft"));
        assertTrue(ofAnotherRelease.toFile().setLastModified(0) && file.toFile().setLastModified(0));

        work = second;
        assertEquals("b", Files.readString(fetch(deb).file("a")));
        assertTrue(Files.notExists(ofAnotherRelease) && Files.exists(ofAnotherProcess));

        work = third;
        Files.write(file, deb("./a=c"));
        assertEquals("b", Files.readString(fetch(deb, deb).file("a")));
    }

    @Test
    void nothingIsWrittenOutsideTheTree() throws IOException {
        byte[] deb = deb("./up>..", "./up/escaped=a", "../escaped=b");
        assertThrows(IOException.class, () -> fetch(deb, deb));
        assertFalse(Files.exists(work.resolve("escaped")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "mirror.example/debian",
                "ftp://mirror.example",
                "http://a b",
                "http://a:99999",
                "https://me:secret@mirror.example"
            })
    void aMirrorThatIsNoPlainUrlIsRefused(String mirror) {
        String message = assertThrows(IOException.class, () -> PinnedPackages.of(Architecture.AMD64, mirror))
                .getMessage();
        assertTrue(message.startsWith("a mirror is") && !message.contains("secret"), message);
    }

    @ParameterizedTest
    @EnumSource
    void eachArchitectureHasItsPins(Architecture architecture) throws IOException {
        PinnedPackages packages = PinnedPackages.of(architecture, "");
        assertTrue(packages.mirror().getPath().matches("/archive/debian/\\d{8}T\\d{6}Z/"));
        for (Pin pin : packages.pins()) {
            assertTrue(
                    pin.sha256().matches("[0-9a-f]{64}") && pin.path().endsWith(architecture.word() + ".deb"),
                    pin.toString());
        }
        for (String needed :
                List.of("linux-image-", "busybox-static_", "dropbear-bin_", "openssh-sftp-server_", "libc6_")) {
            assertEquals(
                    1,
                    packages.pins().stream()
                            .filter(pin -> pin.name().startsWith(needed))
                            .count(),
                    needed);
        }
    }
}
