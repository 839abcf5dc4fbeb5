package io.omerta.sim.network.session.owner;

import io.omerta.protocol.members.Choice;
import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.peer.PeerCommand;
import io.omerta.protocol.peer.v3.LedgerCommand;
import io.omerta.protocol.peer.v3.PeerLedger;
import io.omerta.protocol.v3.ledger.Fact.Candidate;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.network.plan.Move;
import io.omerta.sim.network.plan.sign.MoveSigner;
import io.omerta.sim.network.world.DutyOrder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** The ledger of a node, for an owner who {@linkplain NodeOwner#givesOrders gives orders}. An order to a node that is down is lost. */
public interface OwnedLedger {

    /** For reading only. Empty before the node's first start, and from the loss of its disk until the next. */
    Optional<PeerLedger> read();

    /** All that are members, or have asked to be, in the order of their nodes. */
    List<PeerId> peers();

    /** @throws IllegalArgumentException unless one of the {@link #peers} has that name */
    PeerId peer(String name);

    /** By the node's clock. */
    long clockMillis();

    DutyOrder.Witnessing witnessing();

    /** What the node asks for an hour; empty if it is no provider. */
    OptionalLong priceMicros();

    /** The members whose invites the owner can {@link #follow}. The node must have a ledger to {@link #read}. */
    List<PeerId> inviters();

    /** Whether there is anything to {@linkplain DutyOrder.Show show}. */
    boolean hasSignedForFew();

    /**
     * What a member's invite says now, as this node would take it.
     *
     * @throws IllegalArgumentException if that member would give it none
     */
    Choice invite(PeerId member);

    /** What payments under one id carry. */
    Hash request(String paymentId);

    void order(LedgerCommand.Pay payment);

    void order(PeerCommand.Trust trust);

    void setPrice(long hourlyMicros);

    /** Asks to be appointed steward, and invites the other members. */
    void askForAppointment(boolean isForced);

    void follow(PeerId inviter);

    void order(MemberCommand order);

    void order(DutyOrder order);

    /**
     * Makes a flood, or a move that {@link MoveSigner} signs, as this node. The node takes the statement only if it is told too.
     *
     * @param known entries of the ledger, by the names that the move may use beside those of earlier moves
     * @param signed runs unless the move is refused or lost
     */
    void make(Move move, Map<String, Candidate> known, Runnable signed);
}
