package io.omerta.node.rent.offer;

import io.omerta.node.machine.Image;
import io.omerta.node.machine.ImageStore;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Brings the parts of an image that a provider lacks from its consumer, piece by piece, and once for all machines that need them. */
public final class PartFetch {
    public static final int PIECE_BYTES = 512 << 10;

    private static final int AT_ONCE_MAX = 4;
    private static final int TRIES = 3;
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    /** After so much silence the image is given up. */
    public static final long SILENCE_NANOS_MAX = TRIES * PATIENCE.toNanos();

    /** One more piece is asked for at once if one takes less; else they would only wait for each other, until patience is over. */
    private static final long QUICK_NANOS = 4_000_000_000L;

    private static final long LOOK_MILLIS = 100;

    private record Origin(PeerId consumer, Hash part) {}

    private record Question(CompletableFuture<byte[]> answer, long askedAt) {}

    /** A part that is on its way. */
    private static final class Coming {
        final CountDownLatch over = new CountDownLatch(1);
        final AtomicLong bytes = new AtomicLong();
    }

    /** By consumer, too: one that sends nothing holds up nobody else. */
    private final Map<Origin, Coming> coming = new ConcurrentHashMap<>();

    private final ImageStore images;
    private final Asking asking;
    private final LongSupplier nanos;

    public PartFetch(ImageStore images, Asking asking, LongSupplier nanos) {
        this.nanos = nanos;
        this.images = images;
        this.asking = asking;
    }

    /** Is told how many bytes of the image are there. */
    public interface Progress {
        /** @throws IOException if the rest is not wanted */
        void accept(long bytes) throws IOException;
    }

    public void all(PeerId from, Image image, Progress progress) throws IOException {
        all(from, image, images, progress);
    }

    public void all(PeerId from, Image image, ImageStore into, Progress progress) throws IOException {
        long there = 0;
        for (Image.Part part : image.parts()) {
            long before = there;
            one(from, part, into, bytes -> progress.accept(before + bytes));
            there += part.bytes();
            progress.accept(there);
        }
    }

    /** Brings a part into a store, unless it is there. */
    public void one(PeerId from, Image.Part part, ImageStore into, Progress progress) throws IOException {
        boolean isThere = into.has(part);
        while (!isThere) {
            isThere = bring(from, part, into, progress);
        }
    }

    /** Fetches a part, or waits for the end of another attempt to; gives whether it is there then. */
    private boolean bring(PeerId from, Image.Part part, ImageStore into, Progress progress) throws IOException {
        Origin origin = new Origin(from, part.hash());
        Coming mine = new Coming();
        Coming earlier = coming.putIfAbsent(origin, mine);
        if (earlier != null) {
            watch(earlier, progress);
            return into.has(part);
        }
        try {
            if (!into.has(part)) {
                into.receive(
                        part,
                        receiver -> fetch(from, part, piece -> {
                            receiver.take(piece);
                            progress.accept(mine.bytes.addAndGet(piece.length));
                        }));
            }
            return true;
        } finally {
            coming.remove(origin);
            mine.over.countDown();
        }
    }

    private static void watch(Coming part, Progress progress) throws IOException {
        try {
            long told = 0;
            while (!part.over.await(LOOK_MILLIS, TimeUnit.MILLISECONDS)) {
                if (part.bytes.get() > told) {
                    told = part.bytes.get();
                    progress.accept(told);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    private void fetch(PeerId from, Image.Part part, ImageStore.Receiver receiver) throws IOException {
        Deque<Question> asked = new ArrayDeque<>();
        int atOnce = 1;
        long next = 0;
        for (long number = 0; number * PIECE_BYTES < part.bytes(); number++) {
            for (; asked.size() < atOnce && next * PIECE_BYTES < part.bytes(); next++) {
                asked.add(new Question(ask(from, part, next), nanos.getAsLong()));
            }
            Question oldest = asked.remove();
            byte[] piece = piece(oldest.answer(), from, part, number);
            boolean quick = nanos.getAsLong() - oldest.askedAt() < QUICK_NANOS;
            atOnce = quick ? Math.min(AT_ONCE_MAX, atOnce + 1) : Math.max(1, atOnce - 1);
            receiver.take(piece);
        }
    }

    private CompletableFuture<byte[]> ask(PeerId from, Image.Part part, long number) {
        return asking.ask(
                from,
                Note.about("part")
                        .with("hash", part.hash())
                        .with("number", number)
                        .encode(),
                PATIENCE);
    }

    private byte[] piece(CompletableFuture<byte[]> asked, PeerId from, Image.Part part, long number)
            throws IOException {
        long expected = Math.min(PIECE_BYTES, part.bytes() - number * PIECE_BYTES);
        CompletableFuture<byte[]> answer = asked;
        for (int i = 1; ; i++) {
            try {
                byte[] piece = answer.get();
                if (piece.length != expected) {
                    throw new IOException("the sender does not have the whole " + part.whole());
                }
                return piece;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("interrupted", e);
            } catch (ExecutionException silent) {
                if (i == TRIES) {
                    throw new IOException("the sender does not send the " + part.whole(), silent);
                }
                answer = ask(from, part, number);
            }
        }
    }

    /** Answers such a question, if the part is one that this node has given a name to; null if it is another question. */
    public static byte @Nullable [] answer(ImageStore images, Note question) throws IOException {
        return question.about().equals("part") ? answer(images, images.all().values(), question) : null;
    }

    /** The same for the parts of some images. */
    public static byte @Nullable [] answer(ImageStore images, Collection<Image> shared, Note question)
            throws IOException {
        Hash part = question.hash("hash");
        if (!question.about().equals("part") || part == null) {
            return null;
        }
        boolean named = shared.stream().anyMatch(image -> image.parts().stream()
                .anyMatch(each -> each.hash().equals(part)));
        return named && isPiece(question) ? images.read(part, offset(question), PIECE_BYTES) : new byte[0];
    }

    /** The piece of a file that such a question asks for. */
    public static byte[] piece(Path file, Note question) throws IOException {
        return isPiece(question) ? ImageStore.read(file, offset(question), PIECE_BYTES) : new byte[0];
    }

    private static boolean isPiece(Note question) {
        return question.number("number") >= 0 && question.number("number") < Image.PART_BYTES_MAX / PIECE_BYTES;
    }

    private static long offset(Note question) {
        return question.number("number") * PIECE_BYTES;
    }
}
