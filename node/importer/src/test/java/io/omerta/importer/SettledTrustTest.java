package io.omerta.importer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.chain.Block;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.chain.Checkpoint;
import io.omerta.protocol.chain.PeerHead;
import io.omerta.protocol.crypto.HashDomain;
import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.crypto.SimulatedIdentities;
import io.omerta.protocol.machine.SignedBody;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The stored folders of protocol v1 are too young to show any trust. The expected values are those that protocol v1 computed. */
class SettledTrustTest {
    private static final long DAY_MILLIS = 86_400_000;

    private final SimulatedIdentities identities = new SimulatedIdentities(1);
    private final Hasher hasher = new Sha256Hasher();
    private final Signer owner = identities.signer(0);
    private final List<Signer> witnesses =
            IntStream.range(2, 7).mapToObj(identities::signer).toList();
    private Chain chain = Chain.begin(0, owner, hasher);

    @ParameterizedTest
    @CsvSource({"1, 4, 1086, 4057", "2, 12, 33000, 23671", "3, 60, 121297, 107141"})
    void aProviderAndItsWitnessAreTrustedToTheDigit(long seed, int sessions, long ownerMilli, long witnessMilli) {
        PeerId witness = witnesses.get(4).peerId();
        append(new PeerHead(new Checkpoint(witness, 0, Hash.ofWords(0, 0, 0, 0)), 0).toBody(), 0);
        Random random = new Random(seed);
        for (int i = 1; i <= sessions; i++) {
            settle(Hash.ofWords(i, 0, 0, 0), 9L * i * DAY_MILLIS, random);
        }
        List<Block> blocks = chain.blocks(chain.height());
        SettledTrust trust = new SettledTrust(
                new Settlements(new NodeIdentity(owner, hasher, identities.verifier(), ByteString.EMPTY)));

        assertEquals(
                List.of(ownerMilli, witnessMilli), List.of(trust.ownerMilli(blocks), trust.peerMilli(blocks, witness)));
    }

    /** Some sessions are broken off, not attested, or signed by too few. */
    private void settle(Hash id, long millis, Random random) {
        ValueList cabal = ValueList.of(witnesses, Signer::peerId);
        Value payment = new Value.Int(random.nextInt(5_000_000));
        Value none = new Value.Int(0);
        Struct settlement = Struct.of(
                StructShape.of(
                        "Settlement",
                        "session_id",
                        "lock_hash",
                        "consumer",
                        "provider",
                        "witnesses",
                        "provider_checkpoint",
                        "draw_seed",
                        "basis",
                        "evidence_hash",
                        "reason",
                        "paid_seconds",
                        "escrow",
                        "payment",
                        "burn",
                        "refund"),
                id,
                id,
                identities.signer(1).peerId(),
                owner.peerId(),
                cabal,
                id,
                id,
                new Value.EnumMember(random.nextInt(8) == 0 ? "UNATTESTED" : "ATTESTED"),
                id,
                new Value.EnumMember(random.nextInt(3) == 0 ? "VM_DIED" : "COMPLETED_NORMAL"),
                new Value.Int(random.nextInt(40_000)),
                payment,
                payment,
                none,
                none);
        Hash hash = hasher.hash(HashDomain.of("omerta.tuple"), ValueList.of(settlement));
        List<Signer> signers = witnesses.subList(0, Math.min(5, 2 + random.nextInt(8)));
        append(Struct.of(StructShape.of("SESSION_OPENED", "decision_hash", "witnesses"), id, cabal), millis);
        append(
                Struct.of(
                        StructShape.of(Settlements.RECEIVED, "session_id", "settlement", "signatures", "timestamp"),
                        id,
                        settlement,
                        ValueList.of(signers, signer -> share(signer, id, hash, millis - random.nextInt(200_000_000))),
                        new Value.Timestamp(millis)),
                millis);
    }

    private Struct share(Signer witness, Hash session, Hash settlement, long millis) {
        StructShape shape = StructShape.of(
                "SETTLEMENT_SHARE", "session_id", "witness", "settlement_hash", "timestamp", "signature");
        Value[] values = {session, witness.peerId(), settlement, new Value.Timestamp(millis), null};
        StructShape unsigned = StructShape.of(shape.name(), shape.fields().subList(0, 4));
        values[4] = witness.sign(hasher, SignedBody.DOMAIN, unsigned, values);
        return Struct.of(shape, values);
    }

    private void append(Struct body, long millis) {
        chain = chain.append(body, millis, owner, hasher);
    }
}
