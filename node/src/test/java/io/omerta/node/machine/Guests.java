package io.omerta.node.machine;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** What tests with real machines need. One that lacks it says which package, and is skipped; where CI is set, it fails. */
public final class Guests {
    private static final String NAME = "small";

    private Guests() {}

    public static void require(boolean there, String otherwise) {
        if (System.getenv("CI") != null && !there) {
            throw new AssertionError(otherwise);
        }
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
        if (made.isPresent() && made.get().parts().stream().allMatch(store::has)) {
            return made.get();
        }
        try {
            Image image = SmallImage.make(store, line -> {});
            store.name(NAME, image);
            return image;
        } catch (IOException e) {
            require(false, "a real machine needs an image: " + e.getMessage());
            throw e;
        }
    }

    public static ImageStore store() throws IOException {
        return new ImageStore(Path.of("target", "test-images").toAbsolutePath());
    }
}
