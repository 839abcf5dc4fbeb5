package io.omerta.protocol.money.risk;

import io.omerta.protocol.money.Belief;
import io.omerta.protocol.money.RiskAccount;
import io.omerta.protocol.money.journal.RiskEntry;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.function.Consumer;

/** Turns the changes of a provider's risk into journal entries. */
record RiskEntries(Consumer<RiskEntry> out) implements RiskAccount.Changes {
    @Override
    public void risked(Hash lock, long micros, PeerId consumer, List<PeerId> guarantors, long nowSeconds) {
        out.accept(new RiskEntry.Risked(nowSeconds, lock, micros, consumer, guarantors));
    }

    @Override
    public void replaced(Hash lock, Belief.Risk risk) {
        out.accept(new RiskEntry.AtRisk(lock, risk));
    }

    @Override
    public void reduced(Hash lock, long micros, long nowSeconds) {
        out.accept(new RiskEntry.Reduced(nowSeconds, lock, micros));
    }

    @Override
    public void traded(Hash lock, PeerId peer, long micros, long nowSeconds) {
        out.accept(new RiskEntry.Traded(nowSeconds, lock, peer, micros));
    }

    @Override
    public void excluded(PeerId peer, long nowSeconds) {
        out.accept(new RiskEntry.Excluded(nowSeconds, peer));
    }
}
