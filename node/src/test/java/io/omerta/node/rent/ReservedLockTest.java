package io.omerta.node.rent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.devnet.Member;
import io.omerta.node.devnet.TestNetwork;
import io.omerta.node.machine.Guests;
import io.omerta.node.machine.Image;
import io.omerta.node.machine.ImageStore;
import io.omerta.node.machine.MachineSize;
import io.omerta.node.rent.api.RentalServices;
import io.omerta.node.rent.offer.ImageNotes;
import io.omerta.node.rent.offer.Note;
import io.omerta.node.rent.offer.OfferTerms;
import io.omerta.node.rent.payment.MeteredPayment;
import io.omerta.node.rent.payment.Payment;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.session.SessionId;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** A lock belongs to the reservation of its own session, whatever else its consumer has reserved. Each test has its own consumer. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ReservedLockTest {
    private static final String NOT_SERVED = "the provider does not serve, or not at this price";
    private static final long MEMORY = 128L << 20;
    private static final long CREDIT = Credits.MICROS;

    private final List<String> log = new CopyOnWriteArrayList<>();
    private volatile long price;
    private TestNetwork network;
    private RentalServices office;
    private Image image;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        Guests.qemu();
        ImageStore images = new ImageStore(folder.resolve("images"));
        Path part = Files.write(folder.resolve("part"), new byte[9]);
        image = new Image(List.of(images.add(Image.Role.KERNEL, part), images.add(Image.Role.INITRAMFS, part)));
        network = new TestNetwork(folder, Map.of());
        office = network.startProvider(
                0,
                new RentalServices.Setup(
                        RentalServices.Kind.QEMU,
                        folder,
                        () -> new OfferTerms(8, new MachineSize(1, MEMORY), 2, price, List.of(), List.of()),
                        name -> List.of(),
                        peer -> true,
                        List::of,
                        log::add));
        for (int node = 1; node < TestNetwork.NODES; node++) {
            network.start(node);
        }
        network.admit();
    }

    @AfterAll
    void stop() throws Exception {
        if (network != null) {
            network.close();
        }
    }

    /** One session of a consumer. */
    private final class Request {
        private final Member consumer;
        private final Payment payment;
        private final ByteString salt;
        private final Hash session;

        Request(int node, int number) {
            consumer = network.members.get(node);
            payment = new MeteredPayment(consumer.peer(), peer -> true);
            salt = ByteString.of(new byte[] {(byte) number});
            session = SessionId.of(consumer.id(), salt, new Sha256Hasher());
        }

        private Note ask(Note question) {
            byte[] answer = office.answered(
                    consumer.id(), question.with("session", session).encode());
            return Objects.requireNonNull(Note.read(answer));
        }

        Request reservedAt(long microsPerHour) throws InterruptedException {
            price = microsPerHour;
            List<Hash> parts = image.parts().stream().map(Image.Part::hash).toList();
            Note answer = ask(ImageNotes.letKeep(Note.about("reserve"), parts) // so the provider's copies serve
                    .with("parts", ImageNotes.of(image))
                    .with("ssh", "A".repeat(68))
                    .with("cpus", 1)
                    .with("memory", MEMORY)
                    .with("seconds", 3_600)
                    .with("micros_per_hour", microsPerHour));
            assertEquals("", answer.refusal());
            await(() -> ask(Note.about("state")).text("state").equals("reserved"));
            return this;
        }

        void begin(long amountMicros, long microsPerHour) {
            payment.begin(new Payment.Purchase(
                    session, salt, network.members.get(0).id(), amountMicros, microsPerHour, false));
        }

        Payment.Standing lock(long amountMicros, long microsPerHour) throws InterruptedException {
            begin(amountMicros, microsPerHour);
            await(() -> payment.standing(session).stage() != Payment.Stage.LOCKING);
            return payment.standing(session);
        }

        Value lockedRate() {
            Value lock = consumer.peer()
                    .book()
                    .machine(new SessionKey(ShippedTransactions.MONEY_LOCK.id(), session, "Consumer"))
                    .orElseThrow()
                    .variable("lock");
            return Objects.requireNonNull(((Struct) Objects.requireNonNull(lock)).get("rate"));
        }
    }

    private static void await(BooleanSupplier condition) throws InterruptedException {
        for (int waited = 0; !condition.getAsBoolean(); waited++) {
            assertTrue(waited < 6_000, "nothing happens");
            Thread.sleep(10);
        }
    }

    @Test
    void aReservationForOneSessionLetsNoOtherLockMoney() throws InterruptedException {
        new Request(1, 1).reservedAt(CREDIT);

        assertEquals(new Payment.Standing(Payment.Stage.OVER, NOT_SERVED, 0), new Request(1, 2).lock(CREDIT, CREDIT));
    }

    @Test
    void eachOfTwoRequestsIsLockedAtThePriceOfItsOwnReservation() throws InterruptedException {
        Request dear = new Request(2, 1).reservedAt(3 * CREDIT);
        Request cheap = new Request(2, 2).reservedAt(CREDIT);
        price = 2 * CREDIT;

        assertEquals("", dear.lock(3 * CREDIT, 3 * CREDIT).problem());
        assertEquals(new Value.Int(3 * CREDIT), dear.lockedRate());
        assertEquals("", cheap.lock(CREDIT, CREDIT).problem());
        assertEquals(new Value.Int(CREDIT), cheap.lockedRate());
    }

    @Test
    void aLockLastsAsManyHoursAsAreOfferedAndNoMore() throws InterruptedException {
        assertEquals(
                NOT_SERVED,
                new Request(3, 1).reservedAt(CREDIT).lock(3 * CREDIT, CREDIT).problem());
        assertEquals(
                Payment.Stage.LOCKED,
                new Request(3, 2).reservedAt(CREDIT).lock(2 * CREDIT, CREDIT).stage());
    }

    @Test
    void aLockForLessThanAMinuteIsTurnedAway() throws InterruptedException {
        Request small = new Request(4, 1).reservedAt(6 * CREDIT);
        small.begin(CREDIT / 10 - 1, 6 * CREDIT);

        await(() -> log.stream().anyMatch(line -> line.endsWith("is refused: it pays for less than a minute"))
                || small.payment.standing(small.session).stage() != Payment.Stage.LOCKING);
        assertEquals(
                Payment.Stage.LOCKING, small.payment.standing(small.session).stage());
    }
}
