package io.omerta.sim.network.session.owner;

import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.peer.v3.PeerLedger;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.network.world.DutyOrder;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** The ledger of a node, for an owner who {@linkplain NodeOwner#givesOrders gives orders}. An order to a node that is down is lost. */
public interface OwnedLedger {

    /** For reading only. Empty before the node's first start, and from the loss of its disk until the next. */
    Optional<PeerLedger> read();

    /** All that are members, or have asked to be, in the order of their nodes. */
    List<PeerId> peers();

    /** By the node's clock. */
    long clockMillis();

    DutyOrder.Witnessing witnessing();

    /** What the node asks for an hour; empty if it is no provider. */
    OptionalLong priceMicros();

    /** The members whose invites the owner can {@link #follow}. The node must have a ledger to {@link #read}. */
    List<PeerId> inviters();

    /** Whether there is anything to {@linkplain DutyOrder.Show show}. */
    boolean hasSignedForFew();

    void pay(PeerId payee, long micros);

    void setPrice(long hourlyMicros);

    /** Asks to be appointed steward, and invites the other members. */
    void askForAppointment(boolean isForced);

    void follow(PeerId inviter);

    void order(MemberCommand order);

    void order(DutyOrder order);
}
