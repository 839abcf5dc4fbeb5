package io.omerta.node.machine;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;

/** What tests with real machines need. One that lacks it says which package, and is skipped. */
public final class Guests {
    private static final String NAME = "small";

    private Guests() {}

    public static void require(boolean there, String otherwise) {
        assumeTrue(there, otherwise);
    }

    /** Requires a program that a test calls. */
    public static void program(String name, String debianPackage) {
        program(name, "--version", debianPackage);
    }

    /** The same for one that says its version in another way. */
    static void program(String name, String version, String debianPackage) {
        require(
                QemuCheck.output(List.of(name, version)).isPresent(),
                "this needs " + name + ", of Debian's package " + debianPackage);
    }

    /** Runs a program; whether it has succeeded. */
    public static boolean succeeds(Object... command) {
        return QemuCheck.output(Arrays.stream(command).map(String::valueOf).toList())
                .isPresent();
    }

    public static QemuCheck qemu() {
        try {
            return QemuCheck.find();
        } catch (IOException e) {
            require(false, "a real machine: " + e.getMessage());
            throw new AssertionError(e);
        }
    }

    /** The small image, made once for all tests. */
    public static Image image(ImageStore store) throws IOException {
        Optional<Image> made = store.find(NAME);
        if (made.isPresent()
                && made.get().parts().stream().allMatch(store::has)
                && !SmallImage.isOfAnotherVersion(store, made.get())) {
            return made.get();
        }
        require(DebianPackages.installedArchitecture().isPresent(), "tests build their image only with apt");
        try {
            Image image = SmallImage.make(store, line -> {});
            store.name(NAME, image);
            return image;
        } catch (IOException e) {
            require(false, "a real machine needs an image: " + e.getMessage());
            throw e;
        }
    }

    /** A file of an image's first file system, which is a cpio archive. */
    public static byte[] firstFile(ImageStore store, Image image, String name) throws IOException {
        Path file = store.file(image.part(Image.Role.INITRAMFS).orElseThrow());
        try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
            while (true) {
                String header = new String(in.readNBytes(110), StandardCharsets.US_ASCII);
                int bytes = Integer.parseInt(header, 54, 62, 16);
                int nameBytes = Integer.parseInt(header, 94, 102, 16);
                String found = new String(in.readNBytes(nameBytes), StandardCharsets.US_ASCII).trim();
                in.skipNBytes(-(110 + nameBytes) & 3);
                if (found.equals(name)) {
                    return in.readNBytes(bytes);
                }
                in.skipNBytes(bytes + (-bytes & 3));
            }
        }
    }

    public static ImageStore store() throws IOException {
        return new ImageStore(Path.of("target", "test-images").toAbsolutePath());
    }

    /** Puts the small image into a node's folder of images. */
    public static void copyImage(Path to) throws IOException {
        Image image = image(store());
        ImageStore images = new ImageStore(to);
        for (Image.Part part : image.parts()) {
            images.add(part.role(), store().file(part));
        }
        images.name(NAME, image);
    }
}
