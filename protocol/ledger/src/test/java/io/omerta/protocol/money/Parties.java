package io.omerta.protocol.money;

import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;

/** Names, units and terms for tests.  */
final class Parties {
    static final long CREDIT = 1_000_000;
    static final long HOUR = MoneyTerms.HOUR;
    static final long DAY = MoneyTerms.DAY;
    static final PeerId OWNER = peer(1);
    static final PeerId PROVIDER = peer(3);
    static final PeerId OTHER = peer(4);
    static final List<PeerId> FIVE = List.of(peer(11), peer(12), peer(13), peer(14), peer(15));
    static final MoneyTerms TERMS = MoneyTerms.of(RuleSet.STANDARD);

    private Parties() {}

    static PeerId peer(int number) {
        byte[] bytes = new byte[PeerId.BYTES];
        bytes[0] = (byte) number;
        return PeerId.of(bytes);
    }

    static Hash id(int number) {
        return Hash.ofWords(number, 0, 0, 0);
    }
}
