package io.omerta.protocol.peer;

import io.omerta.protocol.host.Effects;
import io.omerta.protocol.host.ForwardedEffects;
import io.omerta.protocol.host.Parcel;

/** What sessions ask for, in the frames and journal entries of a peer. */
final class SessionEffects extends ForwardedEffects {
    private final Effects host;

    SessionEffects(Effects host) {
        super(host);
        this.host = host;
    }

    @Override
    public void send(int to, byte[] payload) {
        super.send(to, Frame.ofSession(payload));
    }

    @Override
    public void append(byte[] entry) {
        super.append(PeerJournal.Part.SESSIONS.entry(entry));
    }

    @Override
    public void send(int to, Parcel payload) {
        host.send(to, Frame.Kind.SESSION.frame(payload));
    }

    @Override
    public void append(Parcel entry) {
        host.append(PeerJournal.Part.SESSIONS.entry(entry));
    }
}
