package io.omerta.node.container;

import io.omerta.node.file.TemporaryFiles;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.compress.compressors.CompressorStreamFactory;

/** Detects compression by content, because Docker archives have no media types and registries have wrong ones. */
final class Compression {
    private static final int BUFFER_BYTES = 64 << 10;
    private static final int MAGIC_BYTES = 6;
    private static final int MEMORY_KIB_MAX = 128 << 10;

    /** Patterns for the first bytes in hexadecimal. A zstd stream may start with a skippable frame. */
    private static final Map<String, String> FORMATS = Map.of(
            "1f8b08.*", CompressorStreamFactory.GZIP,
            "(28b52ffd|5.2a4d18).*", CompressorStreamFactory.ZSTANDARD,
            "425a683.(3141|1772)", CompressorStreamFactory.BZIP2,
            "fd377a585a00", CompressorStreamFactory.XZ);

    private Compression() {}

    private static Optional<String> format(InputStream in) throws IOException {
        String magic = HexFormat.of().formatHex(in.readNBytes(MAGIC_BYTES));
        return FORMATS.entrySet().stream()
                .filter(format -> magic.matches(format.getKey()))
                .map(Map.Entry::getValue)
                .findAny();
    }

    static boolean isCompressed(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return format(in).isPresent();
        }
    }

    /** Reads all concatenated members: eStargz and zstd:chunked layers have one per file. */
    static InputStream decompressed(InputStream raw) throws IOException {
        InputStream in = new BufferedInputStream(raw, BUFFER_BYTES);
        in.mark(MAGIC_BYTES);
        Optional<String> format = format(in);
        in.reset();
        try {
            return format.isEmpty()
                    ? in
                    : new CompressorStreamFactory(true, MEMORY_KIB_MAX).createCompressorInputStream(format.get(), in);
        } catch (UnsatisfiedLinkError | ExceptionInInitializerError e) {
            throw new IOException(
                    "the zstd library cannot be loaded from " + TemporaryFiles.folder() + "; " + TemporaryFiles.REMEDY,
                    e);
        }
    }
}
