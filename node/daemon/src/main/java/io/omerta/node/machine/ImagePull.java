package io.omerta.node.machine;

import io.omerta.node.container.ContainerImage;
import io.omerta.node.container.ImageReference;
import io.omerta.node.container.LayerCache;
import io.omerta.node.container.Registry;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.platform.Architecture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Pulls a container image, and stores it under its reference.
 *
 * @param applyConfig whether VMs apply its Env, User and WorkingDir
 * @param isCached whether providers may keep it even if it is not public
 * @param registries those that a program may use; null for the owner. A program's pull runs in the node, and uses no login: a private image
 *     would go to whoever provides the VM.
 */
public record ImagePull(
        ImageQuota quota,
        boolean applyConfig,
        boolean isCached,
        @Nullable List<String> registries,
        Consumer<String> progress) {
    /** The node needs the rest for its own work. */
    private static final int HEAP_PART = 3;

    /** A pull by the node's owner. */
    public static ImagePull ofOwner(
            ImageStore store, boolean applyConfig, boolean isCached, Consumer<String> progress) {
        return new ImagePull(ImageQuota.none(store), applyConfig, isCached, null, progress);
    }

    /** @param arch empty for that of the small image */
    public Image pull(String name, String arch) throws IOException {
        try (LayerCache layers = new LayerCache(quota.store().layers(), progress)) {
            boolean isStored = false;
            try {
                Image image = pull(name, arch, layers);
                isStored = true;
                return image;
            } finally {
                if (!isStored && registries != null) {
                    layers.discard(); // they would take up the quota, and belong to no image that a program could
                    // remove
                }
            }
        } catch (IOException | IllegalArgumentException e) {
            String reason =
                    e instanceof IOException trouble ? FileTrouble.describe(trouble) : String.valueOf(e.getMessage());
            throw new IOException(
                    "cannot pull " + name + ": "
                            + (registries == null
                                    ? reason
                                    : reason.replaceFirst(
                                            "run \"docker login [^\"]*\"",
                                            "ask the node's owner to pull it with a login")),
                    e);
        }
    }

    private Image pull(String name, String arch, LayerCache layers) throws IOException {
        ImageStore store = quota.store();
        ImageReference reference = ImageReference.parse(name);
        progress.accept("pulling " + name + " from " + reference.registry());
        Architecture architecture = arch.isEmpty()
                ? store.find(SmallImage.NAME).map(Image::architecture).orElseGet(Architecture::host)
                : Architecture.parse(arch);
        Registry registry = new Registry(reference, System.getenv(), layers, progress);
        if (registries != null) {
            registry.confine(registries);
        }
        Registry.Pinned pinned = registry.resolve(architecture);
        quota.require(pinned.image().downloadBytes());
        if (registries != null) {
            pinned.image().limit(Runtime.getRuntime().maxMemory() / HEAP_PART, quota.leftBytes(), quota.left());
        }
        List<Image.Part> parts = new ArrayList<>(kernel(architecture).parts());
        parts.add(rootDisk(pinned.image()));
        Image image = new Image(parts, architecture);
        store.name(
                name,
                image,
                pinned.image().start(pinned.source()),
                isCached || reference.isPublic(registry.hasUsedLogin()),
                registries != null);
        layers.assignTo(name);
        progress.accept("pinned to " + pinned.source());
        return image;
    }

    private Image kernel(Architecture architecture) throws IOException {
        try {
            return DefaultImage.obtain(quota.store(), architecture, progress);
        } catch (IOException e) {
            String reason = FileTrouble.describe(e);
            throw new IOException(
                    "it needs the kernel of the small image, which cannot be built here: " + reason
                            + (reason.contains("image fetch")
                                    ? ""
                                    : "; or take that from a provider that you trust, with \"omerta machine image fetch PROVIDER\""),
                    e);
        }
    }

    /** Packs the image's files, and adds them to the store. */
    public Image.Part rootDisk(ContainerImage image) throws IOException {
        Path disk = Files.createTempFile("omerta-root-", ".squashfs");
        try {
            RootDisk.packContainer(image, applyConfig, disk, progress);
            quota.require(Files.size(disk));
            return quota.store().add(Image.Role.ROOT, disk);
        } finally {
            Files.deleteIfExists(disk);
        }
    }
}
