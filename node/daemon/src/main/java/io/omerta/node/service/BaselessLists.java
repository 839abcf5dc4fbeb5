package io.omerta.node.service;

import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.members.ListProposal;
import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.members.MemberEffects;
import io.omerta.protocol.members.MemberNode;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;

/**
 * Signs member lists for a steward that lacks its base. Its peer would ask its ledger for a part of each list, and has none.
 *
 * @param extension stands for that part
 */
record BaselessLists(RunningNode node, ByteString extension) implements MemberEffects {
    /** Returns when the list is on the disk. */
    void sign(MemberCommand command) {
        new MemberNode(NodeFolder.inProtocol(node.identity().signer()), node.look(Peer::members))
                .obey(command, node.look(Peer::chain), this);
        var unused = new NodeMembers(node).synced();
    }

    @Override
    public ListProposal.Answer propose(ListProposal proposal) {
        return new ListProposal.Amended(proposal.grantMicros(), extension);
    }

    @Override
    public void record(Struct body) {
        node.command(new SessionCommand.Record(body).toInput());
    }

    /** The peer stores the list and passes it on, like any that the steward has signed. */
    @Override
    public void changed(Membership membership) {
        node.command(new MemberCommand.Notice(ByteString.of(membership.notice())).toInput());
    }

    @Override
    public void refused(String why) {
        throw new NodeRefusedException("the member list cannot be changed: " + why);
    }

    @Override
    public void send(PeerId to, Parcel payload) {}

    @Override
    public void store(Parcel entry) {}
}
