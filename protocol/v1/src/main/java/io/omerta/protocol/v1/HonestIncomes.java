package io.omerta.protocol.v1;

import io.omerta.protocol.gossip.GossipNode;
import io.omerta.protocol.v1.account.Incomes;
import io.omerta.protocol.v1.account.SettledIncomes;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;

/** What peers were ever given or paid in version 1; nothing if they are proved liars. What was charged stands, whoever is accused. */
public record HonestIncomes(SettledIncomes incomes, GossipNode gossip) implements Incomes {
    @Override
    public long micros(PeerId peer) {
        return gossip.isAccused(peer) ? 0 : incomes.micros(peer);
    }

    @Override
    public long chargedMicros(Hash session) {
        return incomes.chargedMicros(session);
    }

    @Override
    public long chargedMicros(PeerId consumer, Hash session) {
        return incomes.chargedMicros(consumer, session);
    }
}
