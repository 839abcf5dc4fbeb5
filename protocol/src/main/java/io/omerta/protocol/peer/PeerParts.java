package io.omerta.protocol.peer;

import io.omerta.protocol.account.ChainFunds;
import io.omerta.protocol.account.ChainTrust;
import io.omerta.protocol.account.Incomes;
import io.omerta.protocol.account.SettledIncomes;
import io.omerta.protocol.account.SettledTrust;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.chain.PeerViews;
import io.omerta.protocol.crypto.HashDomain;
import io.omerta.protocol.gossip.GossipNode;
import io.omerta.protocol.gossip.ItemRules;
import io.omerta.protocol.gossip.ResultForm;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.money.node.MoneyNode;
import io.omerta.protocol.session.NativeLibrary;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.session.Programs;
import io.omerta.protocol.session.SessionHost;
import io.omerta.protocol.transaction.ComputePort;
import io.omerta.protocol.transaction.ResultForms;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** What a peer consists of, and which part knows of which. */
final class PeerParts {
    private static final HashDomain DRAWS = HashDomain.of("omerta.peer.draws");

    /** What begins by itself, or by its owner, in version 1; the rest follows from a lock, or only reads. */
    private static final List<String> BEGINNING_OF_VERSION_1 = List.of(
            ShippedTransactions.ESCROW_LOCK.id(),
            ShippedTransactions.HEALTH_CHECK.id(),
            ShippedTransactions.BEACON.id());

    final Peer.Setup setup;
    final PeerObserver observer;
    final ItemRules rules;
    final GossipNode gossip;
    final PeerViews views;
    final KnownChains chains;
    final ChainExchange exchange;
    final ChainFollowing following;
    final SettledIncomes incomes;
    final Incomes incomesOfTheHonest;
    final VerifiedKnowledge knowledge;
    final ResultWatch results;
    final SessionHost.Setup sessionSetup;
    final SessionHost sessions;
    final KeptBeacons beacons;
    final BeaconSchedule makings;
    final EvidenceFound evidence = new EvidenceFound();
    final HourlyAllowance heads;
    final GivenBlocks given;
    final Negotiation negotiation;

    /** Of version 2, or null. */
    final @Nullable MoneyPart money;

    final Checkups checkups;
    final ReserveGuard reserve;

    /** Up to where {@link #incomes} has seen the own chain. */
    long observedHeight = -1;

    PeerParts(Peer.Setup setup, PeerObserver observer, UnaryOperator<NativeLibrary> senses, Programs programs) {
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
        TransactionSpec escrow = ShippedTransactions.ESCROW_LOCK.among(setup.transactions());
        TransactionSpec settlement = ShippedTransactions.SETTLEMENT.among(setup.transactions());
        this.incomes = new SettledIncomes(escrow, settlement, identity.hasher(), identity.verifier());
        setup.grantsMicros().forEach((peer, micros) -> {
            if (micros != 0) {
                incomes.grant(peer, micros);
            }
        });
        this.incomesOfTheHonest = new HonestIncomes(incomes, gossip);
        ChainTrust trust = new SettledTrust(settlement, identity.hasher(), identity.verifier());
        this.knowledge = new VerifiedKnowledge(
                views,
                chains,
                new ChainFunds(escrow, settlement, identity.hasher(), identity.verifier()),
                trust,
                incomesOfTheHonest,
                gossip);
        this.results = new ResultWatch(forms, rules, observer);
        this.beacons = new KeptBeacons(setup.beacons());
        this.makings = new BeaconSchedule(setup.transactions(), identity.hasher());
        this.checkups =
                new Checkups(identity, setup.transactions(), limits.features().contains(Feature.QUIET_CHAINS));
        this.money = setup.money()
                .map(ofVersion2 -> new MoneyPart(new MoneyNode(identity, ofVersion2, observer.ofMoney()), observer))
                .orElse(null);
        this.reserve = new ReserveGuard(identity, this::ownChain);
        if (money != null) {
            money.node().exemptFromTrust(lock -> reserve.stewardship().isPortion(lock));
        }
        this.exchange = new ChainExchange(limits, chains, views, identity.hasher(), identity.verifier());
        this.following = new ChainFollowing(setup.addresses(), rules, views, chains, exchange);
        NativeLibrary natives = new PeerNatives(
                        setup, beacons, knowledge, following::observe, trust, incomesOfTheHonest, evidence)
                .library();
        this.sessionSetup = new SessionHost.Setup(
                identity,
                setup.chain(),
                underTerms(ShippedTransactions.withRoomForLocks(programs), setup),
                setup.addresses(),
                knowledge,
                trust,
                senses.apply(
                        money == null ? natives : reserve.guarded(withMoney(natives, money.node(), setup.compute()))),
                limits.sessions());
        this.sessions = new SessionHost(sessionSetup, results);
        this.heads = new HourlyAllowance(limits.headsPerHour());
        this.given = new GivenBlocks(identity.hasher());
    }

    private Chain ownChain() {
        return sessions.chain();
    }

    private static NativeLibrary withMoney(NativeLibrary natives, MoneyNode money, ComputePort machines) {
        return money.natives().added(natives).changed("omerta.money", "hourly_rate", usual -> (at, arguments) -> {
            OptionalLong price = machines.hourlyMicros(at.session(), (PeerId) arguments.get(0));
            return price.isEmpty() ? usual.call(at, arguments) : new Value.Int(price.getAsLong());
        });
    }

    /** With money of version 2, sessions of version 1 only end. */
    private static Programs underTerms(Programs programs, Peer.Setup setup) {
        return setup.money()
                .map(money -> programs.overFrom(money.fromMillis(), BEGINNING_OF_VERSION_1))
                .orElse(programs);
    }
}
