package io.omerta.cli.machine;

import io.omerta.node.container.ContainerImage;
import io.omerta.node.container.ContainerStart;
import io.omerta.node.container.ImageReference;
import io.omerta.node.container.LayerCache;
import io.omerta.node.container.Registry;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.machine.DefaultImage;
import io.omerta.node.machine.Image;
import io.omerta.node.machine.ImageStore;
import io.omerta.node.machine.RootDisk;
import io.omerta.node.machine.SmallImage;
import io.omerta.node.platform.Architecture;
import io.omerta.node.rent.socket.DeskClient;
import io.omerta.node.service.NodeFolder;
import io.omerta.scenarios.model.InvalidInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Puts container images into a node's store. */
final class ContainerImages {
    static final String IGNORE_CONFIG =
            "Ignore the container image's Env, User and WorkingDir: commands run as root in /root.";

    static final String CACHE =
            "Let providers keep the image, unencrypted, until a week after its last use. Otherwise they delete it with its last VM.";

    private static final String SMALL = "small";

    private ContainerImages() {}

    /** A plain word is a stored image's name, so a typing error never reaches a registry. */
    static boolean isReference(String name) {
        return name.matches(".*[:/@].*");
    }

    /** Pulls the image if the name is a registry reference that is not stored yet. */
    static void pullIfMissing(NodeFolder folder, String name, String arch, Consumer<String> progress) {
        if (isReference(name)) {
            folder.requireNode();
            try {
                ImageStore store = new ImageStore(folder.images());
                if (store.find(name).isEmpty()) {
                    pull(store, name, arch, true, false, progress);
                }
            } catch (IOException e) {
                throw new InvalidInputException(FileTrouble.describe(e), e);
            }
        }
    }

    /** Pulls an image and stores it under its reference. An empty architecture stands for the small image's. */
    static Image pull(
            ImageStore store,
            String name,
            String arch,
            boolean applyConfig,
            boolean isCached,
            Consumer<String> progress) {
        try (LayerCache layers = new LayerCache(store.layers(), progress)) {
            ImageReference reference = ImageReference.parse(name);
            progress.accept("pulling " + name + " from " + reference.registry());
            Architecture architecture = arch.isEmpty()
                    ? store.find(SMALL).map(Image::architecture).orElseGet(Architecture::host)
                    : Architecture.parse(arch);
            Registry registry = new Registry(reference, System.getenv(), layers, progress);
            Registry.Pinned pinned = registry.resolve(architecture);
            List<Image.Part> parts =
                    new ArrayList<>(kernel(store, architecture, progress).parts());
            parts.add(rootDisk(store, pinned.image(), applyConfig, progress));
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
            String reason = e instanceof IOException trouble ? FileTrouble.describe(trouble) : e.getMessage();
            throw new InvalidInputException(DeskClient.printable("cannot pull " + name + ": " + reason), e);
        }
    }

    private static Image kernel(ImageStore store, Architecture architecture, Consumer<String> progress)
            throws IOException {
        try {
            return DefaultImage.obtain(store, architecture, progress);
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

    static boolean isSmallOutdated(ImageStore store) throws IOException {
        return store.find(SMALL)
                .filter(small -> SmallImage.isOfAnotherVersion(store, small))
                .isPresent();
    }

    static Image.Part rootDisk(ImageStore store, ContainerImage image, boolean applyConfig, Consumer<String> progress)
            throws IOException {
        Path disk = Files.createTempFile("omerta-root-", ".squashfs");
        try {
            RootDisk.packContainer(image, applyConfig, disk, progress);
            return store.add(Image.Role.ROOT, disk);
        } finally {
            Files.deleteIfExists(disk);
        }
    }

    static ContainerStart start(NodeFolder folder, String name) {
        try {
            return Files.isDirectory(folder.images())
                    ? new ImageStore(folder.images()).start(name)
                    : ContainerStart.NONE;
        } catch (IOException e) {
            throw new InvalidInputException(FileTrouble.describe(e), e);
        }
    }
}
