package io.omerta.node.rent.provider;

import io.omerta.node.file.FileTrouble;
import io.omerta.node.machine.DefaultImage;
import io.omerta.node.machine.Image;
import io.omerta.node.machine.ImageStore;
import io.omerta.node.platform.Architecture;
import io.omerta.node.rent.offer.ImageNotes;
import io.omerta.node.rent.offer.Note;
import io.omerta.node.rent.offer.PartFetch;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The small image that a provider has for consumers without one. It is built when first asked for. Thread-safe. */
final class SharedImage implements AutoCloseable {
    /** Members cannot make the node download packages more often. */
    private static final long RETRY_NANOS = 600_000_000_000L;

    private final ImageStore images;
    private final Architecture architecture;
    private final Consumer<String> warn;
    private @Nullable Thread build;
    private long buildNanos;
    private volatile Optional<String> failure = Optional.empty();

    SharedImage(ImageStore images, Architecture architecture, Consumer<String> warn) {
        this.images = images;
        this.architecture = architecture;
        this.warn = warn;
    }

    /** Lists its parts, or says that it is being built. */
    synchronized Note describe() throws IOException {
        if (build == null || !build.isAlive()) {
            Optional<Image> image = DefaultImage.find(images, architecture);
            if (image.isPresent()) {
                return ImageNotes.write(Note.about("image"), image.get());
            }
            if (build != null && System.nanoTime() - buildNanos < RETRY_NANOS) {
                return Note.refusal("it cannot build the small image; its log says why");
            }
            buildNanos = System.nanoTime();
            build = new Thread(this::build, "small image");
            build.setDaemon(true);
            build.start();
        }
        return Note.about("building");
    }

    private void build() {
        try {
            DefaultImage.obtain(images, architecture, step -> {});
        } catch (IOException e) {
            failure = Optional.of("cannot build the small image: " + FileTrouble.describe(e));
            failure.ifPresent(warn);
        }
    }

    /** Why the last build failed, while there is still no image. */
    Optional<String> warning() {
        try {
            return failure.isEmpty() || DefaultImage.find(images, architecture).isEmpty() ? failure : Optional.empty();
        } catch (IOException unreadable) {
            return failure;
        }
    }

    /** A piece of this image, and of no other. */
    byte @Nullable [] piece(Note question) throws IOException {
        return PartFetch.answer(
                images, DefaultImage.find(images, architecture).stream().toList(), question);
    }

    @Override
    public synchronized void close() {
        if (build != null) {
            build.interrupt();
        }
    }
}
