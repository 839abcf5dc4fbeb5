package io.omerta.node.container;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.node.platform.Architecture;
import java.io.Closeable;
import java.io.EOFException;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarFile;
import org.jspecify.annotations.Nullable;

/** A saved image in the OCI or Docker layout: a folder, or a tar archive that may be compressed. */
public final class ContainerArchive implements Closeable {
    private static final String DOCKER = "manifest.json";
    private static final String OCI = "index.json";
    private static final Pattern NAMED_BY_DIGEST = Pattern.compile("blobs/sha256/([0-9a-f]{64})|([0-9a-f]{64})\\.json");

    private final Path path;
    private final @Nullable TarFile tar;
    private final Map<String, TarArchiveEntry> members = new TreeMap<>();

    /** @throws IOException if it is neither a folder nor a tar archive */
    public ContainerArchive(Path path) throws IOException {
        this.path = path;
        this.tar = Files.isDirectory(path) ? null : index(seekable(path), members);
    }

    /** Whether a folder holds a saved image. */
    public static boolean isLayout(Path folder) {
        return Files.exists(folder.resolve(OCI)) || Files.exists(folder.resolve(DOCKER));
    }

    private static FileChannel seekable(Path file) throws IOException {
        if (!Files.exists(file) || (Files.isRegularFile(file) && !Compression.isCompressed(file))) {
            return FileChannel.open(file);
        }
        Spool spool = new Spool();
        try (InputStream raw = new FileInputStream(file.toFile()); // unlike a channel's stream, it can read a pipe
                InputStream in = Compression.decompressed(raw)) {
            spool.append(in);
            return spool.channel();
        } catch (IOException e) {
            spool.close();
            throw e instanceof EOFException ? unreadable(true, e) : e;
        }
    }

    private static TarFile index(FileChannel channel, Map<String, TarArchiveEntry> members) throws IOException {
        try {
            TarFile tar;
            try {
                tar = new TarFile(channel);
            } catch (IOException | IllegalArgumentException e) {
                throw unreadable(String.valueOf(e.getMessage()).startsWith("Truncated"), e);
            }
            for (TarArchiveEntry entry : tar.getEntries()) {
                members.put(normalized(entry.getName()), entry);
            }
            if (members.isEmpty()) {
                throw unreadable(false, null);
            }
            return tar;
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    private static IOException unreadable(boolean truncated, @Nullable Exception cause) {
        return new IOException(
                (truncated ? "it is cut short" : "it is not a tar archive")
                        + "; write it with \"docker save\" or \"podman save\"",
                cause);
    }

    private static String normalized(String name) throws IOException {
        return String.join("/", FlatImage.steps(name));
    }

    /** The image for amd64. */
    public ContainerImage image() throws IOException {
        return image(Architecture.AMD64);
    }

    /** The image for an architecture, which can be read until the archive is closed. */
    public ContainerImage image(Architecture architecture) throws IOException {
        if (has(DOCKER)) {
            return dockerImage(architecture);
        }
        if (!has(OCI)) {
            throw new IOException(
                    "it lacks the file " + OCI + " or " + DOCKER
                            + "; use \"docker save\", or unpack the output of \"docker export\" and add the folder with --root");
        }
        JsonNode index = blob(OCI).read().json();
        List<JsonNode> candidates = ContainerImage.candidates(index, architecture);
        JsonNode variant = candidates.get(0).at("/platform/variant");
        requireOne(candidates.stream()
                .filter(entry -> entry.at("/platform/variant").equals(variant))
                .map(entry -> entry.path("digest"))
                .distinct()
                .count());
        Blob.Store store = digest -> open("blobs/" + digest.replace(':', '/'));
        return ContainerImage.of(index, store, store, architecture);
    }

    private ContainerImage dockerImage(Architecture architecture) throws IOException {
        JsonNode manifests = blob(DOCKER).read().json();
        if (manifests.isObject()) { // the "dir" format of skopeo and podman
            Blob.Store store = digest -> open(digest.substring(digest.indexOf(':') + 1));
            return ContainerImage.of(manifests, digest -> store.open(digest + "." + DOCKER), store, architecture);
        }
        List<JsonNode> configs = new ArrayList<>();
        List<ContainerImage> images = new ArrayList<>();
        for (JsonNode manifest : manifests) {
            JsonNode config = blob(manifest.path("Config").asText()).read().json();
            if (ContainerImage.suits(config, architecture) && !configs.contains(config)) {
                images.add(new ContainerImage(
                        config,
                        ContainerImage.words(manifest.path("Layers")).stream()
                                .map(this::blob)
                                .toList(),
                        architecture));
            }
            configs.add(config);
        }
        if (images.isEmpty()) {
            throw ContainerImage.wrongPlatform(configs, architecture);
        }
        requireOne(images.size());
        return images.get(0);
    }

    private static void requireOne(long images) throws IOException {
        if (images > 1) {
            throw new IOException("it holds " + images + " images; save only one, as in \"docker save NAME:TAG\"");
        }
    }

    private Blob blob(String name) {
        Matcher named = NAMED_BY_DIGEST.matcher(name);
        return new Blob(name, named.matches() ? named.replaceFirst("sha256:$1$2") : "", -1, () -> open(name));
    }

    private boolean has(String name) {
        return tar == null ? Files.isRegularFile(path.resolve(name)) : members.containsKey(name);
    }

    private InputStream open(String name) throws IOException {
        String current = normalized(name);
        for (int links = 0; links < FlatImage.LINKS_MAX && has(current); links++) {
            if (tar == null) {
                Path file = path.resolve(current).toRealPath();
                if (!file.startsWith(path.toRealPath())) {
                    throw new IOException("the link " + name + " leaves the image");
                }
                return Files.newInputStream(file);
            }
            TarArchiveEntry entry = Objects.requireNonNull(members.get(current));
            if (!entry.isLink() && !entry.isSymbolicLink()) {
                return tar.getInputStream(entry);
            }
            String target = entry.getLinkName();
            current = normalized(entry.isLink() || target.startsWith("/") ? target : current + "/../" + target);
        }
        throw new IOException("it lacks the file " + name + "; save the image again");
    }

    @Override
    public void close() throws IOException {
        if (tar != null) {
            tar.close();
        }
    }
}
