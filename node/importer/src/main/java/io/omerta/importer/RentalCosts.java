package io.omerta.importer;

import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.NoEffects;
import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.machine.Outcome;
import io.omerta.protocol.session.SessionHost;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.session.SessionObserver;
import io.omerta.protocol.session.SessionRefusal;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What a node has signed for in each rental that its journal has the inputs of. Only the session holds the receipts of an open one. */
final class RentalCosts implements SessionObserver {
    private static final String METERING = "01@2";
    private static final String CLOSING = "02@2";

    private final Map<Hash, Long> micros = new TreeMap<>();

    private RentalCosts() {}

    /** By session. */
    static Map<Hash, Long> of(SessionHost.Setup setup, List<byte[]> inputs) {
        RentalCosts costs = new RentalCosts();
        new SessionHost(setup, costs).on(0, new Input.Start(inputs), new NoEffects());
        return costs.micros;
    }

    @Override
    public void stepped(SessionKey session, MachineInput input, Outcome outcome) {
        if (!session.role().equals("Consumer") || !List.of(METERING, CLOSING).contains(session.transaction())) {
            return;
        }
        if (outcome.next().variable("closing") instanceof Struct closing
                && closing.get("total") instanceof Value.Int total) {
            micros.put(session.session(), total.value());
        } else if (outcome.next().variable("total") instanceof Value.Int total) {
            micros.merge(session.session(), total.value(), Math::max);
        }
    }

    @Override
    public void refused(SessionRefusal reason, String detail) {}
}
