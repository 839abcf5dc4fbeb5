package io.omerta.node.devnet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.rent.payment.MeteredPayment;
import io.omerta.node.rent.payment.Payment;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.session.SessionId;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VanishedConsumerTest {
    private static final int CONSUMER = 1;
    private static final int PROVIDER = 2;

    @TempDir
    private Path folder;

    private long machines() throws IOException {
        try (Stream<Path> files = Files.list(folder.resolve("machines-" + PROVIDER))) {
            return files.filter(Files::isDirectory).count();
        }
    }

    @Test
    void itsMachineIsDeletedAndItsSessionClosed() throws Exception {
        Value second = new Value.Int(1_000);
        try (TestNetwork network = new TestNetwork(
                folder,
                Map.of(
                        "AHEAD_MAX",
                        new Value.Int(2_000),
                        "RECEIPT_EVERY",
                        second,
                        "PAUSE_MAX",
                        second,
                        "PAUSED_EVERY",
                        second,
                        "LAST_WAIT",
                        second))) {
            for (int node = 0; node < TestNetwork.NODES; node++) {
                network.start(node);
            }
            network.admit();
            ByteString salt = ByteString.of(new byte[32]);
            Hash session = SessionId.of(network.members.get(CONSUMER).id(), salt, new Sha256Hasher());
            Payment payment = new MeteredPayment(network.members.get(CONSUMER).peer(), peer -> true);
            payment.begin(new Payment.Purchase(
                    session, salt, network.members.get(PROVIDER).id(), 2_000_000, 2_000_000, false));
            Owners owners = new Owners(network.members, 120_000);
            owners.awaitState(
                    CONSUMER, new SessionKey(ShippedTransactions.METERING.id(), session, "Consumer"), "METERED");
            assertEquals(1, machines());
            assertTrue(payment.made(session).isPresent(), "the consumer knows the machine's key");
            network.stop(CONSUMER);
            owners.awaitState(
                    PROVIDER,
                    new SessionKey(ShippedTransactions.CLOSING_V3.id(), session, "Provider"),
                    "CLOSED",
                    "DONE");
            assertEquals(
                    new Value.EnumMember("UNPAID"),
                    owners.variable(
                            PROVIDER,
                            new SessionKey(ShippedTransactions.METERING.id(), session, "Provider"),
                            "reason"));
            for (int waited = 0; machines() > 0; waited++) {
                assertTrue(waited < 1_200, "the machine is still there");
                Thread.sleep(100);
            }
            assertEquals(List.of(), network.failures);
        }
    }
}
