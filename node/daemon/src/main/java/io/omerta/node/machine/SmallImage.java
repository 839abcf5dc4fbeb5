package io.omerta.node.machine;

import io.omerta.http.Http;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.file.TemporaryFiles;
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

    private static final List<String> PROGRAMS = List.of("busybox-static", "dropbear-bin", "mawk");

    /** Its package depends on the whole SSH client, which it does not use. */
    private static final String SFTP_PACKAGE = "openssh-sftp-server";

    /** The first files of the initramfs. */
    private static final List<String> SCRIPTS =
            List.of("init", "bin/nohup", "bin/enter", "usr/bin/wget", "bin/inventory");

    /** Stands in the {@code init} of every version, which is the first file of its archive. */
    private static final String INIT_MARK = "# The first program of a small machine";

    private static final int HEADER_BYTES_MAX = 2_048;
    private static final int APPLET_TABLE_BYTES_MAX = 4_096;

    private static final List<String> DRIVERS =
            List.of("virtio_pci", "virtio_net", "virtio_rng", "virtio_blk", "squashfs", "overlay", "ext4");

    /** Without it, VMs boot each time. */
    private static final String WARM_START_DRIVER = "qemu_fw_cfg";

    /** With Dropbear's default window, an upload would advance by only 24 KiB a round trip. */
    private static final String INITTAB = """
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

    /** The same for any architecture: with apt if this computer has it and no mirror is set, otherwise from the pinned packages. */
    public static Image make(ImageStore store, Architecture architecture, Consumer<String> say) throws IOException {
        return usesApt()
                ? make(store, architecture, work -> withApt(work, architecture, say), say)
                : makePinned(store, architecture, "", say);
    }

    /** @param mirror empty for that of the environment, or else Debian's snapshot archive */
    public static Image makePinned(ImageStore store, Architecture architecture, String mirror, Consumer<String> say)
            throws IOException {
        PinnedPackages packages = PinnedPackages.of(architecture, mirror.isEmpty() ? configuredMirror() : mirror);
        Http http = new Http(System::getenv, List.of(), () -> false);
        return make(
                store,
                architecture,
                work -> packages.fetch(http, Thread::sleep, store.packages(architecture), work, say),
                say);
    }

    /** What may keep a node without the image from building it, with the remedy. Contacts no server. */
    public static Optional<String> obstacle(Architecture architecture) {
        String missing = "this node has no default image yet, and ";
        Optional<String> temporary =
                TemporaryFiles.trouble().map(why -> missing + "cannot build it: " + why + "; " + TemporaryFiles.REMEDY);
        try {
            return temporary.isPresent() || usesApt()
                    ? temporary
                    : Optional.of(missing + "must first download "
                            + PinnedPackages.of(architecture, configuredMirror())
                                    .summary()
                            + "; run \"omerta machine image make\" now to see that it can");
        } catch (IOException e) {
            return Optional.of(missing + PinnedPackages.MIRROR_VARIABLE + " is invalid: " + e.getMessage());
        }
    }

    private static String configuredMirror() {
        return System.getenv().getOrDefault(PinnedPackages.MIRROR_VARIABLE, "");
    }

    private static boolean usesApt() {
        return configuredMirror().isEmpty()
                && DebianPackages.installedArchitecture().isPresent();
    }

    private static PackageTree withApt(Path work, Architecture architecture, Consumer<String> say) throws IOException {
        try {
            return new DebianPackages(work, architecture).fetch(PROGRAMS, SFTP_PACKAGE, say);
        } catch (IOException e) {
            throw new IOException(FileTrouble.describe(e) + "; \"omerta machine image make --pinned\" needs no apt", e);
        }
    }

    private interface Packages {
        PackageTree unpackIn(Path work) throws IOException;
    }

    private static Image make(ImageStore store, Architecture architecture, Packages packages, Consumer<String> say)
            throws IOException {
        Path work = Files.createTempDirectory("omerta-image-");
        try {
            return assemble(store, architecture, packages.unpackIn(work), work, say);
        } finally {
            try (Stream<Path> content = Files.walk(work)) {
                for (Path path : content.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(path);
                }
            }
        }
    }

    private static Image assemble(
            ImageStore store, Architecture architecture, PackageTree tree, Path work, Consumer<String> say)
            throws IOException {
        Path kernel = tree.find(name -> name.startsWith("vmlinuz")).orElseThrow(() -> PackageTree.lacking("kernel"));
        say.accept("writing the initramfs");
        Path initramfs = work.resolve("initramfs");
        write(architecture, tree, initramfs);
        return new Image(
                List.of(store.add(Image.Role.KERNEL, kernel), store.add(Image.Role.INITRAMFS, initramfs)),
                architecture);
    }

    static byte[] script(String path) throws IOException {
        String name = path.substring(path.lastIndexOf('/') + 1);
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
            archive.file("usr/lib/busybox", withoutReplaced(Files.readAllBytes(busybox)), true);
            Path awk = tree.file("mawk");
            archive.file("usr/bin/awk", Files.readAllBytes(awk), true);
            archive.file("usr/sbin/dropbear", Files.readAllBytes(dropbear), true);
            archive.folder("etc/dropbear");
            Path sftp = tree.file("sftp-server");
            archive.file("usr/lib/sftp-server", Files.readAllBytes(sftp), true);
            Set<Path> libraries = tree.libraries(List.of(dropbear, sftp, awk));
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
            List<String> drivers = new ArrayList<>(DRIVERS);
            if (architecture == Architecture.AMD64) {
                archive.file("bin/reseed", ReseedProgram.bytes(), true);
                tree.find(name -> name.startsWith(WARM_START_DRIVER + ".ko"))
                        .ifPresent(module -> drivers.add(WARM_START_DRIVER));
            }
            Map<String, byte[]> modules = KernelModules.of(drivers, tree);
            for (Map.Entry<String, byte[]> module : modules.entrySet()) {
                archive.file("modules/" + module.getKey() + ".ko", module.getValue(), false);
                order.append(module.getKey()).append(".ko\n");
            }
            text(archive, "modules/order", order.toString());
        }
    }

    /**
     * The shell of Debian's static BusyBox runs its own applets whatever is in PATH, so no script or link can replace its awk, which has
     * no mathematics, or its wget, which crashes on a timeout. The copy that is the shell therefore knows them by other names, whose
     * capital last letter keeps the table sorted. The same goes for "busybox", which must lead to the unchanged copy.
     *
     * <p>Debian's dynamic build obeys PATH, but takes three times the CPU time for a short command, and lacks a dozen applets.
     * test_real_vm.py notices a BusyBox in which the table is not found.
     */
    private static byte[] withoutReplaced(byte[] busybox) {
        String text = new String(busybox, StandardCharsets.ISO_8859_1);
        int table = text.indexOf("\0ash\0awk\0");
        for (String applet : List.of("awk", "busybox", "wget")) {
            int at = table < 0 ? -1 : text.indexOf("\0" + applet + "\0", table);
            if (at >= 0 && at - table < APPLET_TABLE_BYTES_MAX) {
                busybox[at + applet.length()] = (byte) Character.toUpperCase(applet.charAt(applet.length() - 1));
            }
        }
        return busybox;
    }

    private static void text(Initramfs archive, String path, String content) throws IOException {
        archive.file(path, content.getBytes(StandardCharsets.UTF_8), false);
    }
}
