package io.omerta.protocol.peer;

import io.omerta.protocol.account.ChainTrust;
import io.omerta.protocol.account.PeerKnowledge;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.gossip.GossipItem;
import io.omerta.protocol.gossip.ItemRules;
import io.omerta.protocol.health.Beacon;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.session.NativeLibrary;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.v1.EvidenceFound;
import io.omerta.protocol.v1.HonestIncomes;
import io.omerta.protocol.v1.account.ChainFunds;
import io.omerta.protocol.v1.account.Incomes;
import io.omerta.protocol.v1.account.SettledIncomes;
import io.omerta.protocol.v1.account.SettledTrust;
import io.omerta.protocol.wire.PeerId;
import java.util.Optional;

/** Protocol v1 within a peer: balances and trust scores read from chains, and the beacon. */
public final class ProtocolV1 implements ProtocolVersion {
    private final ItemRules rules;
    private final SettledIncomes incomes;
    private final Incomes incomesOfTheHonest;
    private final ChainTrust trust;
    private final PeerKnowledge knowledge;
    private final KeptBeacons beacons;
    private final BeaconSchedule beaconSchedule;
    private final V1Natives natives;

    /** Without grants nobody has v1 money, and what chains say of it would only use memory. */
    private final boolean readsOtherChains;

    /** Up to where {@link #incomes} has seen the own chain. */
    private long observedHeight = -1;

    /** @param peer with its chains and gossip in place */
    ProtocolV1(PeerParts peer) {
        Peer.Setup setup = peer.setup;
        NodeIdentity identity = setup.identity();
        TransactionSpec escrow = ShippedTransactions.ESCROW_LOCK.among(setup.transactions());
        TransactionSpec settlement = ShippedTransactions.SETTLEMENT.among(setup.transactions());
        this.rules = peer.rules;
        this.incomes = new SettledIncomes(escrow, settlement, identity.hasher(), identity.verifier());
        setup.grantsMicros().forEach((account, micros) -> {
            if (micros != 0) {
                incomes.grant(account, micros);
            }
        });
        this.readsOtherChains = setup.money().isEmpty() || !setup.grantsMicros().isEmpty();
        this.incomesOfTheHonest = new HonestIncomes(incomes, peer.gossip);
        this.trust = new SettledTrust(settlement, identity.hasher(), identity.verifier());
        ChainFunds funds = new ChainFunds(escrow, settlement, identity.hasher(), identity.verifier());
        this.knowledge = new V1Knowledge(peer.views, peer.chains, funds, trust, incomesOfTheHonest, peer.gossip);
        this.beacons = new KeptBeacons(setup.beacons());
        this.beaconSchedule = new BeaconSchedule(setup.transactions(), identity.hasher());
        this.natives = new V1Natives(
                setup,
                beacons,
                knowledge,
                peer.following::observe,
                trust,
                incomesOfTheHonest,
                new EvidenceFound(peer.unpublishedProofs::add));
    }

    /** The v1 money of which this peer has seen proof. */
    public SettledIncomes settledIncomes() {
        return incomes;
    }

    long incomeMicros(PeerId peer) {
        return incomesOfTheHonest.micros(peer);
    }

    Optional<Beacon> beacon(long epoch) {
        return beacons.of(epoch);
    }

    PeerKnowledge knowledge() {
        return knowledge;
    }

    ChainTrust trust() {
        return trust;
    }

    /** No version is earlier. */
    @Override
    public NativeLibrary natives(NativeLibrary ofEarlierVersions) {
        return natives.library();
    }

    @Override
    public void beforeSessions(PeerTurn turn) {
        beacons.writeTo(entry -> turn.append(PeerJournal.Part.BEACONS, entry));
    }

    @Override
    public void afterInput(PeerTurn turn) {
        if (!turn.hasRunSessions()) {
            return;
        }
        Chain own = turn.ownChain();
        if (observedHeight != own.height()) {
            observedHeight = own.height();
            incomes.observe(own);
        }
    }

    @Override
    public void start(PeerJournal journal, PeerTurn turn) {
        incomes.advance(turn.nowMillis());
        beacons.restore(journal.beacons());
    }

    @Override
    public void onKeepalive(PeerTurn turn) {
        beaconSchedule.due(turn.nowMillis(), beacons).ifPresent(turn::command);
    }

    @Override
    public void onComparison(PeerTurn turn) {
        incomes.advance(turn.nowMillis());
    }

    @Override
    public void onGossip(GossipItem item) {
        rules.decided(item).ifPresent(result -> incomes.learn(item.type(), result));
    }

    @Override
    public void onChain(Chain chain) {
        if (readsOtherChains) {
            incomes.observe(chain);
        }
    }
}
