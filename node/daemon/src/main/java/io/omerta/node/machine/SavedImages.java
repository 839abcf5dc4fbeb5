package io.omerta.node.machine;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.node.container.LayerCache;
import io.omerta.node.file.DurableFile;
import io.omerta.node.platform.Architecture;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Images that are another image and the changes of a VM. The changes stay at this node, which never unpacks them, and go into each new
 * VM when it has booted. The base is stored under the same name, so that it stays; only the small image is taken as it comes.
 */
public final class SavedImages {
    private static final int VERSION = 1;
    private static final String FACTS = ".json";
    private static final String CHANGES = ".changes";
    private static final String DRAFT = ".draft";
    private static final Pattern TITLE = Pattern.compile("omerta-changes 1 (x86_64|aarch64)\n.*", Pattern.DOTALL);
    private static final int TITLE_BYTES_MAX = 32;
    private static final long KERNEL_BYTES = 112L << 20;
    private static final JsonMapper JSON = JsonMapper.builder()
            .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .build();

    private final ImageStore store;

    /**
     * @param base the name of the image that it began with
     * @param memoryBytes of the VM that was saved
     * @param note says what is in it
     * @param by who has saved it, such as "agent"; empty for the owner
     */
    public record Saved(int version, String base, String architecture, long memoryBytes, String note, String by) {
        public boolean usesSmall() {
            return base.equals(SmallImage.NAME);
        }
    }

    /** Runs a line on the VM, and passes on its output. It throws unless the line succeeds. */
    public interface Source {
        void copy(String line, OutputStream to) throws IOException;
    }

    public SavedImages(ImageStore store) {
        this.store = store;
    }

    private Path file(String name, String suffix) {
        return store.saved().resolve(name + suffix);
    }

    /** What {@link #restoringLine} reads. */
    public Path changes(String name) {
        return file(name, CHANGES);
    }

    public static String restoringLine() throws IOException {
        return line("restore");
    }

    private static String line(String mode) throws IOException {
        return "# in the initramfs\nmode=" + mode + "\n"
                + new String(SmallImage.script("changes"), StandardCharsets.UTF_8);
    }

    public Optional<Saved> find(String name) throws IOException {
        if (!ImageStore.isName(name) || !Files.exists(file(name, FACTS))) {
            return Optional.empty();
        }
        try {
            Saved saved = JSON.readValue(file(name, FACTS).toFile(), Saved.class);
            if (saved.version() != VERSION) {
                throw new IOException("another release has saved the image \"" + name + "\"; upgrade, or remove it");
            }
            return Optional.of(saved).filter(each -> each.usesSmall() || isStored(name));
        } catch (JsonProcessingException e) {
            throw new IOException("the image \"" + name + "\" is damaged; remove it, and save it again", e);
        }
    }

    private boolean isStored(String name) {
        try {
            return store.find(name).isPresent();
        } catch (IOException damaged) {
            return true; // whoever uses it is told
        }
    }

    /** The names of all images, saved or not. */
    public Set<String> allNames() throws IOException {
        Set<String> names = store.names();
        for (Path file : files(FACTS)) {
            String name = file.toFile().getName().replaceFirst("\\.json$", "");
            try {
                find(name).ifPresent(saved -> names.add(name));
            } catch (IOException damaged) {
                names.add(name); // so that it can be removed
            }
        }
        return names;
    }

