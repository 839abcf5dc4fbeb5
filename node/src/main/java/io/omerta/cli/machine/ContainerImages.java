package io.omerta.cli.machine;

import io.omerta.node.container.ContainerStart;
import io.omerta.node.container.ImageReference;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.machine.Image;
import io.omerta.node.machine.ImagePull;
import io.omerta.node.machine.ImageStore;
import io.omerta.node.machine.SmallImage;
import io.omerta.node.rent.socket.DeskClient;
import io.omerta.scenarios.model.InvalidInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.util.function.Consumer;

/** Puts container images into a node's store. */
final class ContainerImages {
    static final String IGNORE_CONFIG =
            "Ignore the container image's Env, User and WorkingDir: commands run as root in /root.";

    static final String CACHE =
            "Let providers keep the image, unencrypted, until a week after its last use. Otherwise they delete it with its last VM.";

    private static final String SMALL = "small";

    private ContainerImages() {}

    /** Pulls the image if the name is a registry reference that is not stored yet. */
    static void pullIfMissing(NodeFolder folder, String name, String arch, Consumer<String> progress) {
        if (ImageReference.isMeant(name)) {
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
        try {
            return ImagePull.ofOwner(store, applyConfig, isCached, progress).pull(name, arch);
        } catch (IOException e) {
            throw new InvalidInputException(DeskClient.printable(String.valueOf(e.getMessage())), e);
        }
    }

    static boolean isSmallOutdated(ImageStore store) throws IOException {
        return store.find(SMALL)
                .filter(small -> SmallImage.isOfAnotherVersion(store, small))
                .isPresent();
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
