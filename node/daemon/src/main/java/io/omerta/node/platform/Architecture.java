package io.omerta.node.platform;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The instruction set of a VM or an image. Offers and images that name none are amd64. */
public enum Architecture {
    AMD64("x86_64"),
    ARM64("aarch64");

    private final String kernelName;

    Architecture(String kernelName) {
        this.kernelName = kernelName;
    }

    /** The name in Debian, in container registries and in offers. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The name that {@code uname -m} prints on Linux. */
    public String kernelName() {
        return kernelName;
    }

    /** Whether this computer runs it without emulation. */
    public boolean isNative() {
        return find(System.getProperty("os.arch")).equals(Optional.of(this));
    }

    /** This computer's architecture, or amd64 if it is neither. */
    public static Architecture host() {
        return ARM64.isNative() ? ARM64 : AMD64;
    }

    /** Accepts both names. */
    public static Optional<Architecture> find(String name) {
        return Arrays.stream(values())
                .filter(each -> each.word().equalsIgnoreCase(name) || each.kernelName.equalsIgnoreCase(name))
                .findAny();
    }

    /** @throws IllegalArgumentException with the allowed names */
    public static Architecture parse(String name) {
        return find(name)
                .orElseThrow(
                        () -> new IllegalArgumentException("the architecture is amd64 or arm64, not \"" + name + "\""));
    }

    /** An uncompressed Linux kernel for arm64 has a magic number at byte 56; any other file counts as amd64. */
    public static Architecture ofKernel(Path kernel) throws IOException {
        try (InputStream in = Files.newInputStream(kernel)) {
            return new String(in.readNBytes(60), StandardCharsets.ISO_8859_1).startsWith("ARMd", 56) ? ARM64 : AMD64;
        }
    }
}
