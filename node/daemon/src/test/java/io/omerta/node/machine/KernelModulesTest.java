package io.omerta.node.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.github.luben.zstd.ZstdOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tukaani.xz.LZMA2Options;
import org.tukaani.xz.XZOutputStream;

class KernelModulesTest {
    @TempDir
    private Path work;

    private Path file(String path, String content) throws IOException {
        Path file = work.resolve("tree").resolve(path);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, content);
    }

    private static String module(String needs) {
        return "\177ELF\0license=GPL\0depends=" + needs + "\0intree=Y\0";
    }

    private Map<String, byte[]> modules(String... drivers) throws IOException {

        return KernelModules.of(List.of(drivers), new PackageTree(work.resolve("tree")));
    }

    @Test
    void eachComesOnceAfterWhatItNeedsAndNoneThatIsBuiltIn() throws IOException {
        file("usr/lib/modules/6/modules.builtin", "kernel/drivers/virtio/virtio_pci.ko\nkernel/fs/ext4/ext4.ko\n");
        file("usr/lib/modules/6/kernel/net/virtio_net.ko", module("net_failover,virtio-ring"));
        file("usr/lib/modules/6/kernel/net/net_failover.ko", module("failover"));
        file("usr/lib/modules/6/kernel/net/failover.ko", module(""));
        file("usr/lib/modules/6/kernel/virtio_ring.ko", module(""));
        file("usr/lib/modules/6/kernel/virtio-rng.ko", module("virtio_ring"));
        file("usr/lib/modules/6/kernel/unwanted.ko", module(""));

        assertEquals(
                List.of("failover", "net_failover", "virtio_ring", "virtio_net", "virtio_rng"),
                List.copyOf(modules("virtio_pci", "virtio_net", "virtio_rng", "ext4")
                        .keySet()));
    }

    @Test
    void whatAPackedOneNeedsIsReadWhenItIsUnpacked() throws IOException {
        file("lib/modules/6/modules.builtin", "");
        try (OutputStream xz = new XZOutputStream(
                        Files.newOutputStream(file("lib/modules/6/virtio_net.ko.xz", "")), new LZMA2Options(0));
                OutputStream zstd =
                        new ZstdOutputStream(Files.newOutputStream(file("lib/modules/6/dimlib.ko.zst", "")))) {
            xz.write(module("dimlib").getBytes(StandardCharsets.UTF_8));
            zstd.write(module("").getBytes(StandardCharsets.UTF_8));
        }

        Map<String, byte[]> modules = modules("virtio_net");

        assertEquals(List.of("dimlib", "virtio_net"), List.copyOf(modules.keySet()));
        assertEquals(module(""), new String(modules.get("dimlib"), StandardCharsets.UTF_8));
        assertEquals(module("dimlib"), new String(modules.get("virtio_net"), StandardCharsets.UTF_8));
    }

    @Test
    void oneThatIsMissingIsNamedWithTheNextStep() throws IOException {
        file("lib/modules/6/modules.builtin", "");
        file("lib/modules/6/virtio_net.ko", module("dimlib"));

        assertEquals(
                "the packages of this system have no module dimlib for their kernel: " + DebianPackages.ELSEWHERE,
                assertThrows(IOException.class, () -> modules("virtio_net")).getMessage());
    }
}
