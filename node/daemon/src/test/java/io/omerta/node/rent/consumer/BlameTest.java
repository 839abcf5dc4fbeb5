package io.omerta.node.rent.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.egress.NoNetwork;
import io.omerta.node.machine.Image;
import io.omerta.node.machine.ImageStore;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.Wish;
import io.omerta.node.rent.offer.ImageNotes;
import io.omerta.node.rent.offer.Note;
import io.omerta.node.rent.payment.Payment;
import io.omerta.node.rent.payment.ProviderFaults;
import io.omerta.node.swarm.Blame;
import io.omerta.node.swarm.ProviderRecords;
import io.omerta.node.swarm.ProviderRisks;
import io.omerta.node.swarm.TestRisks;
import io.omerta.node.tunnel.Tunnels;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A consumer on protocol v3 has one provider, whose VM does not start or ends early. */
class BlameTest implements Payment {
    private static final Rented VM = HeardNoticesTest.VM;
    private static final PeerId PROVIDER = VM.provider();
    private static final String LEFT = "the provider has ended the session";
    private static final long MINUTE = 60_000;

    @TempDir
    Path folder;

    private final Tunnels tunnels = new Tunnels((to, message) -> {});
    private ConsumerService consumer;
    private ProviderRisks risks;
    private Image image;
    private volatile Standing standing = new Standing(Stage.RUNNING, "", 0);
    private volatile Optional<HoldUp> holdUp = Optional.empty();
    private volatile long nowMillis;

    /** What follows once the consumer says that the VM boots. */
    private Runnable atBoot = () -> {};

    @Override
    public void begin(Purchase purchase) {}

    @Override
    public Standing standing(Hash session) {
        return standing;
    }

    @Override
    public Optional<HoldUp> holdUp(Hash session) {
        return holdUp;
    }

    @Override
    public void end(Hash session) {}

    private void open() throws IOException {
        ImageStore images = new ImageStore(folder.resolve("images"));
        Path file = Files.write(folder.resolve("part"), new byte[1]);
        image = new Image(List.of(images.add(Image.Role.KERNEL, file), images.add(Image.Role.INITRAMFS, file)));
        images.name("mine", image);
        consumer = new ConsumerService(
                new ConsumerService.Ports(
                        PeerId.ofHex("5e".repeat(32)),
                        this,
                        (peer, question, patience) -> CompletableFuture.completedFuture(
                                answer(Note.read(question)).encode()),
                        () -> List.of(PROVIDER),
                        peer -> "",
                        tunnels,
                        NoNetwork.ofConsumer(),
                        () -> nowMillis),
                images,
                folder);
        risks = TestRisks.open(folder, () -> nowMillis, System.err::println);
        consumer.providerRecords().follow(() -> TestRisks.preference(risks));
    }

    private Note answer(Note question) {
        return switch (question.about()) {
            case "offers" -> Note.about("offer")
                    .with("free", 1)
                    .with("cpus", 1)
                    .with("memory", 1L << 30)
                    .with("hours", 24)
                    .with("micros_per_hour", 1_000_000);
            case "image" -> ImageNotes.write(Note.about("image"), image);
            default -> Note.about("state").with("state", "reserved");
        };
    }

    @AfterEach
    void close() {
        consumer.close();
        tunnels.close();
    }

    private void pass(long millis, List<PeerId> neighbours) {
        for (long end = nowMillis + millis; nowMillis < end; ) {
            nowMillis += 10_000;
            risks.round(neighbours);
        }
    }

    private void run(long millis) throws IOException {
        VM.write(folder);
        open();
        pass(millis, List.of(PROVIDER));
        consumer.rentals().look();
    }

    private Blame end(String problem) {
        standing = new Standing(Stage.SETTLING, problem, 0);
        holdUp = Optional.empty();
        consumer.rentals().look();
        return TestRisks.blame(risks, PROVIDER);
    }

    private Blame ofJob(boolean isSilent) {
        return RentalRatings.ofJob(consumer.rentals().rental(VM), isSilent, nowMillis);
    }

