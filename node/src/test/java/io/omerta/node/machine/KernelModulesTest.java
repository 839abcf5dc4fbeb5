package io.omerta.node.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
        DebianPackages packages = new DebianPackages(work);
        return KernelModules.of(
                List.of(drivers),
                new PackageTree(work.resolve("tree")),
                file -> packages.unpacked(file, work.resolve("tree/busybox")));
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
        file("lib/modules/6/virtio_net.ko.xz", module("dimlib").replace('\0', '#'));
        file("lib/modules/6/dimlib.ko", module(""));
        Path busybox = file("busybox", "#!/bin/sh\n[ $1 = unxz ] && tr '#' '\\000' <\"$2\" >\"${2%.xz}\"\n");
        assertTrue(busybox.toFile().setExecutable(true));

        Map<String, byte[]> modules = modules("virtio_net");

        assertEquals(List.of("dimlib", "virtio_net"), List.copyOf(modules.keySet()));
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
