package io.omerta.node.rent.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.egress.NoNetwork;
import io.omerta.node.machine.ImageStore;
import io.omerta.node.machine.MachineSize;
import io.omerta.node.rent.offer.Note;
import io.omerta.node.rent.offer.NoticeNotes;
import io.omerta.node.rent.payment.Payment;
import io.omerta.node.swarm.ProviderRecords;
import io.omerta.node.tunnel.Tunnels;
import io.omerta.protocol.rental.Notice;
import io.omerta.protocol.rental.Notice.Reason;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A consumer with one running VM hears from its provider. */
class HeardNoticesTest implements Payment {
    private static final PeerId PROVIDER = PeerId.ofHex("b0".repeat(32));
    private static final PeerId SELF = PeerId.ofHex("5e".repeat(32));
    static final Rented VM = new Rented(
            Hash.of(new byte[Hash.BYTES]),
            PROVIDER,
            "small",
            new MachineSize(1, 256L << 20),
            1,
            3_600,
            List.of(),
            "",
            0,
            0,
            "");

    private final Tunnels tunnels = new Tunnels((to, message) -> {});
    private ConsumerService consumer;
    private Standing standing = new Standing(Stage.RUNNING, "", 0);
    private long nowMillis;
    private boolean stoppedPaying;

    @Override
    public void begin(Purchase purchase) {}

    @Override
    public Standing standing(Hash session) {
        return standing;
    }

    @Override
    public void end(Hash session) {
        stoppedPaying = true;
    }

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        VM.write(folder);
        consumer = new ConsumerService(
                new ConsumerService.Ports(
                        SELF,
                        this,
                        (peer, question, patience) -> new CompletableFuture<>(),
                        List::of,
                        peer -> "",
                        tunnels,
                        NoNetwork.ofConsumer(),
                        () -> nowMillis),
                new ImageStore(folder.resolve("images")),
                folder);
    }

    @AfterEach
    void close() {
        consumer.close();
        tunnels.close();
    }

    /** @param reason empty for a withdrawal */
    private Note tell(PeerId from, String reason, long seconds) {
        return consumer.rentals()
                .noticed(
                        from,
                        Note.about("notice")
                                .with("machine", VM.session())
                                .with("reason", reason)
                                .with("ends_in_seconds", seconds));
    }

    private void lookAt(long millis) {
        nowMillis = millis;
        consumer.rentals().look();
    }

    @Test
    void onlyTheVmsProviderCanGiveNotice() {
        assertFalse(tell(SELF, "owner", 5).refusal().isEmpty());
        assertEquals(Optional.empty(), consumer.rentals().notice(VM));
        assertEquals(NoticeNotes.HEARD, tell(PROVIDER, "a later word", -7).about());
        assertEquals(
                Optional.of(new Notice(Reason.OWNER, 0)), consumer.rentals().notice(VM));
    }

    @Test
    void aTurnCanBeWithdrawnOrCutShortButAnUrgentNoticeStays() {
        tell(PROVIDER, "turn", Long.MAX_VALUE);
        tell(PROVIDER, "", 0);
        assertEquals(Optional.empty(), consumer.rentals().notice(VM));
        tell(PROVIDER, "turn", 900);
        tell(PROVIDER, "stop", 25);
        tell(PROVIDER, "turn", 900);
        tell(PROVIDER, "stop", 24);
        tell(PROVIDER, "", 0);
        assertEquals(
                Optional.of(new Notice(Reason.STOP, 25_000)), consumer.rentals().notice(VM));
    }

    @Test
    void aConsumerStopsPayingAtTheEndOfTheNoticeWithoutAnotherWord() {
        tell(PROVIDER, "owner", 25);
        lookAt(24_000);
        assertFalse(stoppedPaying);
        lookAt(25_000);
        assertTrue(stoppedPaying);
    }

    @ParameterizedTest
    @CsvSource({"owner, 10, 0", "turn, 900, 0", "turn, 10, 1", "'', 10, 1"})
    void anEndIsAFailureUnlessANoticeExplainsIt(String reason, long endSeconds, long failures) {
        tell(PROVIDER, reason, 900);
        standing = new Standing(Stage.SETTLING, "the provider has ended the session", 0);
        lookAt(endSeconds * 1_000);
        assertEquals(
                failures,
                consumer.providerRecords().of(ProviderRecords.id(PROVIDER)).failures());
        assertEquals(
                failures == 0,
                consumer.rentals().standing(VM).problem().startsWith("it ended after a notice, because"));
    }
}