    private Blame request(String name, String expected) {
        String said = assertThrows(
                        RentException.class,
                        () -> consumer.request(Wish.of(name), line -> {
                            if (RentingSteps.locked(line).isPresent()) {
                                atBoot.run();
                            }
                        }))
                .getMessage();
        assertTrue(said.contains(expected), said);
        return TestRisks.blame(risks, PROVIDER);
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '`',
            value = {
                "the provider has ended the session, 10, PUBLIC, PUBLIC",
                "`" + ProviderFaults.HALTED + "`, 10, PRIVATE, PUBLIC",
                "`" + FreeRental.OVER + "`, 10, PRIVATE, PUBLIC",
                "the locked amount is spent, 10, PRIVATE, PRIVATE",
                "``, 10, PRIVATE, PRIVATE",
                "the locked amount is spent, 60, NONE, NONE",
                "``, 60, NONE, NONE"
            })
    void everyEarlyEndCountsButOnlyWhatTheOwnerCannotHaveCausedIsPublished(
            String problem, long minutes, Blame alone, Blame inJob) throws IOException {
        run(minutes * MINUTE);

        assertEquals(alone, end(problem));
        assertEquals(inJob, ofJob(false));
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '`',
            value = {"``, NONE, 1", "`" + ProviderFaults.HALTED + "`, PRIVATE, 0"})
    void aReleaseCompletesASessionUnlessItsVmHadEndedBefore(String problem, Blame blame, long completed)
            throws IOException {
        run(0);
        standing = new Standing(Stage.SETTLING, problem, 0);

        consumer.rentals().release(VM);

        assertEquals(blame, TestRisks.blame(risks, PROVIDER));
        assertEquals(
                completed,
                consumer.providerRecords().of(ProviderRecords.id(PROVIDER)).completed());
    }

    @ParameterizedTest
    @CsvSource({
        "false, 0, NONE",
        "false, 9, NONE",
        "false, 11, PUBLIC",
        "true, 0, NONE",
        "true, 9, NONE",
        "true, 11, PUBLIC"
    })
    void aConsumerThatWasSuspendedOrCutOffBlamesNobodyForTenMinutes(boolean isCutOff, long minutesSince, Blame blame)
            throws IOException {
        run(MINUTE);
        if (isCutOff) {
            pass(20 * MINUTE, List.of());
        } else {
            nowMillis += 20 * MINUTE;
        }
        pass(minutesSince * MINUTE, List.of(PROVIDER));

        assertEquals(blame, end(LEFT));
    }

    @Test
    void anEndAtATrustLimitIsNoFailure() throws IOException {
        holdUp = Optional.of(new HoldUp("the witnesses are off", false));
        run(MINUTE);
        assertEquals(Blame.NONE, ofJob(true));

        assertEquals(Blame.NONE, end(LEFT));
        assertEquals(Blame.NONE, ofJob(true));
    }

    @Test
    void aJobComplainsOfASilentVmButNotOfFailingCommands() throws IOException {
        run(MINUTE);

        assertEquals(List.of(Blame.PUBLIC, Blame.PRIVATE), List.of(ofJob(true), ofJob(false)));
    }

    @ParameterizedTest
    @CsvSource({"too few witnesses are connected, NONE", "the provider does not answer, PRIVATE"})
    void aFailedLockIsNeverPublished(String problem, Blame blame) throws IOException {
        open();
        standing = new Standing(Stage.OVER, problem, 0);

        assertEquals(blame, request("small", problem));
    }

    @Test
    void aStartThatWaitsAtATrustLimitIsNoFailure() throws IOException {
        open();
        standing = new Standing(Stage.LOCKED, "", 0);
        atBoot = () -> holdUp = Optional.of(new HoldUp("the witnesses are off", false));

        assertEquals(Blame.NONE, request("small", "the witnesses are off"));
    }

    @ParameterizedTest
    @CsvSource({"small, 0, PUBLIC", "small, 20, NONE", "mine, 0, NONE"})
    void aFailedBootIsPublishedAtOnceOnlyForTheProvidersOwnImageAndAConsumerThatStayedAwake(
            String name, long minutesAsleep, Blame blame) throws IOException {
        open();
        standing = new Standing(Stage.LOCKED, "", 0);
        atBoot = () -> {
            nowMillis += minutesAsleep * MINUTE;
            standing = new Standing(Stage.SETTLING, "no boot", 0);
        };

        assertEquals(blame, request(name, "no boot"));
    }
}
