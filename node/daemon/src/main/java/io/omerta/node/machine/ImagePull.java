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

/**
 * Pulls a container image, and stores it under its reference.
 *
 * @param applyConfig whether VMs apply its Env, User and WorkingDir
 * @param isCached whether providers may keep it even if it is not public
 * @param isForProgram such a pull runs in the node, and uses no login: a private image would go to whoever provides the VM
 */
public record ImagePull(
        ImageQuota quota, boolean applyConfig, boolean isCached, boolean isForProgram, Consumer<String> progress) {
    /** The node needs the rest for its own work. */
    private static final int HEAP_PART = 3;

    /** @param arch empty for that of the small image */
    public Image pull(String name, String arch) throws IOException {
        ImageStore store = quota.store();
        try (LayerCache layers = new LayerCache(store.layers(), progress)) {
            ImageReference reference = ImageReference.parse(name);
            progress.accept("pulling " + name + " from " + reference.registry());
            Architecture architecture = arch.isEmpty()
                    ? store.find(SmallImage.NAME).map(Image::architecture).orElseGet(Architecture::host)
                    : Architecture.parse(arch);
            Registry registry = new Registry(reference, System.getenv(), layers, progress);
            if (isForProgram) {
                registry.forgetLogins();
            }
            Registry.Pinned pinned = registry.resolve(architecture);
            if (isForProgram) {
                pinned.image().limitHeap(Runtime.getRuntime().maxMemory() / HEAP_PART);
            }
            quota.require(pinned.image().downloadBytes());
            List<Image.Part> parts = new ArrayList<>(kernel(architecture).parts());
            parts.add(rootDisk(pinned.image()));
            Image image = new Image(parts, architecture);
            store.name(
                    name,
                    image,
                    pinned.image().start(pinned.source()),
                    isCached || reference.isPublic(registry.hasUsedLogin()));
            layers.assignTo(name);
            progress.accept("pinned to " + pinned.source());
            return image;
        } catch (IOException | IllegalArgumentException e) {
            String reason =
                    e instanceof IOException trouble ? FileTrouble.describe(trouble) : String.valueOf(e.getMessage());
            throw new IOException(
                    "cannot pull " + name + ": "
                            + (isForProgram
                                    ? reason.replaceFirst(
                                            "run \"docker login [^\"]*\"",
                                            "ask the node's owner to pull it with a login")
                                    : reason),
                    e);
        }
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
