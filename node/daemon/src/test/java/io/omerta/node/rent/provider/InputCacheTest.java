package io.omerta.node.rent.provider;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.machine.Image;
import io.omerta.node.machine.ImageStore;
import io.omerta.node.machine.MachineSize;
import io.omerta.node.machine.Order;
import io.omerta.node.rent.offer.InputNotes;
import io.omerta.node.rent.offer.Note;
import io.omerta.node.rent.offer.PartFetch;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InputCacheTest {
    private static final PeerId ANN = PeerId.ofHex("aa".repeat(32));
    private static final PeerId BOB = PeerId.ofHex("bb".repeat(32));
    private static final int BYTES = 1 << 20;
    private static final MachineSize SIZE = new MachineSize(1, 128L << 20);

    @TempDir
    private Path folder;

    private final Map<Hash, Path> originals = new TreeMap<>();
    private final List<Order> running = new ArrayList<>();
    private ImageStore store;
    private Image image;
    private Capacity capacity;
    private InputCache cache;
    private long quotaBytes = 3L * BYTES;
    private long diskBytes = 1L << 30;
    private long sentBytes;

    @BeforeEach
    void open() throws IOException {
        store = new ImageStore(folder.resolve("images"));
        Path part = Files.write(folder.resolve("part"), new byte[9]);
        image = new Image(List.of(store.add(Image.Role.KERNEL, part), store.add(Image.Role.INITRAMFS, part)));
        capacity = new Capacity(2, 8L << 30, () -> diskBytes - storedBytes());
        cache = new InputCache(store, new PartFetch(store, (peer, asked, patience) -> send(asked), () -> 0), capacity);
    }

    private CompletableFuture<byte[]> send(byte[] asked) {
        try {
            Note question = Objects.requireNonNull(Note.read(asked));
            byte[] piece = PartFetch.piece(originals.get(question.hash("hash")), question);
            sentBytes += piece.length;
            return CompletableFuture.completedFuture(piece);
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private long storedBytes() {
        try (Stream<Path> files = Files.list(folder.resolve("images/parts"))) {
            return files.mapToLong(file -> file.toFile().length()).sum() - 9;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Image.Part input(int content) throws IOException {
        byte[] bytes = new byte[BYTES];
        Arrays.fill(bytes, (byte) content);
        Path file = Files.write(folder.resolve("input" + content), bytes);
        originals.put(ImageStore.hash(file), file);
        return new Image.Part(Image.Role.INPUTS, ImageStore.hash(file), BYTES);
    }

    private Order order(PeerId consumer) {
        return new Order(consumer, SIZE, image, "A".repeat(68), Order.ALONE);
    }

    private InputCache.Request admit(PeerId consumer, Image.Part input) {
        return cache.admit(order(consumer), InputNotes.ask(new Note(), input), running, quotaBytes);
    }

    /** What the consumer is told, and how many MiB it has sent. */
    private String reserve(PeerId consumer, Image.Part input) {
        sentBytes = 0;
        InputCache.Request request = admit(consumer, input);
        request.fetch(bytes -> {});
        Note state = request.describe(new Note());
        return (state.text("inputs") + " " + (sentBytes >> 20) + " " + InputNotes.refusal(state)).strip();
    }

    private Path entry(PeerId consumer, Image.Part input) {
        return store.inputsOf(consumer).file(input);
    }

    private void storeDaysAgo(PeerId consumer, Image.Part input, int days) throws IOException {
        assertEquals("stored 1", reserve(consumer, input));
        Files.setLastModifiedTime(
                entry(consumer, input), FileTime.from(Instant.now().minus(Duration.ofDays(days))));
    }

    @Test
    void inputsAreSentOnceAndOnlyIfTheConsumerAsks() throws IOException {
        InputCache.Request plain = cache.admit(order(ANN), new Note(), running, quotaBytes);
        plain.fetch(bytes -> {});
        assertEquals(order(ANN), plain.order());
        assertArrayEquals(new Note().encode(), plain.describe(new Note()).encode());

        assertEquals("stored 1", reserve(ANN, input(1)));
        assertEquals("found 0", reserve(ANN, input(1)));
        Path disk = admit(ANN, input(1)).order().inputsFile(store).orElseThrow();
        assertEquals(-1, Files.mismatch(folder.resolve("input1"), disk));
    }

    @Test
    void anotherConsumerNeitherFindsNorGetsAnEntry() throws IOException {
        Image.Part input = input(1);
        assertEquals("stored 1", reserve(ANN, input));

        assertFalse(store.has(new Image.Part(Image.Role.ROOT, input.hash(), BYTES)), "as a part of an image");
        assertFalse(Files.exists(admit(BOB, input).order().inputsFile(store).orElseThrow()));
        assertEquals("stored 1", reserve(BOB, input));
    }

    @Test
    void aDamagedEntryIsFetchedAgain() throws IOException {
        Image.Part input = input(1);
        reserve(ANN, input);
        for (int length : List.of(BYTES, 5)) {
            Files.write(entry(ANN, input), new byte[length]);
            assertEquals("replaced 1", reserve(ANN, input));
            assertEquals("found 0", reserve(ANN, input));
        }
    }

    @Test
    void inputsThatArriveWrongOrCannotBeWrittenLeaveNothing() throws IOException {
        Image.Part input = input(1);
        Files.write(folder.resolve("input1"), new byte[BYTES]);
        assertTrue(reserve(ANN, input).matches("refused 1 .* its hash does not match"));

        InputCache.Request request = admit(ANN, input(2));
        request.fetch(bytes -> {
            throw new IOException("No space left on device");
        });
        assertEquals(
                "they cannot be stored there: No space left on device",
                InputNotes.refusal(request.describe(new Note())));
        assertEquals(0, storedBytes());
    }

    @Test
    void aRefusalSaysWhy() throws IOException {
        quotaBytes = 0;
        assertTrue(reserve(ANN, input(1)).matches("refused 0 .*machines.input_cache"));
        quotaBytes = BYTES;
        assertEquals(
                "refused 0 it keeps inputs of at most 1 MiB",
                reserve(ANN, new Image.Part(Image.Role.INPUTS, input(1).hash(), BYTES + 1)));
        diskBytes = BYTES - 1;
        assertEquals("refused 0 its disk is full", reserve(ANN, input(1)));
        diskBytes = 1L << 30;
        running.add(admit(BOB, input(1)).order());
        assertEquals("refused 0 its cache has no room now", reserve(ANN, input(1)));
        assertEquals(order(ANN), admit(ANN, input(1)).order());
    }

    @Test
    void theConsumerThatHoldsMostLosesItsOldestEntry() throws IOException {
        storeDaysAgo(BOB, input(1), 3);
        storeDaysAgo(ANN, input(2), 2);
        storeDaysAgo(ANN, input(3), 1);

        assertEquals("stored 1", reserve(ANN, input(4)));

        assertEquals(quotaBytes, storedBytes());
        assertFalse(Files.exists(entry(ANN, input(2))));
    }

    @Test
    void aLoweredQuotaDropsEntriesOnceNoVmUsesThem() throws IOException {
        cache.fit(running, quotaBytes);
        reserve(ANN, input(1));
        reserve(BOB, input(2));
        running.add(admit(ANN, input(1)).order());

        cache.fit(running, 0);
        assertEquals(List.of(true, (long) BYTES), List.of(Files.exists(entry(ANN, input(1))), storedBytes()));
        cache.fit(List.of(), 0);
        assertEquals(0, storedBytes());
    }

    @Test
    void anEntryEndsAfterAWeekOrWhenAVmNeedsTheDisk() throws IOException {
        storeDaysAgo(ANN, input(1), 8);
        storeDaysAgo(ANN, input(2), 6);
        storeDaysAgo(ANN, input(3), 5);
        store.forgetUnused();
        assertEquals(2L * BYTES, storedBytes());

        running.add(admit(ANN, input(2)).order());
        MachineSize withDisk = new MachineSize(1, 128L << 20, 64L << 20);
        diskBytes = withDisk.spentDiskBytes() + BYTES;
        assertEquals("", capacity.makeRoom(new Order(BOB, withDisk, image, "A".repeat(68), 0), running, store));
        assertEquals(List.of(true, (long) BYTES), List.of(Files.exists(entry(ANN, input(2))), storedBytes()));
    }
}
