package io.omerta.node.machine;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;

/**
 * The image of a container in one file, in the layout of the OCI or of Docker. Its layers become one tar archive by the rules of
 * the OCI's "Image Layer Filesystem Changeset". Nothing is unpacked: files keep their owners, and no name in it means a file here.
 */
final class ContainerArchive {
    private static final JsonMapper JSON = new JsonMapper();
    private static final int JSON_BYTES_MAX = 4 << 20;
    private static final int PIECE_BYTES = 64 << 10;
    private static final int INDEXES_MAX = 4;
    private static final String WHITEOUT = ".wh.";
    private static final String OPAQUE = ".wh..wh..opq";
    private static final String REMEDY =
            "; unpack what \"docker export\" gives into a folder, and add that with --root";

    /** Where a file lies in the archive. */
    private record Span(long offset, long bytes) {}

    /** For each file that is seen in the end, its number among the entries of all layers. */
    private final TreeMap<String, Long> files = new TreeMap<>();

    private final Map<String, Span> members = new HashMap<>();
    private final Path file;
    private final List<String> layers = new ArrayList<>();

    /** @throws IOException if it is none, or none for these machines */
    ContainerArchive(Path file) throws IOException {
        this.file = file;
        try (FileChannel channel = FileChannel.open(file)) {
            InputStream in = Channels.newInputStream(channel);
            for (TarEntry entry = TarEntry.read(in); entry != null; entry = TarEntry.read(in)) {
                members.put(entry.path(), new Span(channel.position(), entry.bytes()));
                entry.skip(in);
            }
        }
        String architecture = json(readManifest()).path("architecture").asText();
        if (!architecture.equals("amd64")) {
            throw new IOException("it is for \"" + architecture + "\", and machines are amd64");
        }
        long number = 0;
        for (String layer : layers) {
            requireSound(layer);
            long first = number;
            try (InputStream in = layer(layer)) {
                for (TarEntry entry = TarEntry.read(in); entry != null; entry = TarEntry.read(in)) {
                    apply(entry, number++, first);
                    entry.skip(in);
                }
            }
        }
        if (!files.containsKey("/bin/sh") && !files.containsKey("/usr/bin/sh")) {
            throw new IOException("it has no bin/sh, which runs the commands of a machine");
        }
    }

    /** Finds the layers; gives the name of the configuration. */
    private String readManifest() throws IOException {
        if (members.containsKey("/manifest.json")) {
            JsonNode manifests = json("manifest.json");
            if (manifests.size() != 1) {
                throw new IOException("it holds " + manifests.size() + " images; save one alone");
            }
            manifests.path(0).path("Layers").forEach(layer -> layers.add(layer.asText()));
            return manifests.path(0).path("Config").asText();
        }
        JsonNode manifest = json("index.json");
        for (int i = 0; i < INDEXES_MAX && manifest.has("manifests"); i++) {
            List<JsonNode> suiting = new ArrayList<>();
            for (JsonNode each : manifest.path("manifests")) {
                if (each.at("/platform/architecture").asText("amd64").equals("amd64")) {
                    suiting.add(each);
                }
            }
            if (suiting.size() != 1) {
                throw new IOException("it holds " + suiting.size() + " images for amd64; save one alone");
            }
            manifest = json(blob(suiting.get(0)));
        }
        manifest.path("layers").forEach(layer -> layers.add(blob(layer)));
        return blob(manifest.path("config"));
    }

    private static String blob(JsonNode descriptor) {
        return "blobs/" + descriptor.path("digest").asText().replace(':', '/');
    }

    private Span span(String name) throws IOException {
        Span span = members.get(TarEntry.absolute(name));
        if (span == null || span.bytes() == 0) {
            throw new IOException("it lacks the file " + name + REMEDY);
        }
        return span;
    }

    private InputStream open(Span span) throws IOException {
        return new BufferedInputStream(
                Channels.newInputStream(FileChannel.open(file).position(span.offset())));
    }

    private JsonNode json(String name) throws IOException {
        Span span = span(name);
        try (InputStream in = open(span)) {
            return JSON.readTree(in.readNBytes((int) Math.min(JSON_BYTES_MAX, span.bytes())));
        } catch (JsonProcessingException e) {
            throw new IOException("its file " + name + " is damaged", e);
        }
    }

    /** A layer is named by its SHA-256, except by Docker before version 25. */
    private void requireSound(String name) throws IOException {
        if (name.startsWith("blobs/sha256/")) {
            MessageDigest digest = ImageStore.sha256();
            Span span = span(name);
            try (InputStream in = open(span)) {
                for (long left = span.bytes(); left > 0; left -= PIECE_BYTES) {
                    digest.update(in.readNBytes((int) Math.min(left, PIECE_BYTES)));
                }
            }
            if (!name.endsWith(HexFormat.of().formatHex(digest.digest()))) {
                throw new IOException("a layer of it is damaged: its hash is another");
            }
        }
    }

    private InputStream layer(String name) throws IOException {
        Span span = span(name);
        String magic;
        try (InputStream in = open(span)) {
            magic = HexFormat.of().formatHex(in.readNBytes(4));
        }
        if (magic.equals("28b52ffd")) {
            throw new IOException("its layers are packed with zstd, not gzip" + REMEDY);
        }
        return magic.startsWith("1f8b") ? new BufferedInputStream(new GZIPInputStream(open(span))) : open(span);
    }

    /** @param first number in its layer: a whiteout hides only what is below */
    private void apply(TarEntry entry, long number, long first) {
        String folder = entry.path().substring(0, entry.path().lastIndexOf('/'));
        String name = entry.path().substring(folder.length() + 1);
        if (name.equals(OPAQUE)) {
            empty(folder, first);
        } else if (name.startsWith(WHITEOUT)) {
            String hidden = folder + "/" + name.substring(WHITEOUT.length());
            empty(hidden, first);
            if (files.getOrDefault(hidden, first) < first) {
                files.remove(hidden);
            }
        } else if (!name.isEmpty()) {
            if (!entry.isFolder()) {
                empty(entry.path(), number);
            }
            files.put(entry.path(), number);
        }
    }

    private void empty(String folder, long before) {
        files.subMap(folder + "/", folder + (char) ('/' + 1)).values().removeIf(number -> number < before);
    }

    /** Writes the files that a container would see. */
    void flatten(OutputStream out) throws IOException {
        long number = 0;
        for (String layer : layers) {
            try (InputStream in = layer(layer)) {
                for (TarEntry entry = TarEntry.read(in); entry != null; entry = TarEntry.read(in), number++) {
                    if (files.getOrDefault(entry.path(), -1L) != number) {
                        entry.skip(in);
                    } else if (entry.linked() != null && files.getOrDefault(entry.linked(), number) >= number) {
                        throw new IOException(
                                entry.path() + " in it is a hard link to a file that a later layer changes" + REMEDY);
                    } else {
                        entry.copy(in, out);
                    }
                }
            }
        }
        out.write(new byte[2 * TarEntry.BLOCK_BYTES]);
    }
}
