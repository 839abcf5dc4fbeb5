package io.omerta.node.rent.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.omerta.node.machine.MachineSize;
import io.omerta.node.rent.LoneTenant;
import io.omerta.node.rent.Wish;
import io.omerta.node.rent.offer.Note;
import io.omerta.node.rent.offer.Offer;
import io.omerta.node.rent.payment.Payment;
import io.omerta.node.rent.payment.ProviderFaults;
import io.omerta.node.swarm.Fleet;
import io.omerta.node.swarm.Preference;
import io.omerta.node.swarm.ProviderRecords;
import io.omerta.node.tunnel.Tunnels;
import io.omerta.protocol.job.ProviderOrder;
import io.omerta.protocol.job.ProviderRecord;
import io.omerta.protocol.rental.BalancePrice;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobFleetTest {
    private static final PeerId PEER = PeerId.of(new byte[PeerId.BYTES]);
    private static final Hash SESSION = Hash.of(new byte[Hash.BYTES]);
    private static final MachineSize SIZE = new MachineSize(1, 256L << 20);

    private static final Payment.Standing PAID = new Payment.Standing(Payment.Stage.OVER, "it has halted", 7);
    private static final Payment.Standing UNKNOWN = new Payment.Standing(Payment.Stage.LOCKING, "", 0);

    /** Every session stands alike. */
    private record Alike(Payment.Standing all) implements Payment {
        @Override
        public void begin(Purchase purchase) {}

        @Override
        public Standing standing(Hash session) {
            return all;
        }

        @Override
        public void end(Hash session) {}
    }

    private static ConsumerService tenant(Path folder, Tunnels tunnels, Payment.Standing all) throws IOException {
        return LoneTenant.in(folder, PeerId.ofHex("5e".repeat(32)), new Alike(all), tunnels);
    }

    @Test
    void aBillOutlastsItsSessionInTheJournalAndATornOneIsNone(@TempDir Path folder) throws IOException {
        Rented rented =
                new Rented(SESSION, PEER, "small", SIZE, 1, 3_600, List.of(), "", 0, System.currentTimeMillis(), "");
        rented.write(folder);
        try (Tunnels tunnels = new Tunnels((to, message) -> {})) {
            try (ConsumerService first = tenant(folder, tunnels, PAID)) {
                first.rentals().look();
            }
            try (ConsumerService second = tenant(folder, tunnels, UNKNOWN)) {
                assertEquals(PAID, second.rentals().standing(rented));
            }
            Files.writeString(folder.resolve(SESSION.toHex() + ".bill"), "{\"paid_micros\":1");
            try (ConsumerService third = tenant(folder, tunnels, UNKNOWN)) {
                assertEquals(UNKNOWN, third.rentals().standing(rented));
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"1, false", "60, true"})
    void aLockThatIsNeverHeardOfAgainIsLost(long minutesAgo, boolean lost, @TempDir Path folder) throws IOException {
        long since = System.currentTimeMillis() - minutesAgo * 60_000;
        Rented rented = new Rented(SESSION, PEER, "small", SIZE, 1, 3_600, List.of(), "", 0, since, "");
        rented.write(folder);
        try (Tunnels tunnels = new Tunnels((to, message) -> {});
                ConsumerService tenant = tenant(folder, tunnels, UNKNOWN)) {
            tenant.rentals().look();

            assertEquals(lost, tenant.rentals().isLost(rented));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "``|1|0",
                "the VM has ended by itself, or its provider's node has stopped|0|0",
                "the provider has got no receipts for longer than a VM may pause|0|0",
                "the provider has ended the session|0|1"
            })
    void anEarlyEndCountsAgainstTheProviderOnlyIfItPointsThere(
            String problem, long completed, long failures, @TempDir Path folder) throws IOException {
        new Rented(SESSION, PEER, "small", SIZE, 1, 3_600, List.of(), "", 0, System.currentTimeMillis(), "")
                .write(folder);
        try (Tunnels tunnels = new Tunnels((to, message) -> {});
                ConsumerService tenant =
                        tenant(folder, tunnels, new Payment.Standing(Payment.Stage.SETTLING, problem, 0))) {
            tenant.rentals().look();
            tenant.rentals().look();
            ProviderRecord record = tenant.providerRecords().of(ProviderRecords.id(PEER));
            assertEquals(List.of(completed, failures), List.of(record.completed(), record.failures()));
        }
    }

    @Test
    void aVmIsFoundByTheStartOfItsIdInCapitals(@TempDir Path folder) throws IOException {
        Hash session = Hash.ofHex("ab".repeat(32));
        new Rented(session, PEER, "small", SIZE, 1, 3_600, List.of(), "", 0, System.currentTimeMillis(), "")
                .write(folder);
        try (Tunnels tunnels = new Tunnels((to, message) -> {});
                ConsumerService tenant = tenant(folder, tunnels, new Payment.Standing(Payment.Stage.SETTLING, "", 0))) {
            assertEquals(session, tenant.rentals().find("ABAB").session());
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "60, 0"})
    void releasingASilentVmDoesNotProveItsProvider(long silentSeconds, long completed, @TempDir Path folder)
            throws IOException {
        Rented rented =
                new Rented(SESSION, PEER, "small", SIZE, 1, 3_600, List.of(), "", 0, System.currentTimeMillis(), "");
        rented.write(folder);
        try (Tunnels tunnels = new Tunnels((to, message) -> {});
                ConsumerService tenant = tenant(folder, tunnels, new Payment.Standing(Payment.Stage.SETTLING, "", 0))) {
            tenant.rentals().tenancy(rented.id()).aliveAt = System.nanoTime() - silentSeconds * 1_000_000_000;

            tenant.rentals().release(rented);

            assertEquals(
                    new ProviderRecord(completed, 0, 0, 0, 0),
                    tenant.providerRecords().of(ProviderRecords.id(PEER)));
        }
    }

    @Test
    void whatAMachineHasCostCountsForAsLongAsItsJobIsKept(@TempDir Path folder) throws IOException {
        long twoDaysAgo = System.currentTimeMillis() - 2 * 86_400_000;
        new Rented(SESSION, PEER, "small", SIZE, 1, 3_600, List.of("none"), "abc", 0, twoDaysAgo, "").write(folder);
        try (Tunnels tunnels = new Tunnels((to, message) -> {});
                ConsumerService tenant = tenant(folder, tunnels, PAID)) {
            JobFleet fleet = new JobFleet(
                    tenant, folder.resolve("socket"), new Wish(List.of(), "small", SIZE, 3_600, 1, List.of(), "abc"));
            tenant.rentals().remember("abc"::equals);
            tenant.rentals().look();
            assertEquals(1_007, fleet.spentMicros(), "with the fee of its lock");
            assertEquals(List.of(), tenant.rentals().list(), "it is listed for a day");
            tenant.rentals().remember(network -> false);
            tenant.rentals().look();
            assertFalse(Files.exists(Rented.file(folder, SESSION)));
            assertFalse(Files.exists(folder.resolve(SESSION.toHex() + ".bill")));
        }
    }

    @Test
    void everyVmThatFailsAfterItsLockCountsWithTheFee(@TempDir Path folder) throws IOException {
        for (String session : List.of("01", "02", "03")) {
            long now = System.currentTimeMillis();
            new Rented(Hash.ofHex(session.repeat(32)), PEER, "small", SIZE, 1, 3_600, List.of(), "abc", 0, now, "")
                    .write(folder);
        }
        try (Tunnels tunnels = new Tunnels((to, message) -> {});
                ConsumerService tenant = tenant(folder, tunnels, new Payment.Standing(Payment.Stage.OVER, "", 0))) {
            JobFleet fleet =
                    new JobFleet(tenant, folder, new Wish(List.of(), "small", SIZE, 3_600, 1, List.of(), "abc"));

            assertEquals(3_000, fleet.spentMicros());
            assertEquals(
                    List.of(0L, 3_000L),
                    List.of(fleet.cost().micros(), fleet.cost().feesMicros()));
        }
    }

    @Test
    void aRentalFitsALimitWithTheFeesOfItsLocks(@TempDir Path folder) throws IOException {
        Note note = Note.about("offer")
                .with("micros_per_hour", 3_600_000) // a second costs as much as a fee
                .with("free", 1)
                .with("cpus", 1)
                .with("memory", 1L << 30)
                .with("hours", 1)
                .with("renews", Value.Bool.TRUE)
                .with("lock_seconds", 60);
        Offer offer = Offer.of(PEER, note, 0, true);
        try (Tunnels tunnels = new Tunnels((to, message) -> {});
                ConsumerService tenant = tenant(folder, tunnels, PAID)) {
            JobFleet hour = new JobFleet(tenant, folder, Wish.of("small").lasting(3_600));
            JobFleet renewed = new JobFleet(tenant, folder, Wish.of("small").lasting(7_200));

            assertEquals(List.of(new Fleet.Place(PEER, 1, 3_601_000, 61_000, false)), hour.places(List.of(offer)));
            assertEquals(3_600, hour.secondsFor(offer, 3_601_000));
            assertEquals(3_599, hour.secondsFor(offer, 3_600_000));
            assertEquals(60, hour.secondsFor(offer, 61_000));
            assertEquals(7_263_000, renewed.places(List.of(offer)).get(0).micros(), "three locks, and a minute ahead");
            assertEquals(7_200, renewed.secondsFor(offer, 7_263_000));
            assertEquals(7_137, renewed.secondsFor(offer, 7_200_000));
            assertEquals(3_600, renewed.secondsFor(offer, 3_610_000));
        }
    }

    @Test
    void withAGrantAHaltedVmCountsAndALongRentalKeepsItsPriceLimit(@TempDir Path folder) throws IOException {
        Rented rented =
                new Rented(SESSION, PEER, "small", SIZE, 5, 7_200, List.of(), "", 0, System.currentTimeMillis(), "");
        Wish wish = Wish.of("small").atMost(9);
        try (Tunnels tunnels = new Tunnels((to, message) -> {});
                ConsumerService tenant = tenant(
                        folder, tunnels, new Payment.Standing(Payment.Stage.SETTLING, ProviderFaults.HALTED, 0))) {
            assertEquals(5, tenant.renewalLimitMicros(wish, rented));
            tenant.providerRecords()
                    .follow(() -> new Preference(ProviderOrder.ADMITTED_FIRST, any -> true, BalancePrice.START));

            tenant.rentals().begin(rented, 3_600, tenant.renewalLimitMicros(wish, rented)).hasBooted = true;
            tenant.rentals().look();

            assertEquals(9, RentalState.read(folder, rented).current.microsPerHourMax());
            assertEquals(
                    1, tenant.providerRecords().of(ProviderRecords.id(PEER)).failures());
        }
    }
}
