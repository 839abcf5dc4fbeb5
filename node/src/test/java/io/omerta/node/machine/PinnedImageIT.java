package io.omerta.node.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.omerta.node.platform.Architecture;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@code -Domerta.pinned=FOLDER} names the packages that {@code pin-image.sh} has downloaded. They are served on loopback. */
@EnabledIfSystemProperty(named = "omerta.pinned", matches = ".+")
class PinnedImageIT {
    @ParameterizedTest
    @EnumSource
    void thePinnedPackagesGiveAnImageThatBoots(Architecture architecture, @TempDir Path folder) throws IOException {
        HttpServer mirror = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        mirror.createContext("/pool/", exchange -> {
            Path file = Path.of(System.getProperty("omerta.pinned"))
                    .resolve(Path.of(exchange.getRequestURI().getPath()).getFileName());
            exchange.sendResponseHeaders(200, Files.size(file));
            Files.copy(file, exchange.getResponseBody());
            exchange.close();
        });
        mirror.start();
        try {
            ImageStore store = new ImageStore(folder);
            Image image = SmallImage.makePinned(
                    store,
                    architecture,
                    "http://127.0.0.1:" + mirror.getAddress().getPort(),
                    line -> {});

            assertTrue(SmallImage.isCurrent(store, image));
            assertEquals(
                    architecture,
                    Architecture.ofKernel(
                            store.file(image.part(Image.Role.KERNEL).orElseThrow())));
            String booted = GuestTrial.run(QemuCheck.find(architecture), Scopes.find(), store, image)
                    .summary();
            assertTrue(booted.startsWith("a guest has booted"), booted);
        } finally {
            mirror.stop(0);
        }
    }
}
