package io.omerta.sim.economics.nodes;

import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.economics.nodes.api.Days;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.SchemaNode;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** The member list, and the queue of those who wait for a place on it. */
final class Admissions {
    record Spec(int afterDays, long most) {}

    private static final Key<Integer> AFTER = Key.withDefault(
            "after",
            Days.atLeast(0),
            "0 d",
            "How long a newcomer waits until a steward's owner admits it. Founders do not wait.");
    private static final Key<Long> MOST = Key.optional(
            "most",
            new IntegerSchema(1, Ledger.ACCOUNTS_MAX),
            "no limit",
            "Places on the member list; a live one has 8,192. The steward is assumed to expel members that leave.");

    static final SchemaNode<Spec> SCHEMA = ObjectSchema.of(
            "admission",
            List.of(AFTER, MOST),
            fields -> new Spec(fields.get(AFTER), Objects.requireNonNullElse(fields.find(MOST), Long.MAX_VALUE)));

    private final Spec spec;
    private final Issuance issuance;
    private final ArrayDeque<Identity> waiting = new ArrayDeque<>();
    private final Ledger ledger;
    private final Set<PeerId> listed;

    /** Whether a monetary policy says when newcomers are admitted. */
    private final boolean isPaced;

    Admissions(Spec spec, Issuance issuance, Ledger ledger, boolean isPaced) {
        this.isPaced = isPaced;
        this.spec = spec;
        this.issuance = issuance;
        this.ledger = ledger;
        this.listed = ledger.listed();
    }

    /** @param isAccepted whether a steward's owner takes it for a real person */
    void joined(Identity identity, boolean isAccepted) {
        if (isAccepted
                && (identity.isFounder || !isPaced)
                && waiting.isEmpty()
                && isDue(identity, identity.joinedDay)) {
            admit(identity);
        } else if (isAccepted) {
            waiting.add(identity);
        }
        issuance.joined(identity);
    }

    void day(int day) {
        while (!waiting.isEmpty() && (waiting.getFirst().isFounder || !isPaced) && isDue(waiting.getFirst(), day)) {
            Identity next = waiting.removeFirst();
            if (next.isOnline) {
                admitAtOnce(next);
            }
        }
    }

    /** How many the owner has approved that are still there, and have a place on the list. */
    int approved(int day) {
        waiting.removeIf(identity -> !identity.isOnline);
        return (int) waiting.stream()
                .takeWhile(identity -> !identity.isFounder && day - identity.joinedDay >= spec.afterDays())
                .limit(Math.max(0, spec.most() - listed.size()))
                .count();
    }

    /** Lists the first of the {@link #approved}, and leaves their grants to the caller. */
    List<Identity> release(int count) {
        List<Identity> released =
                Stream.generate(waiting::removeFirst).limit(count).toList();
        released.forEach(this::admit);
        return released;
    }

    /** Admits an identity that has joined, whoever else waits. */
    void admitAtOnce(Identity identity) {
        admit(identity);
        issuance.admitted(identity);
    }

    void left(Identity identity) {
        ledger.setListed(identity, false);
    }

    boolean isListed(PeerId identity) {
        return listed.contains(identity);
    }

    private boolean isDue(Identity identity, int day) {
        return listed.size() < spec.most()
                && (identity.isFounder || (day - identity.joinedDay >= spec.afterDays() && issuance.admits()));
    }

    private void admit(Identity identity) {
        identity.isAdmitted = true;
        ledger.setListed(identity, true);
    }
}
