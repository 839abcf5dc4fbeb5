package io.omerta.node.container;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.platform.Architecture;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The configuration and layers of an image for the platform of the VMs. */
public final class ContainerImage {

    private static final int INDEXES_MAX = 8;

    private final JsonNode config;
    private final List<Blob> layers;
    private long heapBytes = Runtime.getRuntime().maxMemory();
    private Consumer<FlatImage> limit = any -> {};

    ContainerImage(JsonNode config, List<Blob> layers, Architecture architecture) throws IOException {
        if (!config.has("architecture")) {
            throw new IOException("it is not a container image: its configuration names no architecture");
        }
        if (!suits(config, architecture)) {
            throw wrongPlatform(List.of(config), architecture);
        }
        this.config = config;
        this.layers = List.copyOf(layers);
    }

    /** @param top a manifest or an index */
    static ContainerImage of(JsonNode top, Blob.Store manifests, Blob.Store blobs, Architecture architecture)
            throws IOException {
        JsonNode manifest = top;
        for (int i = 0; i < INDEXES_MAX && manifest.has("manifests"); i++) {
            manifest = Blob.of(candidates(manifest, architecture).get(0), manifests)
                    .read()
                    .json();
        }
        if (!manifest.has("config")) {
            throw new IOException(
                    "it has no OCI or Docker schema 2 manifest; save or push it again with a current tool");
        }
        List<Blob> layers = new ArrayList<>();
        for (JsonNode layer : manifest.path("layers")) {
            if (layer.path("mediaType").asText().endsWith("+encrypted")) {
                throw new IOException("its layers are encrypted; decrypt them with \"skopeo copy --decryption-key\"");
            }
            layers.add(Blob.of(layer, blobs));
        }
        return new ContainerImage(Blob.of(manifest.path("config"), blobs).read().json(), layers, architecture);
    }

    /** The entries of an index that suit, lowest CPU variant first, because any provider may get the image. Never empty. */
    static List<JsonNode> candidates(JsonNode index, Architecture architecture) throws IOException {
        List<JsonNode> images = index.path("manifests")
                .valueStream()
                .filter(entry -> !entry.at("/platform/os").asText().equals("unknown")
                        && !entry.path("annotations").has("io.containerd.manifest.subject")) // attestations
                .toList();
        List<JsonNode> suitable = images.stream()
                .filter(entry -> !entry.has("platform") || suits(entry.path("platform"), architecture))
                .sorted(Comparator.comparing(
                        entry -> entry.at("/platform/variant").asText()))
                .toList();
        if (suitable.isEmpty()) {
            throw wrongPlatform(
                    images.stream().map(entry -> entry.path("platform")).toList(), architecture);
        }
        return suitable;
    }

    static boolean suits(JsonNode platform, Architecture architecture) {
        return name(platform).equals("linux/" + architecture.word());
    }

    private static String name(JsonNode platform) {
        return platform.path("os").asText("linux") + "/"
                + platform.path("architecture").asText("amd64");
    }

    static IOException wrongPlatform(List<JsonNode> platforms, Architecture architecture) {
        return new IOException(
                platforms.isEmpty()
                        ? "it holds no image"
                        : "it is for "
                                + platforms.stream()
                                        .map(ContainerImage::name)
                                        .distinct()
                                        .collect(Collectors.joining(", "))
                                + ", and VMs are " + architecture.word()
                                + " with Linux; build or pull it with \"--platform linux/" + architecture.word()
                                + "\"");
    }

    /** What the image runs. The source is the pinned reference of a pulled image, otherwise empty. */
    public ContainerStart start(String source) {
        return new ContainerStart(source, words(config.at("/config/Entrypoint")), words(config.at("/config/Cmd")));
    }

    /** What its layers take to download; {@link Long#MAX_VALUE} if a layer does not state its size. */
    public long downloadBytes() {
        return layers.stream().anyMatch(layer -> layer.bytes() <= 0 || layer.bytes() > Spool.BYTES_MAX)
                ? Long.MAX_VALUE
                : layers.stream().mapToLong(Blob::bytes).sum();
    }

    /**
     * Lets {@link #flatten} use only a part of the heap and of the disk.
     *
     * @param ofDisk names that limit in the error
     */
    public void limit(long heapBytes, long diskBytes, String ofDisk) {
        this.heapBytes = heapBytes;
        this.limit = files -> files.limitContent(diskBytes, ofDisk);
    }

    static List<String> words(JsonNode list) {
        return list.isTextual()
                ? List.of(list.asText())
                : list.valueStream().map(JsonNode::asText).toList();
    }

    /**
     * Reads, verifies and merges the layers. The caller closes the result.
     *
     * @param applyConfig whether the guest applies Env, User and WorkingDir
     * @param progress gets a line per layer
     */
    public FlatImage flatten(boolean applyConfig, Consumer<String> progress) throws IOException {
        FlatImage files = new FlatImage(heapBytes);
        limit.accept(files);
        try {
            for (int i = 0; i < layers.size(); i++) {
                Blob layer = layers.get(i);
                String name = "layer " + (i + 1) + " of " + layers.size();
                progress.accept(
                        "reading " + name + (layer.bytes() < 1 << 20 ? "" : " (" + (layer.bytes() >> 20) + " MiB)"));
                try (DigestStream raw = layer.open(Spool.BYTES_MAX);
                        DigestStream tar = new DigestStream(
                                Compression.decompressed(raw),
                                config.at("/rootfs/diff_ids").path(i).asText(),
                                Spool.BYTES_MAX)) {
                    files.apply(tar);
                    tar.verify();
                    raw.verify();
                } catch (IOException e) {
                    throw new IOException(
                            name + ": " + (e instanceof EOFException ? "it is cut short" : FileTrouble.reason(e)), e);
                }
            }
            files.addToRoot(
                    GuestSettings.FILE,
                    applyConfig
                            ? GuestSettings.script(
                                    config.path("config"), files.text("/etc/passwd"), files.text("/etc/group"))
                            : "");
            return files;
        } catch (IOException | RuntimeException e) {
            files.close();
            throw e;
        }
    }
}
