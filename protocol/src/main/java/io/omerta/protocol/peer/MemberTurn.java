package io.omerta.protocol.peer;

import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.members.ListProposal;
import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.members.MemberEffects;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.peer.v3.PeerLedger;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;

/** Connects the member list to a peer's frames, journal, chain and ledger during one input. */
record MemberTurn(PeerTurn turn, PeerLedger money) implements MemberEffects {
    @Override
    public void send(PeerId to, Parcel payload) {
        turn.send(to, Frame.Kind.MEMBERS, payload);
    }

    @Override
    public void store(Parcel entry) {
        turn.append(PeerJournal.Part.MEMBERS, entry.bytes());
    }

    @Override
    public void record(Struct body) {
        turn.command(new SessionCommand.Record(body));
    }

    @Override
    public void changed(Membership membership) {
        money.follow(membership);
    }

    @Override
    public void refused(String why) {
        turn.refused(PeerRefusal.MEMBER_LIST, why);
    }

    @Override
    public ListProposal.Answer propose(ListProposal proposal) {
        return money.propose(proposal);
    }

    @Override
    public void obeyed(MemberCommand command) {
        money.obeyed(command);
    }
}
