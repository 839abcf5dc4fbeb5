package io.omerta.protocol.money.node;

import io.omerta.protocol.money.Belief;
import io.omerta.protocol.money.node.MoneyEntry.Kind;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Trust limits, risks and losses as journal entries. */
final class TrustEntries {
    // The optional last byte of a journalled risk.
    private static final byte PAID_AHEAD = 0;
    private static final byte OWED = 1;

    private TrustEntries() {}

    static void restore(MoneyEntry entry, Belief belief) {
        long at = entry.seconds();
        switch (entry.kind()) {
            case SETTLED -> belief.settle(Hash.of(entry.statement().toByteArray()), entry.micros());
            case BELIEVED -> belief.believe(entry.names().get(0), entry.micros(), at);
            case AT_RISK -> {
                ByteBuffer risk = ByteBuffer.wrap(entry.statement().toByteArray());
                byte[] bytes = new byte[Hash.BYTES];
                risk.get(bytes);
                Hash lock = Hash.of(bytes);
                long strangers = risk.getLong();
                int role = risk.hasRemaining() ? risk.get() : -1;
                belief.settle(lock, 0);
                belief.put(
                        lock,
                        new Belief.Risk(
                                at, entry.names(), entry.micros(), strangers, role == PAID_AHEAD, role == OWED));
            }
            case LOST -> belief.lose(entry.names().get(0), entry.micros(), at);
            case EXCLUDED -> entry.names().forEach(belief::exclude);
            default -> {}
        }
    }

    /** A trust limit comes before its loss, since setting it clears the loss. */
    static List<MoneyEntry> checkpoint(Belief belief, long now) {
        List<MoneyEntry> entries = new ArrayList<>();
        for (PeerId name : belief.known()) {
            entries.add(new MoneyEntry(
                    Kind.BELIEVED, now, MoneyEntry.NOTHING, belief.dealtMicros(name, now), List.of(name)));
            long lost = belief.lostMicros(name, now);
            if (lost > 0) {
                entries.add(new MoneyEntry(Kind.LOST, now, MoneyEntry.NOTHING, lost, List.of(name)));
            }
        }
        for (Hash lock : belief.risked()) {
            belief.riskOf(lock).ifPresent(risk -> entries.add(atRisk(lock, risk)));
        }
        for (PeerId liar : belief.excluded()) {
            entries.add(new MoneyEntry(Kind.EXCLUDED, now, MoneyEntry.NOTHING, 0, List.of(liar)));
        }
        return entries;
    }

    static MoneyEntry atRisk(Hash lock, Belief.Risk risk) {
        ByteBuffer bytes = ByteBuffer.allocate(Hash.BYTES + Long.BYTES + (risk.isPaid() || risk.isOwed() ? 1 : 0));
        bytes.put(lock.toByteArray()).putLong(risk.strangersMicros());
        if (bytes.hasRemaining()) {
            bytes.put(risk.isPaid() ? PAID_AHEAD : OWED);
        }
        return new MoneyEntry(
                Kind.AT_RISK, risk.untilSeconds(), ByteString.of(bytes.array()), risk.knownMicros(), risk.names());
    }
}
