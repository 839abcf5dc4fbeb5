package io.omerta.node.machine;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * Makes an image of a few megabytes out of Debian's packages: a kernel, BusyBox and an SSH server. The packages are fetched and
 * taken apart, not installed.
 */
public final class SmallImage {
    private static final String KERNEL = "linux-image-cloud-amd64";
    private static final List<String> PROGRAMS = List.of("busybox-static", "dropbear-bin");
    private static final String LOADER = "lib64/ld-linux-x86-64.so.2";
    private static final long PATIENCE_MINUTES = 10;

    /** Stands in the {@code init} of every version, which is the first file of its archive. */
    private static final String INIT_MARK = "# The first program of a small machine";

    private static final int HEADER_BYTES_MAX = 1_024;

    /** In the order in which one needs the other. */
    private static final List<String> MODULES = List.of(
            "virtio_ring",
            "virtio",
            "virtio_pci_modern_dev",
            "virtio_pci_legacy_dev",
            "virtio_pci",
            "failover",
            "net_failover",
            "virtio_net",
            "virtio-rng",
            "virtio_blk",
            "squashfs",
            "overlay");

    private static final String INITTAB =
            """
            ::respawn:/usr/sbin/dropbear -F -R -s -K 300 -p 22
            ::ctrlaltdel:/bin/poweroff -f
            """;

    private static final Pattern LIBRARY = Pattern.compile("=> (\\S+) \\(");

    private final Path work;
    private final Consumer<String> say;

    private SmallImage(Path work, Consumer<String> say) {
        this.work = work;
        this.say = say;
    }

    /**
     * Makes the image and puts it into a store.
     *
     * @param say takes a line for each step
     * @throws IOException with the next step for whoever asked, if it cannot be made here
     */
    public static Image make(ImageStore store, Consumer<String> say) throws IOException {
        Path work = Files.createTempDirectory("omerta-image-");
        try {
            return new SmallImage(work, say).make(store);
        } finally {
            try (Stream<Path> content = Files.walk(work)) {
                for (Path path : content.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(path);
                }
            }
        }
    }

    private Image make(ImageStore store) throws IOException {
        if (QemuCheck.output(List.of("apt-get", "--version")).isEmpty()
                || QemuCheck.output(List.of("dpkg-deb", "--version")).isEmpty()) {
            throw new IOException(
                    "an image is made from Debian's packages, and there is no apt-get here: make it on Debian or"
                            + " Ubuntu, and copy the folder \"images\" of that node");
        }
        Set<String> packages = new LinkedHashSet<>();
        packages.addAll(needs(KERNEL, "linux-image-"));
        for (String program : PROGRAMS) {
            packages.add(program);
            packages.addAll(needs(program, "lib"));
        }
        say.accept("fetching " + packages.size() + " packages");
        List<String> download = new ArrayList<>(List.of("apt-get", "-q", "download"));
        download.addAll(packages);
        run(download, "the packages cannot be fetched; \"apt-get update\" may help");
        Path tree = work.resolve("tree");
        for (Path each : list(work, ".deb")) {
            run(List.of("dpkg-deb", "-x", each.toString(), tree.toString()), each + " cannot be taken apart");
        }
        Path kernel = list(tree.resolve("boot"), "").stream()
                .filter(file -> file.getFileName().toString().startsWith("vmlinuz-"))
                .findFirst()
                .orElseThrow(() -> new IOException("the packages have no kernel"));
        say.accept("writing the kernel's first file system");
        Path initramfs = work.resolve("initramfs");
        write(tree, initramfs);
        return new Image(List.of(store.add(Image.Role.KERNEL, kernel), store.add(Image.Role.INITRAMFS, initramfs)));
    }

    /** The packages that one needs, itself included, whose names begin in a certain way. */
    private List<String> needs(String name, String prefix) throws IOException {
        String said = QemuCheck.output(List.of(
                        "apt-cache",
                        "depends",
                        "--recurse",
                        "--no-recommends",
                        "--no-suggests",
                        "--no-conflicts",
                        "--no-breaks",
                        "--no-replaces",
                        "--no-enhances",
                        name))
                .orElseThrow(() -> new IOException("there is no package " + name + "; \"apt-get update\" may help"));
        return said.lines()
                .filter(line -> line.startsWith(prefix) && !line.equals(KERNEL))
                .toList();
    }

