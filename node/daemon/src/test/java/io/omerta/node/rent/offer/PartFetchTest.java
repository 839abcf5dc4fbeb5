package io.omerta.node.rent.offer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.machine.Image;
import io.omerta.node.machine.ImageStore;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PartFetchTest {
    private static final PeerId CONSUMER = PeerId.of(new byte[PeerId.BYTES]);
    private static final int PIECES = 12;

    @TempDir
    private Path folder;

    private final AtomicInteger asked = new AtomicInteger();
    private ImageStore theirs;
    private ImageStore mine;
    private Image image;

    @BeforeEach
    void open() throws IOException {
        theirs = new ImageStore(folder.resolve("theirs"));
        mine = new ImageStore(folder.resolve("mine"));
        Path file = Files.write(folder.resolve("part"), new byte[(PIECES - 1) * PartFetch.PIECE_BYTES]);
        image = new Image(List.of(
                theirs.add(Image.Role.KERNEL, file), theirs.add(Image.Role.INITRAMFS, Files.write(file, new byte[9]))));
        theirs.name("small", image);
    }

    private CompletableFuture<byte[]> answer(PeerId from, byte[] question, Duration patience) {
        asked.incrementAndGet();
        try {
            return CompletableFuture.completedFuture(
                    PartFetch.answer(theirs, Objects.requireNonNull(Note.read(question))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @ParameterizedTest
    @CsvSource({"0, 4", "20, 1"})
    void asManyPiecesAreAskedForAtOnceAsComeQuickly(long secondsForEach, int atOnce) throws IOException {
        AtomicLong nanos = new AtomicLong();
        AtomicLong most = new AtomicLong();
        PartFetch fetch = new PartFetch(mine, this::answer, () -> nanos.addAndGet(secondsForEach * 1_000_000_000));

        fetch.all(
                CONSUMER,
                image,
                bytes -> most.accumulateAndGet(asked.get() - (bytes - 1) / PartFetch.PIECE_BYTES, Math::max));

        assertEquals(atOnce, most.get());
        assertTrue(image.parts().stream().allMatch(mine::has));
    }

    @ParameterizedTest
    @CsvSource({"false, 0", "true, 1"})
    void machinesShareOneFetchUnlessItsOwnIsGivenBack(boolean givenBack, int askedTwice) throws Exception {
        PartFetch fetch = new PartFetch(mine, this::answer, System::nanoTime);
        CountDownLatch watches = new CountDownLatch(1);
        FutureTask<Boolean> second = new FutureTask<>(() -> {
            fetch.all(CONSUMER, image, bytes -> watches.countDown());
            return true;
        });
        FutureTask<Boolean> first = new FutureTask<>(() -> {
            fetch.all(CONSUMER, image, bytes -> {
                if (bytes == PartFetch.PIECE_BYTES) {
                    new Thread(second).start();
                    await(watches);
                }
                if (givenBack) {
                    throw new IOException("given back");
                }
            });
            return true;
        });

        first.run();

        assertTrue(second.get());
        if (givenBack) {
            assertThrows(ExecutionException.class, first::get);
        } else {
            assertTrue(first.get());
        }
        assertEquals(PIECES + askedTwice, asked.get());
        assertTrue(image.parts().stream().allMatch(mine::has));
    }

    private static void await(CountDownLatch latch) throws IOException {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IOException(e);
        }
    }
}
