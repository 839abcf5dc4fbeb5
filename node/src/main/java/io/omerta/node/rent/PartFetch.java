package io.omerta.node.rent;

import io.omerta.node.machine.Image;
import io.omerta.node.machine.ImageStore;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/** Brings the parts of an image that a provider lacks from its consumer, piece by piece. */
final class PartFetch {
    static final int PIECE_BYTES = 512 << 10;

    private static final int AT_ONCE = 4;
    private static final int TRIES = 3;
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final ImageStore images;
    private final Asking asking;

    PartFetch(ImageStore images, Asking asking) {
        this.images = images;
        this.asking = asking;
    }

    /** Is told how many bytes of the image are there. */
    interface Progress {
        /** @throws IOException if the rest is not wanted */
        void accept(long bytes) throws IOException;
    }

    void all(PeerId from, Image image, Progress progress) throws IOException {
        long there = 0;
        for (Image.Part part : image.parts()) {
            if (!images.has(part)) {
                long before = there;
                images.receive(part, receiver -> {
                    long got = 0;
                    Deque<CompletableFuture<byte[]>> asked = new ArrayDeque<>();
                    long next = 0;
                    while (got < part.bytes()) {
                        for (; asked.size() < AT_ONCE && next * PIECE_BYTES < part.bytes(); next++) {
                            asked.add(ask(from, part, next));
                        }
                        byte[] piece = piece(asked.remove(), from, part, got / PIECE_BYTES);
                        receiver.take(piece);
                        got += piece.length;
                        progress.accept(before + got);
                    }
                });
            }
            there += part.bytes();
            progress.accept(there);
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
                    throw new IOException("the consumer does not have the whole image");
                }
                return piece;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("interrupted", e);
            } catch (ExecutionException silent) {
                if (i == TRIES) {
                    throw new IOException("the consumer does not send the image", silent);
                }
                answer = ask(from, part, number);
            }
        }
    }

    /** Answers such a question, if the part is one that this node has given a name to; null if it is another question. */
    static byte @Nullable [] answer(ImageStore images, Note question) throws IOException {
        Hash part = question.hash("hash");
        if (!question.about().equals("part") || part == null) {
            return null;
        }
        boolean named = images.all().values().stream().anyMatch(image -> image.parts().stream()
                .anyMatch(each -> each.hash().equals(part)));
        long number = question.number("number");
        return named && number >= 0 && number < Image.PART_BYTES_MAX / PIECE_BYTES
                ? images.read(part, number * PIECE_BYTES, PIECE_BYTES)
                : new byte[0];
    }
}
