package io.omerta.node.machine;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.container.ContainerStart;
import io.omerta.node.container.ImageReference;
import io.omerta.node.file.DurableFile;
import io.omerta.node.platform.Architecture;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The images of a node: parts by their hashes, shared by all machines, and names that its owner gave to some. The inputs that it keeps
 * for consumers lie among the parts, so that they expire and make room by the same rules. A part that a consumer has not let it keep
 * is private: it serves only that consumer, and goes with its last VM.
 */
public final class ImageStore {
    private static final JsonMapper JSON = new JsonMapper();
    private static final String NAME = "[a-zA-Z0-9][a-zA-Z0-9._-]{0,63}";
    private static final String SUFFIX = ".json";
    private static final String FETCHED = "fetched";
    private static final String INPUTS = "inputs-";
    private static final String PRIVATE = "private-";
    private static final String CACHED = "cached_by_providers";
    private static final String BY_PROGRAM = "pulled_by_program";

    /** For how long a part is kept that nobody uses and no name leads to. */
    private static final Duration KEPT = Duration.ofDays(7);

    /** No image or machine takes the last of a disk: a node that cannot write its journal has to stop. */
    private static final long RESERVE_BYTES = 64 << 20;

    private final Path folder;
    private final Path parts;

    /** Begins the name of a part's file. */
    private final Function<Hash, String> prefix;

    /** @throws IOException if the folder cannot be made */
    public ImageStore(Path folder) throws IOException {
        this(folder, Files.createDirectories(folder.resolve("parts")), any -> "");
    }

    private ImageStore(Path folder, Path parts, Function<Hash, String> prefix) {
        this.folder = folder;
        this.parts = parts;
        this.prefix = prefix;
    }

    /** The same store with parts of its own for one consumer. No hash leads to them from this store, or from another consumer's. */
    public ImageStore inputsOf(PeerId consumer) {
        return new ImageStore(folder, parts, any -> INPUTS + consumer.toHex() + "-");
    }

    /** The same store as one VM sees it. No hash leads to its private parts from this store, or from another consumer's VM. */
    public ImageStore seenBy(Order order) {
        return new ImageStore(
                folder,
                parts,
                hash -> order.privateParts().contains(hash)
                        ? PRIVATE + order.consumer().toHex() + "-"
                        : "");
    }

    /** Deletes the private parts that none of these VMs needs; returns whether any are left. */
    public boolean forgetPrivate(List<Order> needing) throws IOException {
        List<Path> needed = needing.stream()
                .flatMap(order -> order.imageFiles(this).stream())
                .toList();
        boolean hasAny = false;
        try (DirectoryStream<Path> files = Files.newDirectoryStream(parts, PRIVATE + "*")) {
            for (Path file : files) {
                if (needed.contains(file)) {
                    hasAny = true;
                } else {
                    Files.deleteIfExists(file);
                }
            }
        }
        return hasAny;
    }

