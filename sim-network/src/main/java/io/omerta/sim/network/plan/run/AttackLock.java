package io.omerta.sim.network.plan.run;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.statement.MoneyForms;
import io.omerta.protocol.money.statement.StatementWriter;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A lock that the attacker has signed, with the witnesses' signatures that it has so far. */
final class AttackLock {
    final MoneyLock lock;

    /** Those whom the previous lock requires. */
    final List<PeerId> witnesses;

    private final StatementWriter owner;
    private final Struct unsigned;
    private final Map<PeerId, Struct> signatures = new TreeMap<>();

    AttackLock(Members members, Struct unsigned, @Nullable AttackLock previous) {
        this.unsigned = unsigned;
        this.lock = members.reader.lock(unsigned);
        this.owner = members.writer(lock.account());
        this.witnesses = previous == null || lock.startSeconds() >= previous.lock.aloneFromSeconds()
                ? List.of()
                : previous.lock.witnesses();
    }

    void add(PeerId witness, Value signature) {
        signatures.put(witness, Struct.of(MoneyForms.WITNESS_SIGNATURE.shape(), witness, signature));
    }

    int signatures() {
        return signatures.size();
    }

    Struct signed() {
        return owner.signed(unsigned, List.copyOf(signatures.values()));
    }
}
