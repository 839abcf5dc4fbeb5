package io.omerta.protocol.money.statement;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import java.util.List;

/**
 * A lock whose signatures are true.
 *
 * @param signers the witnesses that have signed it besides its account
 * @param struct as it travels
 */
public record SignedLock(MoneyLock lock, List<PeerId> signers, Struct struct) {
    public SignedLock {
        signers = List.copyOf(signers);
    }
}
