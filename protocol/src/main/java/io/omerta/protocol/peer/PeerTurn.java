package io.omerta.protocol.peer;

import io.omerta.protocol.host.Effects;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.session.SessionHost;
import io.omerta.protocol.wire.PeerId;
import java.util.OptionalInt;

/** One input of a peer while it is taken: what its parts may ask of the host and of the sessions. */
record PeerTurn(AddressBook addresses, SessionHost sessions, PeerObserver observer, long nowNanos, Effects host) {
    private static final long NANOS_PER_MILLI = 1_000_000;

    long nowMillis() {
        return Math.floorDiv(nowNanos, NANOS_PER_MILLI);
    }

    void toSessions(Input input) {
        sessions.on(nowNanos, input, new SessionEffects(host));
    }

    void command(SessionCommand command) {
        toSessions(command.toInput());
    }

    void startTimer(long timer, long delayMillis) {
        host.startTimer(timer, delayMillis * NANOS_PER_MILLI);
    }

    void cancelTimer(long timer) {
        host.cancelTimer(timer);
    }

    void append(PeerJournal.Part part, byte[] entry) {
        host.append(part.entry(new Parcel.Bytes(entry)));
    }

    void send(PeerId to, Frame.Kind kind, Parcel payload) {
        OptionalInt address = addresses.address(to);
        if (address.isPresent()) {
            host.send(address.getAsInt(), kind.frame(payload));
        }
    }

    void refused(PeerRefusal reason, String detail) {
        observer.refused(reason, detail);
    }
}
