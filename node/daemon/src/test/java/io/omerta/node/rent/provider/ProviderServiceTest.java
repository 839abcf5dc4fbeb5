package io.omerta.node.rent.provider;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.availability.Availability;
import io.omerta.node.compute.ProcessMachines;
import io.omerta.node.compute.Rentals;
import io.omerta.node.container.ContainerStart;
import io.omerta.node.machine.Image;
import io.omerta.node.machine.ImageStore;
import io.omerta.node.machine.MachineSize;
import io.omerta.node.machine.Order;
import io.omerta.node.machine.QemuCheck;
import io.omerta.node.machine.QemuMachines;
import io.omerta.node.platform.Architecture;
import io.omerta.node.rent.offer.Audience;
import io.omerta.node.rent.offer.HourlyPrice;
import io.omerta.node.rent.offer.ImageNotes;
import io.omerta.node.rent.offer.Note;
import io.omerta.node.rent.offer.Offer;
import io.omerta.node.rent.offer.OfferTerms;
import io.omerta.node.rent.offer.PartFetch;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Value;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProviderServiceTest {
    private static final PeerId CONSUMER = peer(1);
    private static final PeerId OTHER = peer(2);
    private static final Hash SESSION = Hash.of(peer(3).toByteArray());
    private static final long MEMORY = 256L << 20;

    @TempDir
    private Path folder;

    private final AtomicReference<OfferTerms> terms =
            new AtomicReference<>(new OfferTerms(1, new MachineSize(2, MEMORY), 2, 2_000_000, List.of(), List.of()));
    private ImageStore theirs;
    private ImageStore mine;
    private Image image;
    private List<Hash> cached = List.of();
    private Rentals rentals;
    private long disk = 1L << 30;
    private volatile boolean isSilent;
    private ProviderService landlord;

    private static PeerId peer(int number) {
        byte[] key = new byte[PeerId.BYTES];
        key[0] = (byte) number;
        return PeerId.of(key);
    }

    @BeforeEach
    void open() throws IOException {
        theirs = new ImageStore(folder.resolve("theirs"));
        mine = new ImageStore(folder.resolve("mine"));
        byte[] kernel = new byte[3_000_000];
        new Random(1).nextBytes(kernel);
        Path file = Files.write(folder.resolve("kernel"), kernel);
        image = new Image(List.of(
                theirs.add(Image.Role.KERNEL, file), theirs.add(Image.Role.INITRAMFS, Files.write(file, new byte[9]))));
        theirs.name("small", image);
        rentals = new Rentals(new ProcessMachines(), folder.resolve("machines"), peer -> true, line -> {});
        landlord = new ProviderService(
                terms::get,
                new QemuCheck("qemu", "7.2", true),
                mine,
                (peer, question, patience) -> {
                    if (isSilent) {
                        return new CompletableFuture<>();
                    }
                    try {
                        Note asked = Note.read(question);
                        assertNotNull(asked);
                        return CompletableFuture.completedFuture(PartFetch.answer(theirs, asked));
                    } catch (IOException e) {
                        return CompletableFuture.failedFuture(e);
                    }
                },
                new Capacity(2, 4 * MEMORY, () -> disk));
        landlord.open(rentals, session -> "", () -> new QemuMachines.Speed("kvm", 1_500));
    }

    @AfterEach
    void close() throws IOException {
        landlord.close();
        rentals.close();
    }

    private Note reserve(Hash session, long cpus, long seconds, long microsPerHour) throws IOException {
        return reserve(CONSUMER, session, cpus, seconds, microsPerHour);
    }

    private Note reserve(PeerId from, Hash session, long cpus, long seconds, long microsPerHour) throws IOException {
        Note answer = landlord.answer(
                from,
                ImageNotes.letKeep(Note.about("reserve"), cached)
                        .with("session", session)
                        .with("parts", ImageNotes.of(image))
                        .with("ssh", "A".repeat(68))
                        .with("cpus", cpus)
                        .with("memory", MEMORY)
                        .with("seconds", seconds)
                        .with("micros_per_hour", microsPerHour));
        assertNotNull(answer);
        return answer;
    }

    private String state(PeerId asking) throws IOException {
        Note answer = landlord.answer(asking, Note.about("state").with("session", SESSION));
        assertNotNull(answer);
        return answer.refusal() + answer.text("state");
    }

    @Test
    void theImageComesPieceByPieceBeforeAnyMoney() throws Exception {
        assertEquals("reserved", reserve(SESSION, 1, 3_600, 2_000_000).about());
        while (!state(CONSUMER).equals("reserved")) {
            assertEquals("fetching", state(CONSUMER));
            Thread.sleep(5);
        }
        for (Image.Part part : image.parts()) {
            assertArrayEquals(
                    Files.readAllBytes(theirs.file(part)),
                    Files.readAllBytes(
                            mine.seenBy(landlord.order(SESSION).orElseThrow()).file(part)));
        }
        assertEquals("it knows no such session of yours", state(OTHER));
        assertEquals("", landlord.refusesAmount(SESSION, 2_000_000));
        assertEquals("", trouble(CONSUMER, SESSION));
    }

    @ParameterizedTest
    @CsvSource({
        "3, 3600, 2000000, 'its VMs have at most 2 processors and 256 MiB'",
        "1, 7201, 2000000, its sessions last at most 2 h",
        "1, 3600, 1999999, its price is 2 credits an hour",
        "0, 3600, 2000000, a VM has at least 1 processor and 128 MiB"
    })
    void whatIsNotOfferedIsRefusedWithTheReason(long cpus, long seconds, long rate, String reason) throws IOException {
        assertEquals(reason, reserve(SESSION, cpus, seconds, rate).refusal());
    }

    @Test
    void thereAreNoMoreMachinesThanOffered() throws IOException {
        assertEquals("", reserve(SESSION, 1, 3_600, 2_000_000).refusal());
        assertEquals(
                "all of its VMs are taken",
                reserve(Hash.of(OTHER.toByteArray()), 1, 3_600, 2_000_000).refusal());
        terms.set(new OfferTerms(1, new MachineSize(1, MEMORY), 1, 1, List.of(OTHER), List.of()));
        assertEquals(
                "it does not serve you",
                reserve(Hash.of(OTHER.toByteArray()), 1, 3_600, 2_000_000).refusal());
    }

    @Test
    void aLockIsOnlyForWhatWasPromised() throws Exception {
        assertFalse(landlord.awaits(SESSION, CONSUMER, 1_000));
        awaitImage(CONSUMER, SESSION);

        assertFalse(landlord.awaits(SESSION, OTHER, 1_000));
        assertEquals(OptionalLong.of(2_000_000), landlord.promisedPrice(SESSION, CONSUMER));
        assertEquals("it pays for less than a minute", landlord.refusesAmount(SESSION, 33_333));
    }

    private String trouble(PeerId consumer, Hash session) throws IOException {
        return landlord.answer(consumer, Note.about("state").with("session", session))
                .text("trouble");
    }

    @Test
    void whatIsPromisedCountsAgainstTheComputer() throws IOException {
        Order order = new Order(CONSUMER, new MachineSize(1, MEMORY, 600L << 20), image, "A".repeat(68), Order.ALONE);
        Capacity capacity = new Capacity(1, 4 * MEMORY, () -> disk);
        assertEquals("", capacity.refusal(order, List.of(), mine));
        assertEquals(
                "it has 404 MiB of disk left, and this VM with its image needs 620",
                capacity.refusal(order, List.of(order), mine));
        assertEquals(
                "it has 164 MiB of memory left for VMs, and this one needs 430",
                capacity.refusal(order, List.of(order, order), mine));
        assertEquals(1, capacity.limit(new MachineSize(8, MEMORY)).cpus());
    }

    private Offer offer() throws IOException {
        Note answer = landlord.answer(CONSUMER, Note.about("offers"));
        assertNotNull(answer);
        return Offer.of(OTHER, answer, 0, true);
    }

    @Test
    void anOfferNamesTheSmallestLock() throws IOException {
        assertEquals(60, offer().lockSeconds());
    }

    @Test
    void anOfferNamesNoMoreThanTheComputerHas() throws IOException {
        terms.set(new OfferTerms(9, new MachineSize(2, 64L << 30, 1L << 40), 2, 2_000_000, List.of(), List.of()));
        assertEquals(850L << 20, offer().memoryBytes());
        assertEquals(1_007L << 20, offer().scratchBytes());
        assertTrue(new MachineSize(1, MEMORY, offer().scratchBytes()).spentDiskBytes() <= disk);
        assertEquals(3, offer().free());

        reserve(SESSION, 1, 3_600, 2_000_000);
        disk = 70 << 20;
        assertEquals(1, offer().free());
        assertEquals(0, offer().scratchBytes());
    }

    @Test
    void onlyItsConsumerGivesAReservationBack() throws Exception {
        reserve(SESSION, 1, 3_600, 2_000_000);
        while (state(CONSUMER).equals("fetching")) {
            Thread.sleep(5);
        }
        assertFalse(landlord.awaits(SESSION, OTHER, 0));
        landlord.answer(OTHER, Note.about("cancel").with("session", SESSION));
        assertTrue(landlord.awaits(SESSION, CONSUMER, 0));
        landlord.answer(CONSUMER, Note.about("cancel").with("session", SESSION));
        assertFalse(landlord.awaits(SESSION, CONSUMER, 0));
        assertTrue(landlord.order(SESSION).isEmpty());
    }

    @Test
    void theProviderItselfRefusesACloudImageThatNamesAnotherFile() throws Exception {
        byte[] header = ByteBuffer.allocate(512)
                .putInt(0x514649fb)
                .putInt(3)
                .putLong(200)
                .array();
        image = new Image(List.of(theirs.add(Image.Role.CLOUD, Files.write(folder.resolve("cloud"), header))));
        theirs.name("cloud", image);
        reserve(SESSION, 1, 3_600, 2_000_000);
        while (state(CONSUMER).equals("fetching")) {
            Thread.sleep(5);
        }
        assertTrue(trouble(CONSUMER, SESSION).startsWith("the cloud image has content in another file"));
    }

    private void awaitImage(PeerId from, Hash session) throws Exception {
        assertEquals("reserved", reserve(from, session, 1, 3_600, 2_000_000).about());
        while (!landlord.awaits(session, from, 1_000)) {
            Thread.sleep(5);
        }
    }

    private void cancel(PeerId from, Hash session) throws IOException {
        assertNotNull(landlord.answer(from, Note.about("cancel").with("session", session)));
    }

    /** The sizes of the parts that the provider has after it has tidied up. */
    private List<Long> stored() throws IOException {
        landlord.forgetPrivateParts();
        try (Stream<Path> parts = Files.list(folder.resolve("mine/parts"))) {
            return parts.map(part -> part.toFile().length()).sorted().toList();
        }
    }

    @Test
    @Timeout(60)
    void onlyThePartsThatAConsumerLetsItKeepOutlastTheLastVm() throws Exception {
        terms.set(new OfferTerms(2, new MachineSize(2, MEMORY), 2, 2_000_000, List.of(), List.of()));
        cached = List.of(image.parts().get(1).hash());
        Hash second = Hash.of(OTHER.toByteArray());
        awaitImage(CONSUMER, SESSION);
        awaitImage(CONSUMER, second);

        cancel(CONSUMER, SESSION);
        assertEquals(List.of(9L, 3_000_000L), stored());
        assertEquals(List.of(mine.file(image.parts().get(1))), mine.unused(List.of()));

        cancel(CONSUMER, second);
        while (stored().size() > 1) {
            Thread.sleep(5);
        }
        assertEquals(List.of(9L), stored());
    }

    @Test
    @Timeout(60)
    void aPrivatePartServesNoOtherConsumerAndIsGoneAfterACrash() throws Exception {
        terms.set(new OfferTerms(2, new MachineSize(2, MEMORY), 2, 2_000_000, List.of(), List.of()));
        awaitImage(CONSUMER, SESSION);
        theirs.remove("small");
        Hash second = Hash.of(OTHER.toByteArray());
        cached = image.parts().stream().map(Image.Part::hash).toList();

        reserve(OTHER, second, 1, 3_600, 2_000_000);
        while (trouble(OTHER, second).isEmpty()) {
            Thread.sleep(5);
        }

        assertEquals("the sender does not have the whole image", trouble(OTHER, second));
        assertEquals(List.of(9L, 3_000_000L), stored());
        new ImageStore(folder.resolve("mine")).forgetHalfReceived();
        assertEquals(List.of(), stored());
    }

    @Test
    void anImageMayBeKeptOnlyIfItWasStoredSo() throws IOException {
        theirs.name("asked", image, ContainerStart.NONE, true);
        Path earlier = folder.resolve("theirs/small.json");
        Files.writeString(earlier, Files.readString(earlier).replaceFirst("\"cached_by_providers\"[^,]*,", ""));
        assertFalse(Files.readString(earlier).contains("cached"));

        assertEquals(2, theirs.cachedParts("asked", image).size());
        assertEquals(Optional.of(image), theirs.find("small"));
        assertEquals(List.of(), theirs.cachedParts("small", image));
    }

    @Test
    void oldPartsAreDroppedUnlessANameLeadsToThem() throws IOException {
        Path old = theirs.file(theirs.add(Image.Role.ROOT, Files.write(folder.resolve("old"), new byte[1])));
        Path recent = theirs.file(theirs.add(Image.Role.ROOT, Files.write(folder.resolve("recent"), new byte[2])));
        Files.setLastModifiedTime(old, FileTime.fromMillis(0));
        Files.setLastModifiedTime(theirs.file(image.parts().get(0)), FileTime.fromMillis(0));
        theirs.forgetUnused();
        assertFalse(Files.exists(old));
        assertTrue(Files.exists(recent) && theirs.isSound(image));
    }

    @Test
    void aDamagedImageIsNoImage() throws Exception {
        byte[] kernel = Files.readAllBytes(theirs.file(image.parts().get(0)));
        Files.write(theirs.file(image.parts().get(0)), new byte[3_000_000]);
        reserve(SESSION, 1, 3_600, 2_000_000);
        while (state(CONSUMER).equals("fetching")) {
            Thread.sleep(5);
        }
        assertEquals("failed", state(CONSUMER));
        assertEquals("a part of the image is damaged: its hash does not match", trouble(CONSUMER, SESSION));
        Files.write(theirs.file(image.parts().get(0)), kernel);
        assertEquals(
                "", reserve(Hash.of(OTHER.toByteArray()), 1, 3_600, 2_000_000).refusal(), "its place is free again");
    }

    @Test
    void imagesOfEarlierMachinesGiveWayToTheNextOneTheOldestFirst() throws IOException {
        List<Image.Part> earlier = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            earlier.add(mine.add(Image.Role.CLOUD, Files.write(folder.resolve("part"), new byte[2_000_000 + i])));
            Files.setLastModifiedTime(mine.file(earlier.get(i)), FileTime.fromMillis(1_000L * i));
        }
        mine.name("own", new Image(List.of(earlier.get(0))));
        Capacity full = new Capacity(
                1,
                4 * MEMORY,
                () -> 2_000_000
                        * earlier.stream()
                                .filter(part -> !Files.exists(mine.file(part)))
                                .count());
        Order order = new Order(CONSUMER, new MachineSize(1, MEMORY), image, "A".repeat(68), Order.ALONE);
        Order tooLarge = new Order(CONSUMER, new MachineSize(1, MEMORY, 1L << 30), image, "A".repeat(68), Order.ALONE);

        assertTrue(full.makeRoom(tooLarge, List.of(), mine).startsWith("it has 5 MiB of disk left"));
        assertEquals(3, mine.unused(List.of()).size(), "nothing is dropped in vain");
        assertEquals("", full.makeRoom(order, List.of(), mine));

        assertEquals(
                List.of(true, false, false, true),
                earlier.stream().map(part -> Files.exists(mine.file(part))).toList());
    }

    @Test
    @Timeout(30)
    void reservationsThatWereGivenBackHoldUpNobodyAndAreNotKeptWithoutEnd() throws Exception {
        isSilent = true;
        for (int i = 0; i < 300; i++) {
            Hash session = Hash.of(
                    ByteBuffer.allocate(Hash.BYTES).putInt(3 << 24).putInt(i).array());
            assertEquals("", reserve(session, 1, 3_600, 2_000_000).refusal());
            landlord.answer(CONSUMER, Note.about("cancel").with("session", session));
        }
        assertEquals("it knows no such session of yours", state(CONSUMER), "of the first one");

        isSilent = false;
        reserve(SESSION, 1, 3_600, 2_000_000);

        while (state(CONSUMER).equals("fetching")) {
            Thread.sleep(5);
        }
        assertEquals("reserved", state(CONSUMER));
    }

    @Test
    void theSizeSetsThePriceAndAnOfferNamesThatOfTheLargestVm() throws IOException {
        terms.set(new OfferTerms(
                1,
                new MachineSize(2, 2 * MEMORY),
                2,
                new HourlyPrice(100, 10, 5),
                Audience.ALL,
                List.of(),
                true,
                Availability.ALWAYS));
        assertEquals(123, offer().microsPerHour());
        assertEquals(
                "its price is 0.000112 credits an hour",
                reserve(SESSION, 1, 3_600, 111).refusal());
        assertEquals("", reserve(SESSION, 1, 3_600, 123).refusal());
        assertEquals(112, landlord.promisedPrice(SESSION, CONSUMER).orElseThrow());
    }

    @Test
    void noSessionOutlastsTheProvidersHours() throws Exception {
        terms.set(terms.get().during(new Availability("", 1_800)));
        assertEquals(
                "it closes in 30 min", reserve(SESSION, 1, 1_801, 2_000_000).refusal());
        reserve(SESSION, 1, 1_800, 2_000_000);
        while (state(CONSUMER).equals("fetching")) {
            Thread.sleep(5);
        }
        assertTrue(landlord.awaits(SESSION, CONSUMER, 1_800_000));
        assertFalse(landlord.awaits(SESSION, CONSUMER, 3_600_000));
    }

    @Test
    void aProviderOnArm64SaysSoAndRefusesOtherImages() throws IOException {
        landlord.close();
        landlord = new ProviderService(
                terms::get,
                new QemuCheck("qemu", "7.2", true, true, Architecture.ARM64),
                mine,
                (peer, question, patience) -> new CompletableFuture<>(),
                new Capacity(2, 4 * MEMORY, () -> disk));
        landlord.open(rentals, session -> "", () -> new QemuMachines.Speed("", 0));
        assertEquals(Architecture.ARM64, offer().architecture());
        assertEquals(
                "it runs arm64, and the image is for amd64",
                reserve(SESSION, 1, 3_600, 2_000_000).refusal());
    }

    private void lendFreeTo(Audience audience) {
        terms.set(new OfferTerms(
                1, new MachineSize(2, MEMORY), 2, HourlyPrice.flat(0), audience, List.of(), true, Availability.ALWAYS));
    }

    @Test
    void aStrangerGetsNoFreeVm() throws IOException {
        lendFreeTo(new Audience(Optional.empty(), List.of(), false, OTHER::equals));
        Note question = Note.about("offers").with("leases", Value.Bool.TRUE);

        assertEquals(
                OfferTerms.ONLY_MEMBERS, landlord.answer(CONSUMER, question).refusal());
        assertEquals(OfferTerms.ONLY_MEMBERS, reserve(SESSION, 1, 3_600, 0).refusal());
        assertEquals(OfferTerms.ONLY_MEMBERS, reserve(SESSION, 1, 3_600, 5).refusal());
        assertTrue(landlord.answer(OTHER, question).truth("lease"));
    }

    @ParameterizedTest
    @CsvSource({"admitted", "free_for", "consumers"})
    void aFreeVmGoesToWhomTheStewardOrTheOwnerHasNamed(String how) throws IOException {
        List<String> named = List.of(CONSUMER.toHex());
        lendFreeTo(new Audience(
                Optional.of(named).filter(peers -> how.equals("consumers")),
                how.equals("free_for") ? named : List.of(),
                false,
                peer -> how.equals("admitted")));

        assertEquals("", reserve(SESSION, 1, 3_600, 0).refusal());
    }
}