    /** The files of all consumers' inputs, by consumer; those first that were used longest ago. */
    public Map<String, List<Path>> inputs() throws IOException {
        Map<Path, Long> used = new TreeMap<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(parts, INPUTS + "*-*")) {
            files.forEach(file -> used.put(file, file.toFile().lastModified()));
        }
        return oldestFirst(used).stream()
                .collect(Collectors.groupingBy(
                        file -> file.toFile().getName().split("-", -1)[1], TreeMap::new, Collectors.toList()));
    }

    private static List<Path> oldestFirst(Map<Path, Long> usedMillis) {
        return usedMillis.entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** What images and machines may still take of the disk. */
    public long spareBytes() {
        return Math.max(0, parts.toFile().getUsableSpace() - RESERVE_BYTES);
    }

    /** Where a part is, or will be. */
    public Path file(Image.Part part) {
        return file(part.hash());
    }

    private Path file(Hash part) {
        return parts.resolve(prefix.apply(part) + part.toHex());
    }

    /** Whether a part is there, and whole. */
    public boolean has(Image.Part part) {
        try {
            Path file = file(part);
            if (Files.exists(file) && Files.size(file) == part.bytes()) {
                Files.setLastModifiedTime(file, FileTime.from(Instant.now()));
                return true;
            }
        } catch (IOException unreadable) {
            // As good as absent.
        }
        return false;
    }

    /**
     * Reads a piece of a part.
     *
     * @throws IOException if there is no such part
     */
    public byte[] read(Hash part, long offset, int bytesMax) throws IOException {
        return read(file(part), offset, bytesMax);
    }

    /** The same of any file. */
    public static byte[] read(Path file, long offset, int bytesMax) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            ByteBuffer piece = ByteBuffer.allocate((int) Math.max(0, Math.min(bytesMax, channel.size() - offset)));
            while (piece.hasRemaining() && channel.read(piece, offset + piece.position()) > 0) {
                // A read may bring less than there is.
            }
            return piece.array();
        }
    }

    /** Takes the pieces of a part; it is there when all have come and the hash is right. */
    public interface Receiver {
        /** The next piece. */
        void take(byte[] piece) throws IOException;
    }

    /** Brings the pieces of a part, one after the other. */
    @FunctionalInterface
    public interface Source {
        /** Gives all pieces to a receiver. */
        void read(Receiver receiver) throws IOException;
    }

    /** @throws IOException if it does not come whole, or is something else than it should be; nothing of it stays then */
    public void receive(Image.Part part, Source source) throws IOException {
        Path draft = Files.createTempFile(parts, FETCHED, ".draft");
        try {
            MessageDigest digest = sha256();
            long[] bytes = {0};
            try (OutputStream out = Files.newOutputStream(draft)) {
                source.read(piece -> {
                    bytes[0] += piece.length;
                    if (bytes[0] > part.bytes()) {
                        throw new IOException("a part of the " + part.whole() + " is longer than it was said to be");
                    }
                    digest.update(piece);
                    out.write(piece);
                });
            }
            if (!Hash.of(digest.digest()).equals(part.hash())) {
                throw new IOException("a part of the " + part.whole() + " is damaged: its hash does not match");
            }
            DurableFile.commit(draft, file(part));
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    /** Copies a file into the store. */
    public Image.Part add(Image.Role role, Path file) throws IOException {
        long bytes = Files.size(file);
        if (bytes > Image.PART_BYTES_MAX) {
            throw new IOException(file + " has " + (bytes >> 20) + " MiB, and a part of an image at most "
                    + (Image.PART_BYTES_MAX >> 20));
        }
        if (bytes > spareBytes()) {
            throw new IOException(file + " has " + (bytes >> 20) + " MiB, and the disk of " + folder + " has "
                    + (spareBytes() >> 20) + " to spare");
        }
        Path draft = Files.createTempFile(parts, "part", ".draft");
        try {
            MessageDigest digest = sha256();
            try (InputStream in = new DigestInputStream(
                    Channels.newInputStream(FileChannel.open(file)), digest)) { // can be interrupted
                Files.copy(in, draft, StandardCopyOption.REPLACE_EXISTING);
            }
            Image.Part part = new Image.Part(role, Hash.of(digest.digest()), Files.size(draft));
            DurableFile.commit(draft, file(part));
            return part;
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    /** Gives an image a name. */
    public void name(String name, Image image) throws IOException {
        requireName(name);
        name(name, image, ContainerStart.NONE);
    }

    /** Names an image and records what it runs. The name may be a registry reference. */
    public void name(String name, Image image, ContainerStart start) throws IOException {
        name(name, image, start, false);
    }

    /** @param isCached whether providers may keep the image after its last VM */
    public void name(String name, Image image, ContainerStart start, boolean isCached) throws IOException {
        name(name, image, start, isCached, false);
    }

    /** @param isByProgram whether a program has pulled it, and so without a login */
    void name(String name, Image image, ContainerStart start, boolean isCached, boolean isByProgram)
            throws IOException {
        if (!ImageReference.isValid(name)) {
            requireName(name);
        }
        ObjectNode json = JSON.createObjectNode();
        if (!start.equals(ContainerStart.NONE)) {
            json.set("container", JSON.valueToTree(start));
        }
        json.put("architecture", image.architecture().word())
                .put(CACHED, isCached)
                .put(BY_PROGRAM, isByProgram);
        ArrayNode list = json.putArray("parts");
        image.parts()
                .forEach(part -> list.addObject()
                        .put("role", part.role().name().toLowerCase(Locale.ROOT))
                        .put("sha256", part.hash().toHex())
                        .put("bytes", part.bytes()));
        Path draft = Files.createTempFile(folder, "name", ".draft");
        try {
            JSON.writerWithDefaultPrettyPrinter().writeValue(draft.toFile(), json);
            DurableFile.commit(draft, fileOf(name));
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    static boolean isName(String name) {
        return name.matches(NAME);
    }

    /** @throws IllegalArgumentException if no image can have this name */
    public static void requireName(String name) {
        if (!name.matches(NAME)) {
            throw new IllegalArgumentException(
                    "an image's name has up to 64 letters, digits, dots, dashes and underscores, not \"" + name + "\"");
        }
    }

    /** The image of a name, if there is one. */
    public Optional<Image> find(String name) throws IOException {
        Path file = fileOf(name);
        return (name.matches(NAME) || ImageReference.isValid(name)) && Files.exists(file)
                ? Optional.of(read(file))
                : Optional.empty();
    }

    /** The folder for the downloaded layers of container images. */
    public Path layers() {
        return folder.resolve("layers");
    }

    /** The folder for the files of saved VMs. */
    Path saved() {
        return folder.resolve("saved");
    }

    /** The folder for the downloaded packages of the small image. */
    Path packages(Architecture architecture) {
        return folder.resolve("packages").resolve(architecture.word());
    }

    /** Deletes one of the {@link #names}, and the parts that no other name leads to; returns the bytes that were freed. */
    public long remove(String name) throws IOException {
        Image image = all().get(name);
        Files.delete(fileOf(name));
        long freed = 0;
        for (Path file : unused(List.of())) {
            if (image != null
                    && image.parts().stream().anyMatch(part -> file(part).equals(file))) {
                freed += Files.size(file);
                Files.delete(file);
            }
        }
        return freed;
    }

    /** What the image of a name runs by default. */
    public ContainerStart start(String name) throws IOException {
        return find(name).isEmpty()
                ? ContainerStart.NONE
                : ContainerStart.of(JSON.readTree(fileOf(name).toFile()).path("container"));
    }

    /** Whether providers may keep the image of a name. They may not keep one that an earlier release has stored. */
    public boolean isCached(String name) throws IOException {
        return find(name).isPresent()
                && JSON.readTree(fileOf(name).toFile()).path(CACHED).booleanValue();
    }

    /** Whether the owner has stored the image of a name, and it has parts that providers may not keep. */
    public boolean isPrivate(String name) throws IOException {
        Image image = find(name).orElse(null);
        return image != null
                && !JSON.readTree(fileOf(name).toFile()).path(BY_PROGRAM).booleanValue()
                && cachedParts(name, image).size() < image.parts().size();
    }

    /** The parts of an image that a provider may keep: all if its owner has said so, and otherwise those of the small image. */
    public List<Hash> cachedParts(String name, Image image) throws IOException {
        List<Image.Part> cached = isCached(name)
                ? find(name).map(Image::parts).orElse(List.of())
                : DefaultImage.find(this, image.architecture())
                        .map(Image::parts)
                        .orElse(List.of());
        return image.parts().stream()
                .filter(cached::contains)
                .map(Image.Part::hash)
                .toList();
    }

    /** The parts of a consumer's image that are private here: it has not let this node keep them, and no name leads to them. */
    public Set<Hash> privateParts(Image image, List<Hash> cached) {
        List<Hash> own;
        try {
            own = all().values().stream()
                    .flatMap(each -> each.parts().stream())
                    .map(Image.Part::hash)
                    .toList();
        } catch (IOException unreadable) {
            own = List.of();
        }
        Set<Hash> hashes = image.parts().stream().map(Image.Part::hash).collect(Collectors.toCollection(HashSet::new));
        cached.forEach(hashes::remove);
        own.forEach(hashes::remove);
        return hashes;
    }

    /** No name or reference contains a plus sign, so it can stand for the slash. */
    private Path fileOf(String name) {
        return folder.resolve(name.replace('/', '+') + SUFFIX);
    }

    /** All images with names whose lists of parts can be read. */
    public Map<String, Image> all() throws IOException {
        Map<String, Image> all = new TreeMap<>();
        names().forEach(name -> {
            try {
                find(name).ifPresent(image -> all.put(name, image));
            } catch (IOException damaged) {
                // It hinders no other image, and whoever asks for it is told.
            }
        });
        return all;
    }

    /** The names of all images, in their order. */
    public Set<String> names() throws IOException {
        Set<String> names = new TreeSet<>();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(SUFFIX)).toList()) {
                String name = file.getFileName().toString();
                names.add(name.substring(0, name.length() - SUFFIX.length()).replace('+', '/'));
            }
        }
        return names;
    }

    private static Image read(Path file) throws IOException {
        List<Image.Part> parts = new ArrayList<>();
        try {
            JsonNode json = JSON.readTree(file.toFile());
            for (JsonNode part : json.path("parts")) {
                parts.add(new Image.Part(
                        Image.Role.valueOf(part.path("role").asText().toUpperCase(Locale.ROOT)),
                        Hash.of(HexFormat.of().parseHex(part.path("sha256").asText())),
                        part.path("bytes").asLong()));
            }
            return new Image(parts, Architecture.parse(json.path("architecture").asText("amd64")));
        } catch (JsonProcessingException e) {
            throw new IOException(file + ": this is not a list of an image's parts; make or add the image again", e);
        } catch (IllegalArgumentException e) {
            throw new IOException(file + ": this is not a list of an image's parts: " + e.getMessage(), e);
        }
    }

    /** Whether all parts of an image are there and have the right hashes; reads them whole. */
    public boolean isSound(Image image) throws IOException {
        for (Image.Part part : image.parts()) {
            try {
                if (!hash(file(part)).equals(part.hash())) {
                    return false;
                }
            } catch (NoSuchFileException missing) {
                return false;
            }
        }
        return true;
    }

    /** The hash that a file has as a part. */
    public static Hash hash(Path file) throws IOException {
        MessageDigest digest = sha256();
        try (InputStream in = new DigestInputStream(Files.newInputStream(file), digest)) {
            in.transferTo(OutputStream.nullOutputStream());
        }
        return Hash.of(digest.digest());
    }

    /** Drops what an earlier life of the node was receiving when it ended, and the private parts of its VMs. */
    public void forgetHalfReceived() throws IOException {
        boolean unused = forgetPrivate(List.of());
        try (DirectoryStream<Path> drafts = Files.newDirectoryStream(parts, FETCHED + "*")) {
            for (Path draft : drafts) {
                Files.delete(draft);
            }
        }
    }

    /**
     * Drops parts that nobody has used for a week, and that no name leads to.
     *
     * @throws IOException if it cannot be told where a name leads; nothing is dropped then
     */
    public void forgetUnused() throws IOException {
        List<Hash> named = named();
        try (Stream<Path> files = Files.list(parts)) {
            for (Path file : files.toList()) {
                boolean old = Files.getLastModifiedTime(file)
                        .toInstant()
                        .isBefore(Instant.now().minus(KEPT));
                if (old && !isPrivate(file) && named.stream().noneMatch(hash -> file.endsWith(hash.toHex()))) {
                    Files.delete(file);
                }
            }
        }
    }

    private static boolean isPrivate(Path file) {
        return String.valueOf(file.getFileName()).startsWith(PRIVATE);
    }

    private List<Hash> named() throws IOException {
        List<Hash> named = new ArrayList<>();
        for (String name : names()) {
            find(name).ifPresent(image -> image.parts().forEach(part -> named.add(part.hash())));
        }
        return named;
    }

    /**
     * The files of parts that no name leads to and that some images do not need, those first that were used longest ago. None if it
     * cannot be told where a name leads. Private parts are not among them.
     */
    public List<Path> unused(List<Image> needed) {
        try (Stream<Path> files = Files.list(parts)) {
            Set<String> kept = new TreeSet<>();
            named().forEach(hash -> kept.add(hash.toHex()));
            needed.forEach(
                    image -> image.parts().forEach(part -> kept.add(part.hash().toHex())));
            Map<Path, Long> used = new TreeMap<>();
            files.filter(file -> !file.toString().endsWith(".draft")
                            && !isPrivate(file)
                            && !kept.contains(String.valueOf(file.getFileName())))
                    .forEach(file -> used.put(file, file.toFile().lastModified()));
            return oldestFirst(used);
        } catch (IOException | UncheckedIOException unreadable) {
            return List.of();
        }
    }
}
