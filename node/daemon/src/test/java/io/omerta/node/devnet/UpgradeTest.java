package io.omerta.node.devnet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.peer.NetworkTerms;
import io.omerta.node.rent.payment.MeteredPayment;
import io.omerta.node.rent.payment.Payment;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.session.SessionId;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.session.SessionRefusal;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The members of a network of version 1 are upgraded while one of them uses a machine. */
class UpgradeTest {
    private static final int CONSUMER = 1;
    private static final int PROVIDER = 2;
    private static final long GRANT = 1_000_000_000;

    @TempDir
    Path folder;

    @Test
    void aSessionOfVersionOneEndsByItsRulesAndNoOtherBegins() throws Exception {
        try (TestNetwork network = new TestNetwork(
                folder,
                signers -> FirstFounding.of(
                        signers,
                        GRANT,
                        FirstParameters.ofTransactions(),
                        new Sha256Hasher(),
                        System.currentTimeMillis()))) {
            for (int node = 0; node < TestNetwork.NODES; node++) {
                network.start(node);
            }
            Owners owners = new Owners(network.members, 120_000);
            for (Member member : network.members) {
                owners.await(
                        member.name() + " knows all others",
                        () -> Owners.look(member, peer -> network.members.stream()
                                .allMatch(other -> other == member || peer.knows(other.id()) >= 0)));
            }
            Hash session = lock(network, owners, (byte) 1);
            SessionKey used = new SessionKey("01", session, "Consumer");
            owners.awaitState(PROVIDER, new SessionKey("01", session, "Provider"), "VM_RUNNING");
            owners.awaitState(CONSUMER, used, "CONNECTED");

            NetworkTerms before = network.founding.terms();
            network.agreeOn(NetworkTerms.of(
                    before.parameters(),
                    before.grantsMicros(),
                    before.start(),
                    new NetworkTerms.Metered(new TreeMap<>(), before.grantsMicros())));
            for (int node = 0; node < TestNetwork.NODES; node++) {
                network.stop(node);
            }
            // The provider has lost its machine, and tells so once in five minutes: the others should be there.
            for (int node : List.of(0, CONSUMER, 3, 4, 5, 6, PROVIDER)) {
                network.start(node);
            }

            owners.awaitState(CONSUMER, new SessionKey("02", session, "Consumer"), "SETTLED");
            owners.awaitState(PROVIDER, new SessionKey("02", session, "Provider"), "SETTLED");
            Struct settlement =
                    (Struct) owners.variable(CONSUMER, new SessionKey("02", session, "Consumer"), "settlement");
            long paid = number(settlement, "payment");
            assertEquals(300_000_000, paid + number(settlement, "burn") + number(settlement, "refund"));
            PeerId provider = network.members.get(PROVIDER).id();
            long income = Owners.look(network.members.get(PROVIDER), peer -> peer.incomeMicros(provider));
            assertEquals(GRANT + paid, income);
            assertEquals(
                    income,
                    Owners.look(
                                    network.members.get(PROVIDER),
                                    peer -> peer.v1().settledIncomes().holdingsMicros())
                            .get(provider));

            lock(network, owners, (byte) 2);
            owners.await("a second one is refused", () -> network.members
                    .get(CONSUMER)
                    .peer()
                    .book()
                    .refusals()
                    .containsKey(SessionRefusal.OVER.label()));

            // The money of version 2 is what the terms have granted, and it can be used at once.
            for (Member member : network.members) {
                long free = Owners.look(
                        member, peer -> peer.money().orElseThrow().counted().freeMicros(provider));
                assertEquals(GRANT, free, member.name());
            }
            ByteString salt = ByteString.of(new byte[] {3});
            Hash next = SessionId.of(network.members.get(CONSUMER).id(), salt, new Sha256Hasher());
            new MeteredPayment(network.members.get(CONSUMER).peer(), peer -> true)
                    .begin(new Payment.Purchase(next, salt, provider, 2_000_000, 2_000_000, false));
            owners.awaitState(CONSUMER, new SessionKey("01@2", next, "Consumer"), "METERED");
            assertTrue(network.failures.isEmpty(), () -> network.failures.toString());
        }
    }

    private static long number(Struct struct, String field) {
        return ((Value.Int) Objects.requireNonNull(struct.get(field))).value();
    }

    private static Hash lock(TestNetwork network, Owners owners, byte number) throws StepFailedException {
        ByteString salt = ByteString.of(new byte[] {number});
        Hash session = SessionId.of(network.members.get(CONSUMER).id(), salt, new Sha256Hasher());
        owners.trigger(
                CONSUMER,
                new SessionKey("00", session, "Consumer"),
                "initiate_lock",
                salt,
                network.members.get(PROVIDER).id(),
                new Value.Int(300_000_000),
                new Value.Int(3_600_000_000L));
        return session;
    }
}
