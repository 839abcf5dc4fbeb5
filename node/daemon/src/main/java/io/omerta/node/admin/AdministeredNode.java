package io.omerta.node.admin;

import io.omerta.node.account.AccountHolder;
import io.omerta.node.config.InvalidConfigException;
import io.omerta.node.ledger.JournalCare;
import io.omerta.node.ledger.LedgerWatch;
import io.omerta.node.market.Providing;
import io.omerta.node.membership.NameExchange;
import io.omerta.node.migration.MigratingNode;
import io.omerta.node.neighbours.PeerVersions;
import io.omerta.node.rent.provider.HostedVm;
import io.omerta.node.rent.provider.ImageProgress;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** A running node as its owner asks, changes and watches it. */
public interface AdministeredNode extends AccountHolder, MigratingNode {
    /** Why the node cannot take part in sessions now. */
    List<String> troubles();

    /** The port of the mesh. */
    int port();

    /** Sends something to a peer and waits until it comes back; nanoseconds. */
    long pingNanos(PeerId other);

    default Map<PeerId, String> peerVersions() {
        return PeerVersions.ask(mesh(), neighbours().connected());
    }

    /** By how much most neighbours' clocks are ahead of the computer's, if it is known. */
    OptionalLong clockOffsetNanos();

    NameExchange nameExchange();

    JournalCare journalCare();

    LedgerWatch invariants();

    Providing providing();

    List<HostedVm> hosted();

    ImageProgress imageProgress();

    /** A warning if VMs run unconfined here. */
    Optional<String> unconfined();

    /** That VMs are emulated, or have no default image. */
    List<String> providerWarnings();

    /**
     * Reads the configuration again and takes what a running node can take of it.
     *
     * @return the keys that need a restart
     * @throws InvalidConfigException if it cannot be read, or asks for VMs that cannot run here; nothing changes then
     */
    List<String> reload();

    /** Ends the node; whoever runs it then closes it. */
    void stop();
}
