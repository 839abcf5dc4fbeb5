package io.omerta.importer;

import io.omerta.protocol.chain.Block;
import io.omerta.protocol.crypto.HashDomain;
import io.omerta.protocol.machine.SignedBody;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Reads the settlements of protocol v1 from the blocks of its consumers and providers. */
final class Settlements {
    private static final int WITNESSES_MAX = 64;
    private static final int QUORUM_MIN = 3;
    private static final int QUORUM_PERCENT = 67;

    static final String PAID = "BALANCE_UNLOCK";
    static final String RECEIVED = "PAYMENT_RECEIVED";

    private static final HashDomain TUPLE = HashDomain.of("omerta.tuple");

    /**
     * One that a quorum of its witnesses has signed.
     *
     * @param lock hash of the decision by which the escrow was locked
     * @param isAbandoned whether the provider broke the session off
     * @param timeMillis the lower median of what the signers say
     */
    record Settlement(
            Hash session,
            Hash lock,
            PeerId consumer,
            PeerId provider,
            Set<PeerId> witnesses,
            Set<PeerId> signers,
            boolean isAttested,
            boolean isAbandoned,
            long paidSeconds,
            long paymentMicros,
            long burnMicros,
            long timeMillis) {}

    private final TransactionSpec transaction = OldTransactions.settlement();
    private final SignedBody share = new SignedBody(Objects.requireNonNull(transaction.message("SETTLEMENT_SHARE"))
            .body()
            .shape());
    private final NodeIdentity checker;

    Settlements(NodeIdentity checker) {
        this.checker = checker;
    }

    /** Empty for any other block, and for a settlement that no quorum has signed. */
    Optional<Settlement> in(Block block) {
        Struct body = block.body();
        if (!List.of(PAID, RECEIVED).contains(block.type())
                || transaction.codec(block.type()).check(body) != null) {
            return Optional.empty();
        }
        Struct fields = (Struct) Fields.of(body, "settlement");
        Hash session = (Hash) Fields.of(fields, "session_id");
        TreeSet<PeerId> witnesses = new TreeSet<>(Fields.peers(Fields.of(fields, "witnesses")));
        if (witnesses.isEmpty() || witnesses.size() > WITNESSES_MAX || !session.equals(Fields.of(body, "session_id"))) {
            return Optional.empty();
        }
        Map<PeerId, Long> signedMillis = signedMillis(body, fields, witnesses);
        long escrow = Fields.number(fields, "escrow");
        long payment = Fields.number(fields, "payment");
        long burn = Fields.number(fields, "burn");
        if (signedMillis.size() < Math.max(QUORUM_MIN, (QUORUM_PERCENT * witnesses.size() + 99) / 100)
                || payment > escrow
                || burn > escrow - payment
                || Fields.number(fields, "refund") != escrow - payment - burn) {
            return Optional.empty();
        }
        return Optional.of(new Settlement(
                session,
                (Hash) Fields.of(fields, "lock_hash"),
                (PeerId) Fields.of(fields, "consumer"),
                (PeerId) Fields.of(fields, "provider"),
                witnesses,
                signedMillis.keySet(),
                !((Value.EnumMember) Fields.of(fields, "basis")).name().equals("UNATTESTED"),
                fields.get("reason") instanceof Value.EnumMember reason
                        && List.of("PROVIDER_VOLUNTARY", "VM_DIED").contains(reason.name()),
                Fields.number(fields, "paid_seconds"),
                payment,
                burn,
                signedMillis.values().stream().sorted().toList().get((signedMillis.size() - 1) / 2)));
    }

    private Map<PeerId, Long> signedMillis(Struct body, Struct settlement, Set<PeerId> witnesses) {
        Hash hash = checker.hasher().hash(TUPLE, ValueList.of(settlement));
        Map<PeerId, Long> signed = new TreeMap<>();
        for (Struct each : ((ValueList) Fields.of(body, "signatures")).elements(Struct.class)) {
            PeerId witness = (PeerId) Fields.of(each, "witness");
            if (Fields.of(body, "session_id").equals(each.get("session_id"))
                    && hash.equals(Fields.of(each, "settlement_hash"))
                    && witnesses.contains(witness)
                    && !signed.containsKey(witness)
                    && share.isSignedBy(witness, each, checker.hasher(), checker.verifier())) {
                signed.put(witness, ((Value.Timestamp) Fields.of(each, "timestamp")).millis());
            }
        }
        return signed;
    }
}