    private void run(List<String> command, String otherwise) throws IOException {
        Path log = work.resolve("log");
        Process process = new ProcessBuilder(command)
                .directory(work.toFile())
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            if (!process.waitFor(PATIENCE_MINUTES, TimeUnit.MINUTES) || process.exitValue() != 0) {
                process.destroyForcibly();
                String said = Files.readString(log, StandardCharsets.ISO_8859_1).strip();
                throw new IOException(otherwise + ": " + said.substring(said.lastIndexOf('\n') + 1));
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    private static List<Path> list(Path folder, String suffix) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(suffix))
                    .sorted()
                    .toList();
        }
    }

    private static byte[] init() throws IOException {
        try (InputStream init = Objects.requireNonNull(SmallImage.class.getResourceAsStream("init"))) {
            return init.readAllBytes();
        }
    }

    /** Whether an image starts as a small one does that another version of this program has made. */
    public static boolean isOfAnotherVersion(ImageStore store, Image image) {
        Optional<Image.Part> part = image.part(Image.Role.INITRAMFS);
        if (part.isEmpty()) {
            return false;
        }
        try (InputStream packed = Files.newInputStream(store.file(part.get()));
                InputStream archive = new GZIPInputStream(packed)) {
            byte[] init = init();
            String beginning =
                    new String(archive.readNBytes(init.length + HEADER_BYTES_MAX), StandardCharsets.ISO_8859_1);
            return beginning.contains(INIT_MARK) && !beginning.contains(new String(init, StandardCharsets.ISO_8859_1));
        } catch (IOException notOurs) {
            return false;
        }
    }

    private void write(Path tree, Path to) throws IOException {
        try (CpioArchive archive = new CpioArchive(new GZIPOutputStream(Files.newOutputStream(to)))) {
            archive.file("init", init(), true);
            text(archive, "etc/inittab", INITTAB);
            text(archive, "etc/passwd", "root:x:0:0:root:/root:/bin/sh\n");
            text(archive, "etc/shells", "/bin/sh\n/bin/enter\n");
            text(archive, "etc/group", "root:x:0:\n");
            text(archive, "etc/resolv.conf", "nameserver 10.0.2.3\n");
            archive.file("bin/busybox", Files.readAllBytes(found(tree, "busybox")), true);
            archive.file("usr/sbin/dropbear", Files.readAllBytes(found(tree, "dropbear")), true);
            archive.folder("etc/dropbear");
            for (Path library : libraries(tree)) {
                archive.file("lib/" + library.getFileName(), Files.readAllBytes(library), true);
            }
            archive.file(LOADER, Files.readAllBytes(tree.resolve(LOADER).toRealPath()), true);
            StringBuilder order = new StringBuilder();
            for (String module : MODULES) {
                Path file = found(tree, module + ".ko");
                archive.file("modules/" + file.getFileName(), Files.readAllBytes(file), false);
                order.append(file.getFileName()).append('\n');
            }
            text(archive, "modules/order", order.toString());
        }
    }

    private static void text(CpioArchive archive, String path, String content) throws IOException {
        archive.file(path, content.getBytes(StandardCharsets.UTF_8), false);
    }

    /** A file that may lie in one folder or another, by release. */
    private static Path found(Path tree, String name) throws IOException {
        try (Stream<Path> files = Files.walk(tree)) {
            return files.filter(file -> Files.isRegularFile(file)
                            && file.getFileName().toString().equals(name)
                            && !file.toString().contains("/share/"))
                    .findFirst()
                    .orElseThrow(() -> new IOException("the packages have no " + name));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private static List<Path> libraries(Path tree) throws IOException {
        String folders = tree.resolve("lib/x86_64-linux-gnu") + ":" + tree.resolve("usr/lib/x86_64-linux-gnu");
        String said = QemuCheck.output(List.of(
                        tree.resolve(LOADER).toRealPath().toString(),
                        "--library-path",
                        folders,
                        "--list",
                        found(tree, "dropbear").toString()))
                .orElseThrow(() -> new IOException("the SSH server lacks a library"));
        return LIBRARY.matcher(said)
                .results()
                .map(match -> Path.of(match.group(1)))
                .toList();
    }
}
