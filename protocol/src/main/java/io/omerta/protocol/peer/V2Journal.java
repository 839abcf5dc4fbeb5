package io.omerta.protocol.peer;

import io.omerta.protocol.session.SessionsLeftBehind;
import java.util.List;

/** Turns the journal of a peer of protocol v2 into one with which it can begin protocol v3. */
public final class V2Journal {
    private V2Journal() {}

    /**
     * Keeps the chain, the member list and what the peer has seen of others. The ledger goes, and so do the sessions, which would repeat
     * other decisions on another ledger.
     *
     * @param past the peer as this journal has left it
     */
    public static List<byte[]> withoutLedger(Peer past, List<byte[]> journal) {
        PeerJournal parts = PeerJournal.split(journal);
        return new PeerJournal(
                        SessionsLeftBehind.journal(past.sessionSetup(), parts.sessions(), List.of(), key -> false),
                        past.gossip().checkpoint(),
                        SeenHead.withoutTheMiddle(parts.heads()),
                        KeptBeacons.latest(parts.beacons()),
                        List.of(),
                        parts.raisedVersions(),
                        parts.members())
                .joined();
    }
}