    private List<Path> files(String suffix) throws IOException {
        if (!Files.isDirectory(store.saved())) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(store.saved())) {
            return files.filter(file -> file.toString().endsWith(suffix)).toList();
        }
    }

    /** The least memory of a VM in which the changes fit. The small image keeps files in up to half of it. */
    public long memoryBytesMin(String name, Saved saved) throws IOException {
        long bytes = Files.size(changes(name));
        return Math.min(saved.memoryBytes(), KERNEL_BYTES + (saved.usesSmall() ? 2 * bytes : bytes + bytes / 8));
    }

    /** @throws IllegalArgumentException if a new image cannot have this name */
    public void requireFree(String name) throws IOException {
        ImageStore.requireName(name);
        if (name.equals(SmallImage.NAME)
                || name.startsWith("omerta-small-")
                || allNames().contains(name)) {
            throw new IllegalArgumentException(
                    "there is an image \"" + name
                            + "\" already; choose another name. \"omerta machine image remove\" frees this one once no VM runs from it");
        }
    }

    /**
     * Saves a VM. Nothing stays if that fails.
     *
     * @param from the name of the VM's image
     */
    public void save(
            String name, String from, long memoryBytes, String note, String by, ImageQuota quota, Source source)
            throws IOException {
        requireFree(name);
        String base = find(from).map(Saved::base).orElse(from);
        Optional<Image> pinned = base.equals(SmallImage.NAME) ? Optional.empty() : store.find(from);
        if (!base.equals(SmallImage.NAME) && pinned.isEmpty()) {
            throw new IOException("its image \"" + from + "\" has been removed");
        }
        if (pinned.filter(Image::isCloud).isPresent()) {
            throw new IOException("a VM from a cloud image cannot be saved; use a container image");
        }
        Files.createDirectories(
                store.saved(), PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        Path draft = Files.createTempFile(store.saved(), "changes", DRAFT);
        boolean isWhole = false;
        try {
            receive(source, draft, quota);
            quota.require(0); // a pull may have taken room meanwhile
            Saved saved = new Saved(VERSION, base, architecture(draft), memoryBytes, note, by);
            DurableFile.commit(draft, changes(name));
            DurableFile.write(file(name, FACTS), JSON.writeValueAsBytes(saved));
            if (pinned.isPresent()) { // last, since the base alone must never pass for the image
                store.name(name, pinned.get(), store.start(from), store.isCached(from));
            }
            isWhole = true;
        } finally {
            Files.deleteIfExists(draft);
            if (!isWhole) {
                forget(name);
            }
        }
    }

    private void receive(Source source, Path draft, ImageQuota quota) throws IOException {
        long quotaBytes = quota.leftBytes();
        long diskBytes = store.spareBytes();
        try (OutputStream file = Files.newOutputStream(draft)) {
            source.copy(line("save"), new FilterOutputStream(file) {
                private long written;

                @Override
                public void write(byte[] bytes, int from, int length) throws IOException {
                    written += length;
                    if (written > Math.min(quotaBytes, diskBytes)) {
                        throw quotaBytes < diskBytes
                                ? quota.exceeded()
                                : new IOException("the disk of " + store.saved() + " is full");
                    }
                    out.write(bytes, from, length);
                }

                @Override
                public void write(int octet) throws IOException {
                    write(new byte[] {(byte) octet}, 0, 1);
                }
            });
        }
    }

    private static String architecture(Path changes) throws IOException {
        Matcher title =
                TITLE.matcher(new String(ImageStore.read(changes, 0, TITLE_BYTES_MAX), StandardCharsets.ISO_8859_1));
        if (!title.matches()) {
            throw new IOException("the VM has sent something else than its changes");
        }
        return (title.group(1).equals("x86_64") ? Architecture.AMD64 : Architecture.ARM64).word();
    }

    /** Deletes the changes that go with a name, if there are any, and returns their bytes. */
    public long forget(String name) throws IOException {
        if (!ImageStore.isName(name)) {
            return 0;
        }
        long bytes = changes(name).toFile().length();
        Files.deleteIfExists(file(name, FACTS));
        Files.deleteIfExists(changes(name));
        return bytes;
    }

    /** Deletes any image, with what no other one uses, and returns the bytes that are freed. */
    public long remove(String name, LayerCache layers) throws IOException {
        return (store.names().contains(name) ? store.remove(name) : 0) + layers.assignTo(name) + forget(name);
    }

    /** Deletes what a save has left when the node was killed. Only the node saves. */
    public void forgetUnfinished() throws IOException {
        for (Path draft : files(DRAFT)) {
            Files.delete(draft);
        }
        Set<String> names = allNames();
        for (Path changes : files(CHANGES)) {
            String name = changes.toFile().getName().replaceFirst("\\.changes$", "");
            if (!names.contains(name)) {
                forget(name);
            }
        }
    }
}
