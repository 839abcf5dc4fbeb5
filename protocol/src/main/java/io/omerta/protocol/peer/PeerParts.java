package io.omerta.protocol.peer;

import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.chain.PeerViews;
import io.omerta.protocol.crypto.HashDomain;
import io.omerta.protocol.gossip.ConflictProof;
import io.omerta.protocol.gossip.GossipNode;
import io.omerta.protocol.gossip.ItemRules;
import io.omerta.protocol.gossip.ResultForm;
import io.omerta.protocol.session.NativeLibrary;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.session.Programs;
import io.omerta.protocol.session.SessionHost;
import io.omerta.protocol.transaction.ResultForms;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** What a peer consists of, and which part knows of which. */
final class PeerParts {
    private static final HashDomain DRAWS = HashDomain.of("omerta.peer.draws");

    final Peer.Setup setup;
    final PeerObserver observer;
    final ItemRules rules;
    final GossipNode gossip;
    final PeerViews views;
    final KnownChains chains;
    final ChainExchange exchange;
    final ChainFollowing following;
    final ResultWatch results;
    final SessionHost.Setup sessionSetup;
    final SessionHost sessions;
    final List<ConflictProof> unpublishedProofs = new ArrayList<>();
    final HourlyAllowance heads;
    final GivenBlocks given;
    final Negotiation negotiation;

    final ProtocolV1 v1;

    /** Null for a peer that runs only v1. */
    final @Nullable LedgerHost money;

    /** The versions that this peer runs, oldest first. */
    final List<ProtocolVersion> versions;

    final V2Reserve reserve;
    final Recovery recovery;

    PeerParts(
            Peer.Setup setup,
            PeerObserver observer,
            UnaryOperator<NativeLibrary> senses,
            Programs programs,
            ReplayedPeer.@Nullable Handover ledger) {
        NodeIdentity identity = setup.identity();
        PeerLimits limits = setup.limits();
        List<ResultForm> forms = ResultForms.of(setup.transactions());
        this.setup = setup;
        this.observer = observer;
        this.negotiation = new Negotiation(limits.features());
        this.rules = new ItemRules(forms, identity.hasher(), identity.verifier());
        this.gossip = new GossipNode(
                identity.peerId(),
                limits.gossip(),
                limits.peersMax(),
                rules,
                identity.hasher(),
                identity.verifier(),
                identity.hasher().hash(DRAWS, ValueList.of(identity.secret())));
        this.views = new PeerViews(limits.peersMax(), identity.hasher(), identity.verifier());
        this.chains = new KnownChains(limits.chainsMax(), limits.chainBytesMax(), limits.chainsMemoryMax());
        this.results = new ResultWatch(forms, rules, observer);
        this.reserve = new V2Reserve(identity, this::ownChain);
        this.exchange = new ChainExchange(limits, chains, views, identity.hasher(), identity.verifier());
        this.following = new ChainFollowing(setup.addresses(), rules, views, chains, exchange);
        this.v1 = new ProtocolV1(this);
        this.money = setup.money()
                .map(chosen -> new LedgerHost(setup, chosen, observer, ledger))
                .orElse(null);
        List<ProtocolVersion> running = new ArrayList<>(List.of(v1));
        if (money != null) {
            // What v3 hands to the sessions after an input can change the ledger's next tick.
            ProtocolV3.of(money.ledger(), this).ifPresent(running::add);
            running.add(money);
            ProtocolV2.of(money.ledger(), setup, reserve, observer).ifPresent(running::add);
        }
        this.versions = List.copyOf(running);
        NativeLibrary natives = NativeLibrary.empty();
        Programs transactions = ShippedTransactions.withRoomForLocks(programs);
        for (ProtocolVersion version : versions) {
            natives = version.natives(natives);
            transactions = version.transactions(transactions);
        }
        this.sessionSetup = new SessionHost.Setup(
                identity,
                setup.chain(),
                transactions,
                setup.addresses(),
                v1.knowledge(),
                v1.trust(),
                senses.apply(natives),
                limits.sessions());
        this.sessions = new SessionHost(sessionSetup, results);
        this.heads = new HourlyAllowance(limits.headsPerHour());
        this.given = new GivenBlocks(identity.hasher());
        this.recovery = new Recovery(this);
    }

    private Chain ownChain() {
        return sessions.chain();
    }
}
