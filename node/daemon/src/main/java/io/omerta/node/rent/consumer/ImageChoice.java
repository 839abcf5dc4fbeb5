package io.omerta.node.rent.consumer;

import io.omerta.node.file.FileTrouble;
import io.omerta.node.machine.CloudDisk;
import io.omerta.node.machine.DefaultImage;
import io.omerta.node.machine.Image;
import io.omerta.node.machine.ImageStore;
import io.omerta.node.machine.SavedImages;
import io.omerta.node.machine.SmallImage;
import io.omerta.node.rent.ProgressListener;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.RentedMachines;
import io.omerta.node.rent.Wish;
import io.omerta.node.rent.offer.ImageNotes;
import io.omerta.node.rent.offer.Note;
import io.omerta.node.rent.offer.Offer;
import io.omerta.node.rent.offer.PartFetch;
import io.omerta.node.rent.shell.OutputEnds;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Finds the image that a rental boots from. Without a small image of its own, a consumer uses each provider's on that provider only:
 * a provider can read its VMs anyway, but must not choose what runs elsewhere.
 */
public final class ImageChoice {
    private static final int BUILD_SECONDS_MAX = 600;
    private static final long SMALL_BYTES_MAX = 256 << 20;
    private static final int NOTE_BYTES = 1_000;
    private static final long RESTORE_SECONDS_MIN = 120;
    private static final long RESTORE_BYTES_PER_SECOND_MIN = 16 << 10;

    private final ImageStore images;
    private final ProviderRequests providers;
    private final PartFetch fetch;
    private final SavedImages saved;
    private final CompletableFuture<Path> socket = new CompletableFuture<>();

    ImageChoice(ImageStore images, ProviderRequests providers, PartFetch fetch) {
        this.images = images;
        this.providers = providers;
        this.fetch = fetch;
        this.saved = new SavedImages(images);
    }

    /**
     * The stored image, complete and fit for the VM; empty if the provider's small image is to be used.
     *
     * @throws RentException if neither will do
     */
    Optional<Image> stored(Wish wish) throws IOException {
        Optional<SavedImages.Saved> changed = saved.find(wish.image());
        if (changed.isPresent()) {
            requireRoom(wish, changed.get());
        }
        String name = changed.filter(SavedImages.Saved::usesSmall).isPresent() ? SmallImage.NAME : wish.image();
        String needed = wish.start().architecture();
        Image image = images.find(name).orElse(null);
        if (image == null
                || !(needed.isEmpty() || needed.equals(image.architecture().word()))) {
            if (name.equals(SmallImage.NAME)) {
                return Optional.empty();
            }
            Set<String> names = new TreeSet<>(saved.allNames());
            names.add(SmallImage.NAME);
            throw new RentException(
                    image == null
                            ? "there is no image \"" + name + "\"; the images are: " + String.join(", ", names)
                            : "the image \"" + name + "\" is for "
                                    + image.architecture().word() + ", not " + needed
                                    + "; omit --arch or choose another image");
        }
        if (!image.parts().stream().allMatch(images::has)) {
            throw new RentException("the image \"" + name + "\" is damaged: a part is missing; make it again");
        }
        CloudDisk.requireUsable(images, image, wish.size());
        return Optional.of(image);
    }

    private void requireRoom(Wish wish, SavedImages.Saved image) throws IOException {
        if (!Files.exists(saved.changes(wish.image()))) {
            throw new RentException(
                    "the image \"" + wish.image() + "\" is damaged: its files are missing; save it again");
        }
        if (!wish.start().architecture().equals(image.architecture())) {
            throw new RentException("the image \"" + wish.image() + "\" is for " + image.architecture()
                    + "; omit --arch or choose another image");
        }
        long needed = saved.memoryBytesMin(wish.image(), image);
        if (wish.size().memoryBytes() < needed) {
            throw new RentException(
                    "the files of the image \"" + wish.image() + "\" are kept in the VM's memory; raise --memory to "
                            + Math.ceilDiv(needed, 1 << 20) + " MiB or more");
        }
    }

    /** Names the node's own socket, through which VMs are reached. */
    public void reachVmsThrough(Path file) {
        socket.complete(file);
    }

    boolean isSaved(Wish wish) throws IOException {
        return saved.find(wish.image()).isPresent();
    }

    /** Puts the files of a saved image into its new VM. They reach nothing but its memory. */
    void restore(Rented rented, ProgressListener say) throws IOException {
        Path changes = saved.changes(rented.image());
        long bytes = Files.size(changes);
        say.line("sending the " + Math.ceilDiv(bytes, 1 << 20) + " MiB of saved files");
        String line = SavedImages.restoringLine();
        OutputEnds err = new OutputEnds(NOTE_BYTES);
        try (RentedMachines machines = new RentedMachines(socket.join());
                InputStream in = Files.newInputStream(changes)) {
            long seconds = RESTORE_SECONDS_MIN + bytes / RESTORE_BYTES_PER_SECOND_MIN;
            if (machines.to(rented.id()).use(seconds, shell -> shell.run(line, in, err, output -> {})) != 0) {
                throw new IOException(err.text().strip() + "; if its memory is full, raise --memory");
            }
        } catch (IOException e) {
            throw new RentException("the VM did not take the saved files: " + e.getMessage(), e);
        }
    }

    /** The provider's small image, or one built here if it has none. */
    Image smallFor(Offer offer, ProgressListener say) throws IOException {
        Optional<Image> theirs = providersImage(offer.provider(), say);
        if (theirs.isPresent()) {
            return theirs.get();
        }
        try {
            return DefaultImage.obtain(images, offer.architecture(), step -> {
                try {
                    say.line(step);
                } catch (IOException gone) {
                    throw new UncheckedIOException(gone);
                }
            });
        } catch (UncheckedIOException gone) {
            throw gone.getCause();
        } catch (IOException e) {
            throw new RentException("it has no small image, and none can be built here: " + FileTrouble.describe(e), e);
        }
    }

    /** Empty if it refuses. */
    private Optional<Image> providersImage(PeerId provider, ProgressListener say) throws IOException {
        for (int second = 0; second < BUILD_SECONDS_MAX; second++) {
            Optional<Note> reply;
            try {
                reply = providers.answer(provider, Note.about("image"));
            } catch (RentException refused) {
                return Optional.empty();
            }
            Note answer = reply.orElseThrow(() -> new RentException(providers.silence(provider)));
            if (!answer.about().equals("building")) {
                try {
                    return Optional.of(ImageNotes.read(answer))
                            .filter(image -> image.parts().size() == 2 && image.bytes() <= SMALL_BYTES_MAX);
                } catch (IllegalArgumentException malformed) {
                    return Optional.empty();
                }
            }
            if (second % 10 == 0) {
                say.line("the provider is building its small image, which it does once");
            }
            RentingSteps.pause(TimeUnit.SECONDS.toNanos(1));
        }
        return Optional.empty();
    }

    /** Stores a provider's small image as this node's own. */
    public void fetchSmall(PeerId provider, ProgressListener say) throws IOException {
        Image image = providersImage(provider, say)
                .orElseThrow(() -> new RentException(
                        "this provider has no small image to share; \"omerta machine offers\" lists others"));
        long[] told = {0};
        fetch.all(provider, image, bytes -> {
            if (bytes - told[0] >= 4 << 20) {
                told[0] = bytes;
                say.line("fetched " + (bytes >> 20) + " of " + (image.bytes() >> 20) + " MiB");
            }
        });
        images.name(SmallImage.NAME, image);
    }
}
