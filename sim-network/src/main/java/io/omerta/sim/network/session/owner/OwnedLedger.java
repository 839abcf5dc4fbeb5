package io.omerta.sim.network.session.owner;

import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.peer.v3.PeerLedger;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.network.world.DutyOrder;
import java.util.List;
import java.util.Optional;

/** The ledger of a node, for an owner who {@linkplain NodeOwner#givesOrders gives orders}. An order to a node that is down is lost. */
public interface OwnedLedger {

    /** For reading only. Empty before the node's first start, and from the loss of its disk until the next. */
    Optional<PeerLedger> read();

    /** All that are members, or have asked to be, in the order of their nodes. */
    List<PeerId> peers();

    /** By the node's clock. */
    long clockMillis();

    DutyOrder.Witnessing witnessing();

    void pay(PeerId payee, long micros);

    void order(MemberCommand order);

    void order(DutyOrder order);
}
