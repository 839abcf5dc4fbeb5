package io.omerta.node.machine;

import io.omerta.node.platform.Architecture;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * Makes an image of a few megabytes out of Debian's packages: a kernel, BusyBox and an SSH server.
 */
public final class SmallImage {
    /** The name of the default image. */
    public static final String NAME = "small";

    private static final List<String> PROGRAMS = List.of("busybox-static", "dropbear-bin");

    /** Its package depends on the whole SSH client, which it does not use. */
    private static final String SFTP_PACKAGE = "openssh-sftp-server";

    /** The first files of the initramfs. */
    private static final List<String> SCRIPTS = List.of("init", "bin/nohup", "bin/enter");

    /** Stands in the {@code init} of every version, which is the first file of its archive. */
    private static final String INIT_MARK = "# The first program of a small machine";

    private static final int HEADER_BYTES_MAX = 1_024;

    private static final List<String> DRIVERS =
            List.of("virtio_pci", "virtio_net", "virtio_rng", "virtio_blk", "squashfs", "overlay", "ext4");

    /** With Dropbear's default window, an upload would advance by only 24 KiB a round trip. */
    private static final String INITTAB =
            """
            ::respawn:/usr/sbin/dropbear -F -R -s -K 300 -W 1048576 -p 22
            ::ctrlaltdel:/bin/poweroff -f
            """;

    private SmallImage() {}

    /**
     * Makes the image and puts it into a store.
     *
     * @param say takes a line for each step
     * @throws IOException with the next step for whoever asked, if it cannot be made here
     */
    public static Image make(ImageStore store, Consumer<String> say) throws IOException {
        return make(store, Architecture.host(), say);
    }

    /** The same for any architecture. */
    public static Image make(ImageStore store, Architecture architecture, Consumer<String> say) throws IOException {
        Path work = Files.createTempDirectory("omerta-image-");
        try {
            return make(store, architecture, work, say);
        } finally {
            try (Stream<Path> content = Files.walk(work)) {
                for (Path path : content.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(path);
                }
            }
        }
    }

    private static Image make(ImageStore store, Architecture architecture, Path work, Consumer<String> say)
            throws IOException {
        DebianPackages packages = new DebianPackages(work, architecture);
        PackageTree tree = packages.fetch(PROGRAMS, SFTP_PACKAGE, say);
        Path kernel = tree.find(name -> name.startsWith("vmlinuz")).orElseThrow(() -> PackageTree.lacking("kernel"));
        say.accept("writing the initramfs");
        Path initramfs = work.resolve("initramfs");
        write(architecture, tree, initramfs);
        return new Image(
                List.of(store.add(Image.Role.KERNEL, kernel), store.add(Image.Role.INITRAMFS, initramfs)),
                architecture);
    }

    private static byte[] script(String path) throws IOException {
        String name = path.substring(path.indexOf('/') + 1);
        try (InputStream script = Objects.requireNonNull(SmallImage.class.getResourceAsStream(name))) {
            return script.readAllBytes();
        }
    }

    /** Whether an image starts as a small one does that another version of this program has made. */
    public static boolean isOfAnotherVersion(ImageStore store, Image image) {
        return hasCurrentScripts(store, image).equals(Optional.of(false));
    }

    /** Whether an image is a small one of this version, with nothing added. */
    public static boolean isCurrent(ImageStore store, Image image) {
        return image.part(Image.Role.ROOT).isEmpty()
                && hasCurrentScripts(store, image).orElse(false);
    }

    /** Empty if the image does not start as a small one. */
    private static Optional<Boolean> hasCurrentScripts(ImageStore store, Image image) {
        Optional<Image.Part> part = image.part(Image.Role.INITRAMFS);
        if (part.isEmpty()) {
            return Optional.empty();
        }
        try (InputStream packed = Files.newInputStream(store.file(part.get()));
                InputStream archive = new GZIPInputStream(packed)) {
            List<String> scripts = new ArrayList<>();
            for (String path : SCRIPTS) {
                scripts.add(new String(script(path), StandardCharsets.ISO_8859_1));
            }
            String beginning = new String(
                    archive.readNBytes(String.join("", scripts).length() + HEADER_BYTES_MAX),
                    StandardCharsets.ISO_8859_1);
            return beginning.contains(INIT_MARK)
                    ? Optional.of(scripts.stream().allMatch(beginning::contains))
                    : Optional.empty();
        } catch (IOException notOurs) {
            return Optional.empty();
        }
    }

    private static void write(Architecture architecture, PackageTree tree, Path to) throws IOException {
        Path busybox = tree.file("busybox");
        Path dropbear = tree.file("dropbear");
        Path loader = Path.of(
                architecture == Architecture.AMD64 ? "lib64/ld-linux-x86-64.so.2" : "lib/ld-linux-aarch64.so.1");
        try (Initramfs archive = new Initramfs(new GZIPOutputStream(Files.newOutputStream(to)))) {
            for (String path : SCRIPTS) {
                archive.file(path, script(path), true);
            }
            text(archive, "etc/inittab", INITTAB);
            text(archive, "etc/passwd", "root:x:0:0:root:/root:/bin/sh\n");
            text(archive, "etc/shells", "/bin/sh\n/bin/enter\n");
            text(archive, "etc/group", "root:x:0:\n");
            text(archive, "etc/resolv.conf", "nameserver 10.0.2.3\n");
            archive.file("bin/busybox", Files.readAllBytes(busybox), true);
            archive.file("usr/sbin/dropbear", Files.readAllBytes(dropbear), true);
            archive.folder("etc/dropbear");
            Path sftp = tree.file("sftp-server");
            archive.file("usr/lib/sftp-server", Files.readAllBytes(sftp), true);
            Set<Path> libraries = tree.libraries(List.of(dropbear, sftp));
            // The SFTP server looks up its user as the nsswitch.conf of a root disk says.
            tree.find("libnss_compat.so.2"::equals).ifPresent(libraries::add);
            for (Path library : libraries) {
                archive.file("lib/" + library.getFileName(), Files.readAllBytes(library), true);
            }
            archive.file(
                    loader.toString(),
                    Files.readAllBytes(tree.file(loader.getFileName().toString())),
                    true);
            StringBuilder order = new StringBuilder();
            Map<String, byte[]> modules = KernelModules.of(DRIVERS, tree);
            for (Map.Entry<String, byte[]> module : modules.entrySet()) {
                archive.file("modules/" + module.getKey() + ".ko", module.getValue(), false);
                order.append(module.getKey()).append(".ko\n");
            }
            text(archive, "modules/order", order.toString());
        }
    }

    private static void text(Initramfs archive, String path, String content) throws IOException {
        archive.file(path, content.getBytes(StandardCharsets.UTF_8), false);
    }
}
