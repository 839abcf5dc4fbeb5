package io.omerta.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code mvnw} on a computer with a JDK, but without Maven, curl, wget or apt-get. */
class MavenWrapperIT {
    private static final String ZIP = "apache-maven-3.9.0-bin.zip";

    @TempDir
    Path home;

    private final AtomicInteger downloads = new AtomicInteger();
    private volatile int refusals;
    private HttpServer repository;

    @BeforeEach
    void serveAStandInForMaven() throws Exception {
        for (String file : List.of("mvnw", ".mvn/Download.java", "node/launcher/find-java.sh")) {
            Files.createDirectories(home.resolve(file).getParent());
            Files.copy(Project.ROOT.resolve(file), home.resolve(file));
        }
        Path bin = Files.createDirectory(home.resolve("bin"));
        for (String tool : List.of("dirname", "sed", "id", "mkdir", "mktemp", "rm", "mv", "chmod")) {
            Path script =
                    Files.writeString(bin.resolve(tool), "#!/bin/sh\nPATH=/usr/bin:/bin exec " + tool + " \"$@\"\n");
            assertTrue(script.toFile().setExecutable(true));
        }
        standIn("sleep", "");
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            zip.putNextEntry(new ZipEntry("apache-maven-3.9.0/bin/mvn"));
            zip.write("#!/bin/sh\necho \"Maven runs $2\"\n".getBytes(UTF_8));
        }
        pin(bytes.toByteArray());
        Files.write(home.resolve(ZIP), bytes.toByteArray());
        repository = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        repository.createContext("/org/apache/maven/apache-maven/3.9.0/" + ZIP, exchange -> {
            exchange.sendResponseHeaders(downloads.incrementAndGet() <= refusals ? 503 : 200, bytes.size());
            bytes.writeTo(exchange.getResponseBody());
            exchange.close();
        });
        repository.start();
    }

    @AfterEach
    void stop() {
        repository.stop(0);
    }

    @Test
    void mavenIsDownloadedOnce() throws Exception {
        assertTrue(mvnw(0, "/").endsWith("Maven runs verify\n"));
        assertEquals("Maven runs verify\n", mvnw(0, "/"));
        assertEquals(1, downloads.get());
    }

    @Test
    void aDownloadWithAnotherChecksumIsNotKept() throws Exception {
        pin(new byte[1]);

        assertTrue(mvnw(3, "/").contains("does not match the SHA-512"));
        try (Stream<Path> kept = Files.list(home.resolve(".m2/wrapper"))) {
            assertEquals(List.of(), kept.toList());
        }
    }

    @Test
    void aFailedDownloadNamesTheNextStep() throws Exception {
        assertTrue(mvnw(3, "/elsewhere").contains("install 3.10 or newer, or set MVNW_REPOURL"));
    }

    @Test
    void aBusyRepositoryIsAskedAgain() throws Exception {
        refusals = 1;

        assertTrue(mvnw(0, "/").endsWith("Maven runs verify\n"));
        assertEquals(2, downloads.get());
    }

    @Test
    void theSecondSourceServesACloneWithCrLf() throws Exception {
        Path pin = home.resolve(".mvn/maven.sha512");
        Files.writeString(pin, Files.readString(pin).replace("\n", "\r\n"));
        standIn("curl", """
                while [ "$1" != -o ]; do shift; done
                case $3 in */dist/*.zip) /bin/cp "$HOME"/*.zip "$2" ;; *) echo throttled; exit 22 ;; esac
                """);

        assertEquals("mvnw: downloading Maven 3.9.0 ...\nthrottled\nMaven runs verify\n", mvnw(0, ""));
    }

    private void standIn(String program, String script) throws Exception {
        Path file = Files.writeString(home.resolve("bin").resolve(program), "#!/bin/sh\n" + script);
        assertTrue(file.toFile().setExecutable(true));
    }

    private void pin(byte[] bytes) throws Exception {
        String sum =
                HexFormat.of().formatHex(MessageDigest.getInstance("SHA-512").digest(bytes));
        Files.writeString(home.resolve(".mvn/maven.sha512"), sum + "  " + ZIP + "\n");
    }

    private String mvnw(int status, String path) throws Exception {
        ProcessBuilder builder = new ProcessBuilder("/bin/sh", home + "/mvnw", "verify").redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().put("HOME", home.toString());
        builder.environment().put("PATH", home + "/bin");
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment()
                .put(
                        "MVNW_REPOURL",
                        path.isEmpty()
                                ? ""
                                : "http://127.0.0.1:" + repository.getAddress().getPort() + path);
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertEquals(status, process.waitFor(), output);
        return output;
    }
}
