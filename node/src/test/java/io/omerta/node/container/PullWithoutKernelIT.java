package io.omerta.node.container;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.omerta.cli.Omerta;
import io.omerta.cli.Transcript;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PullWithoutKernelIT {
    /** An invalid mirror keeps the small image from being built. Only a new process can be given that variable. */
    @Test
    void aConsumerThatCannotBuildTheSmallImageIsToldToFetchIt(@TempDir Path folder) throws Exception {
        String data = "--data=" + folder.resolve("node");
        assertEquals(0, Omerta.run(Transcript.ofFiles().terminal(), "node", "create", data));
        TestImage image = new TestImage(Map.of(), "", TestImage.tar("a=1"));
        HttpServer registry = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        registry.createContext("/v2/app/", exchange -> {
            String name = exchange.getRequestURI().getPath().replaceFirst(".*/", "");
            byte[] body = image.blobs.getOrDefault(name, image.index("linux/amd64"));
            exchange.sendResponseHeaders(200, body.length);
            try (OutputStream out = exchange.getResponseBody()) {
                out.write(body);
            }
        });
        registry.start();
        try {
            ProcessBuilder pull = new ProcessBuilder(
                    System.getProperty("java.home") + "/bin/java",
                    "-XX:TieredStopAtLevel=1",
                    "-cp",
                    System.getProperty("java.class.path"),
                    Omerta.class.getName(),
                    "machine",
                    "image",
                    "pull",
                    "127.0.0.1:" + registry.getAddress().getPort() + "/app",
                    "--arch=amd64",
                    data);
            pull.environment().putAll(Map.of("OMERTA_DEBIAN_MIRROR", "invalid", "HOME", folder.toString()));
            Process process = pull.redirectErrorStream(true).start();
            String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

            assertEquals(3, process.waitFor(), said);
            assertTrue(said.contains("needs the kernel") && said.contains("omerta machine image fetch PROVIDER"), said);
        } finally {
            registry.stop(0);
        }
    }
}
