package io.omerta.node.machine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The room that the owner's {@code renting.image_quota} leaves for pulled and saved images. */
public record ImageQuota(ImageStore store, long bytes) {
    /** Nothing but the disk limits the owner's own commands. */
    public static ImageQuota none(ImageStore store) {
        return new ImageQuota(store, Long.MAX_VALUE);
    }

    /** Counts named images, their downloaded layers and saved files; not what this node keeps as a provider. Can be negative. */
    public long leftBytes() throws IOException {
        long parts = store.all().values().stream()
                .flatMap(image -> image.parts().stream())
                .distinct()
                .mapToLong(Image.Part::bytes)
                .sum();
        return bytes - parts - bytesIn(store.layers()) - bytesIn(store.saved());
    }

    private static long bytesIn(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return 0;
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.mapToLong(file -> file.toFile().length()).sum();
        }
    }

    /** @throws IOException if so many more bytes do not fit */
    void require(long moreBytes) throws IOException {
        if (bytes < Long.MAX_VALUE && moreBytes > leftBytes()) {
            throw exceeded();
        }
    }

    IOException exceeded() {
        return new IOException("the stored images would exceed " + limit());
    }

    /** What is left, in words. */
    String left() throws IOException {
        return "the " + (Math.max(0, leftBytes()) >> 20) + " MiB that are left of " + limit();
    }

    private String limit() {
        return "renting.image_quota of " + (bytes >> 20)
                + " MiB; free some with \"omerta machine image remove\", or have the node's owner raise that key";
    }
}
