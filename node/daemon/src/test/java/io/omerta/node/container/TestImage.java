package io.omerta.node.container;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.compress.compressors.CompressorStreamFactory;

/** Builds small container images in memory. */
public final class TestImage {
    static final String TYPE = "application/vnd.oci.image.";

    /** By digest, each before the manifests that refer to it. */
    final Map<String, byte[]> blobs = new LinkedHashMap<>();

    final Map<String, Object> manifest;
    final byte[] config;
    final List<byte[]> layers;

    /** @param compression a format of Commons Compress, or empty */
    public TestImage(Map<String, ?> settings, String compression, byte[]... tars) throws IOException {
        layers = List.of(tars);
        List<Object> descriptors = new ArrayList<>();
        for (byte[] layer : layers) {
            descriptors.add(blob(
                    "layer.v1.tar" + (compression.isEmpty() ? "" : "+" + compression.replace("gz", "gzip")),
                    compressed(compression, layer)));
        }
        config = json(Map.of(
                "os",
                "linux",
                "architecture",
                "amd64",
                "config",
                settings,
                "rootfs",
                Map.of(
                        "type",
                        "layers",
                        "diff_ids",
                        layers.stream().map(TestImage::digest).toList())));
        manifest = blob(
                "manifest.v1+json",
                json(Map.of(
                        "schemaVersion",
                        2,
                        "mediaType",
                        TYPE + "manifest.v1+json",
                        "config",
                        blob("config.v1+json", config),
                        "layers",
                        descriptors)));
        manifest.put("annotations", Map.of("org.opencontainers.image.ref.name", "1"));
    }

    private Map<String, Object> blob(String type, byte[] content) {
        blobs.put(digest(content), content);
        return new TreeMap<>(Map.of("mediaType", TYPE + type, "digest", digest(content), "size", content.length));
    }

    /** An index in which only the entry for linux/amd64 can be fetched. */
    byte[] index(String... platforms) throws IOException {
        List<Object> entries = new ArrayList<>();
        for (String platform : platforms) {
            String[] parts = (platform + "/").split("/", -1);
            Map<String, Object> entry = new TreeMap<>(manifest);
            entry.put("platform", Map.of("os", parts[0], "architecture", parts[1], "variant", parts[2]));
            if (!platform.equals("linux/amd64")) {
                entry.put("digest", digest(bytes(platform)));
            }
            entries.add(entry);
        }
        return json(Map.of("schemaVersion", 2, "mediaType", TYPE + "index.v1+json", "manifests", entries));
    }

    /** Writes a folder in the OCI layout. */
    public Path layout(Path folder) throws IOException {
        Files.createDirectories(folder.resolve("blobs/sha256"));
        for (Map.Entry<String, byte[]> blob : blobs.entrySet()) {
            Files.write(folder.resolve("blobs/" + blob.getKey().replace(':', '/')), blob.getValue());
        }
        Files.write(folder.resolve("oci-layout"), json(Map.of("imageLayoutVersion", "1.0.0")));
        Files.write(folder.resolve("index.json"), index("linux/amd64"));
        return folder;
    }

    /** Entries are "folder/", "file=content", "symlink>target" or "hardlink&target", with one byte per character. */
    public static byte[] tar(String... entries) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (TarArchiveOutputStream out = new TarArchiveOutputStream(bytes)) {
            out.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
            for (String entry : entries) {
                String[] parts = entry.split("[=&>]", 2);
                byte type = parts.length == 1
                        ? TarConstants.LF_DIR
                        : (byte) ('0' + "=&>".indexOf(entry.charAt(parts[0].length())));
                byte[] content = bytes(type == TarConstants.LF_NORMAL ? parts[1] : "");
                TarArchiveEntry header = new TarArchiveEntry(parts[0], type, true);
                header.setMode(0755);
                header.setModTime(0);
                header.setSize(content.length);
                if (header.isLink() || header.isSymbolicLink()) {
                    header.setLinkName(parts[1]);
                }
                out.putArchiveEntry(header);
                out.write(content);
                out.closeArchiveEntry();
            }
        }
        return bytes.toByteArray();
    }

    /** The merged files, in the notation of {@link #tar}. */
    static String files(ContainerImage image) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (FlatImage files = image.flatten(true, line -> {})) {
            files.write(bytes);
        }
        List<String> entries = new ArrayList<>();
        try (TarArchiveInputStream in = new TarArchiveInputStream(new ByteArrayInputStream(bytes.toByteArray()))) {
            for (TarArchiveEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                if (!entry.getName().equals(GuestSettings.FILE)) {
                    entries.add(entry.getName().replaceFirst("/$", "")
                            + "=&>??/?".charAt(entry.getLinkFlag() - '0')
                            + entry.getLinkName()
                            + text(in.readAllBytes()));
                }
            }
        }
        return String.join(" ", entries);
    }

    /** Compresses into two members; for zstd, each follows a skippable frame. */
    static byte[] compressed(String format, byte[] content) throws IOException {
        if (format.isEmpty()) {
            return content;
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (byte[] part : List.of(Arrays.copyOf(content, 100), Arrays.copyOfRange(content, 100, content.length))) {
            if (format.equals("zstd")) {
                bytes.write(HexFormat.of().parseHex("502a4d180100000000"));
            }
            try (OutputStream out = new CompressorStreamFactory().createCompressorOutputStream(format, bytes)) {
                out.write(part);
            }
        }
        return bytes.toByteArray();
    }

    static String digest(byte[] content) {
        try {
            return "sha256:"
                    + HexFormat.of()
                            .formatHex(MessageDigest.getInstance("SHA-256").digest(content));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError(e);
        }
    }

    static byte[] json(Object value) throws IOException {
        return Blob.JSON.writeValueAsBytes(value);
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    public static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    static void assertRefused(String reason, Callable<?> action) {
        String message =
                String.valueOf(assertThrows(IOException.class, action::call).getMessage());
        assertTrue(message.contains(reason), message);
    }
}
