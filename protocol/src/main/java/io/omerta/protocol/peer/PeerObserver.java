package io.omerta.protocol.peer;

import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.machine.Outcome;
import io.omerta.protocol.money.MoneyObserver;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.session.SessionObserver;
import io.omerta.protocol.session.SessionRefusal;

/** Sees what becomes of a peer; changes nothing. For metrics, properties and tests. */
public interface PeerObserver extends SessionObserver {

    /** What another peer sent came to nothing. */
    void refused(PeerRefusal reason, String detail);

    /** Sees what becomes of its money. */
    default MoneyObserver ofMoney() {
        return MoneyObserver.none();
    }

    /** Sees nothing. */
    static PeerObserver none() {
        return new PeerObserver() {
            @Override
            public void stepped(SessionKey session, MachineInput input, Outcome outcome) {}

            @Override
            public void refused(SessionRefusal reason, String detail) {}

            @Override
            public void refused(PeerRefusal reason, String detail) {}
        };
    }
}
