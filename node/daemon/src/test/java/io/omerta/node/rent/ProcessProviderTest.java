package io.omerta.node.rent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.compute.ProcessMachines;
import io.omerta.node.devnet.Devnet;
import io.omerta.node.devnet.Member;
import io.omerta.node.host.HostClock;
import io.omerta.node.machine.MachineSize;
import io.omerta.node.peer.SessionBook;
import io.omerta.node.rent.api.RentalServices;
import io.omerta.node.rent.offer.OfferTerms;
import io.omerta.node.rent.payment.MeteredPayment;
import io.omerta.node.rent.payment.Payment;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.session.SessionId;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A provider whose machines are processes, and which therefore takes no reservations. */
class ProcessProviderTest {
    @TempDir
    private Path folder;

    private static byte[] bytes(int number) {
        byte[] bytes = new byte[Hash.BYTES];
        Arrays.fill(bytes, (byte) number);
        return bytes;
    }

    private RentalServices open(List<PeerId> consumers) throws IOException {
        OfferTerms terms = new OfferTerms(1, new MachineSize(1, 128L << 20), 2, Credits.MICROS, consumers, List.of());
        return RentalServices.open(
                new RentalServices.Setup(
                        RentalServices.Kind.PROCESS,
                        folder,
                        () -> terms,
                        name -> List.of(),
                        peer -> true,
                        List::of,
                        line -> {}),
                new SessionBook());
    }

    @Test
    void onlyTheConsumersThatItNamesAreServed() throws IOException {
        try (RentalServices office = open(List.of(PeerId.of(bytes(1))))) {
            assertTrue(office.hasRoom(Hash.of(bytes(3)), PeerId.of(bytes(1)), 0));
            assertFalse(office.hasRoom(Hash.of(bytes(4)), PeerId.of(bytes(2)), 0));
        }
    }

    /** A session of a member with the first one. */
    private record Session(Payment payment, Hash id) {
        static Session begin(Devnet devnet, int consumer) {
            Member member = devnet.members().get(consumer);
            Payment payment = new MeteredPayment(member.peer(), peer -> true);
            ByteString salt = ByteString.of(bytes(consumer));
            Hash id = SessionId.of(member.id(), salt, new Sha256Hasher());
            payment.begin(new Payment.Purchase(
                    id, salt, devnet.members().get(0).id(), Credits.MICROS, 2 * Credits.MICROS, false));
            return new Session(payment, id);
        }

        /** How it stands when it has come to a stage, or past it. */
        Payment.Standing at(Payment.Stage stage) throws InterruptedException {
            for (int waited = 0; ; waited++) {
                Payment.Standing standing = payment.standing(id);
                if (standing.stage().compareTo(stage) >= 0) {
                    return standing;
                }
                assertTrue(waited < 6_000, standing::toString);
                Thread.sleep(10);
            }
        }
    }

    @Test
    void aProviderThatStopsTellsItsConsumers() throws Exception {
        try (Devnet devnet = Devnet.found(folder, Devnet.NODES_MIN)) {
            devnet.start(System.err, null, HostClock.system());
            devnet.awaitConnections();
            Session session = Session.begin(devnet, 1);
            assertEquals(
                    Payment.Stage.RUNNING, session.at(Payment.Stage.RUNNING).stage());

            devnet.stop(0);

            assertEquals(
                    "the provider has ended the session",
                    session.at(Payment.Stage.SETTLING).problem());
        }
    }

    @Test
    void nothingIsLockedWhileAllOfItsMachinesAreTaken() throws Exception {
        try (Devnet devnet = Devnet.found(folder, Devnet.NODES_MIN)) {
            Path config = devnet.folders().get(0).config();
            Files.writeString(
                    config,
                    Files.readString(config).replaceFirst("machines: .*", "machines: {kind: process, count: 1}"));
            devnet.start(System.err, null, HostClock.system());
            devnet.awaitConnections();
            assertEquals(
                    Payment.Stage.RUNNING,
                    Session.begin(devnet, 1).at(Payment.Stage.RUNNING).stage());
            assertEquals(
                    new Payment.Standing(Payment.Stage.OVER, "the provider does not serve, or not at this price", 0),
                    Session.begin(devnet, 2).at(Payment.Stage.OVER));
        }
    }

    @Test
    void ofTwoSessionsThatWereOfferedTheLastPlaceOneGetsItUntilItsMachineIsGone() throws IOException {
        ProcessMachines machines = new ProcessMachines(() -> 1);
        Hash first = Hash.of(bytes(1));
        Hash second = Hash.of(bytes(2));
        Path other = Files.createDirectory(folder.resolve("other"));
        machines.create(first, folder);
        try {
            assertThrows(IOException.class, () -> machines.create(second, other));
            machines.remove(second, other);
            assertFalse(machines.hasRoom(second));
        } finally {
            machines.remove(first, folder);
        }
        assertTrue(machines.hasRoom(second));
    }
}
