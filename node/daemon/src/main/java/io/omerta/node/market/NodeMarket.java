package io.omerta.node.market;

import io.omerta.node.config.ConfigKey;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.config.Pricing;
import io.omerta.node.earnings.DailyPrice;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.folder.GrantFile;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.host.Recurring;
import io.omerta.node.ops.EventLog;
import io.omerta.node.peer.LivePeer;
import io.omerta.node.rent.api.RentingSettings;
import io.omerta.node.rent.offer.HourlyPrice;
import io.omerta.node.swarm.Preference;
import io.omerta.node.swarm.ProviderRisks;
import io.omerta.node.wallet.Amount;
import io.omerta.protocol.job.ProviderOrder;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.peer.v3.V3Observer;
import io.omerta.protocol.rental.BalancePrice;
import io.omerta.protocol.risk.ComplaintList;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** This node's prices and order of providers. The peer's thread reads both, so they are kept here and refreshed in the background. */
public final class NodeMarket {
    /** What prices by balance go by in an imported network that has no grant. */
    private static final long GRANT_MICROS_IF_NONE = 160_000_000;

    private final Supplier<NodeConfig> config;
    private final KnownMembers members;
    private final EventLog log;
    private final long joinedGrantMicros;
    private final DailyPrice daily;
    private final Path root;
    private volatile @Nullable ProviderRisks risks;
    private volatile @Nullable PeerId self;

    /** Whether the account had no money at the last look, and the ledger has taken nothing since. */
    private volatile boolean isEmpty;

    private Membership list = Membership.NONE;
    private String lastFailure = "";

    NodeMarket(NodeFolder folder, Supplier<NodeConfig> config, KnownMembers members, EventLog log) {
        this.config = config;
        this.members = members;
        this.log = log;
        this.root = folder.root();
        this.joinedGrantMicros =
                Math.max(new GrantFile(folder).micros(), folder.networkTerms().grantMicros());
        this.daily = new DailyPrice(config.get().rules(), folder.root().resolve("price"), log::warn);
    }

    /** Empty for fixed prices. */
    public Optional<BalancePrice> scale() {
        Pricing pricing = config.get().get(ConfigKey.MACHINES_PRICING);
        return Optional.of(daily.price())
                .filter(price -> pricing == Pricing.BY_BALANCE || (pricing == Pricing.AUTO && joinedGrantMicros > 0));
    }

    public Preference preference() {
        ProviderRisks known = risks;
        return new Preference(
                known != null
                        ? ProviderOrder.BY_RISK
                        : joinedGrantMicros > 0 || scale().isPresent()
                                ? ProviderOrder.ADMITTED_FIRST
                                : ProviderOrder.CHEAPEST,
                provider -> Objects.equals(provider, self) || members.isAdmitted(provider),
                scale().orElse(daily.start()),
                known);
    }

    /** Ranks providers by risk from now on, and returns what has to be shared with the neighbours. Complaints name the network, so they need its base. */
    public Optional<ProviderRisks> openRisks(LivePeer peer, NodeIdentity identity) {
        self = identity.peerId();
        if (!peer.terms().awaitsBase()) {
            risks = new ProviderRisks(
                    config.get().rules(),
                    root,
                    identity.peerId(),
                    ComplaintList.Keys.of(identity, peer.terms().network().id()),
                    peer::nowMillis,
                    log::warn);
        }
        return Optional.ofNullable(risks);
    }

    public AutoCloseable watch(LivePeer peer) {
        peer.book().ofLedger().listen(new V3Observer() {
            @Override
            public void taken(Statement statement) {
                isEmpty = false;
            }
        });
        return new Recurring("market", Duration.ZERO, Duration.ofSeconds(3), () -> {
            try {
                step(peer);
                lastFailure = "";
            } catch (IOException e) {
                if (!FileTrouble.describe(e).equals(lastFailure)) {
                    lastFailure = FileTrouble.describe(e);
                    log.warn("today's price cannot be saved, so the last one stays", "why", lastFailure);
                }
            } catch (CompletionException busyOrStopping) {
                // The next step asks again.
            }
        });
    }

    /** Wakes the peer's thread only if the price may change. */
    private void step(LivePeer peer) throws IOException {
        Membership now = members.list();
        if (!now.equals(list)) {
            list = now;
            isEmpty = false;
        }
        ProviderRisks known = risks;
        if (known != null) {
            known.follow(now);
        }
        if (scale().isEmpty()) {
            daily.reset();
            return;
        }
        if (isEmpty || !daily.isDue(peer.nowMillis() / 1_000)) {
            return;
        }
        Optional<DailyPrice.Reading> due = peer.look(this::read).join();
        if (due.isPresent()) {
            daily.update(due.get());
            log.info("price updated", "now", daily.explanation());
        }
    }

    private Optional<DailyPrice.Reading> read(Peer peer) {
        if (!daily.isDue(peer.ledger())) {
            return Optional.empty();
        }
        DailyPrice.Reading reading = DailyPrice.Reading.of(peer.ledger(), grantMicros(peer));
        // An account keeps a few fees, so it is empty only until its first money has arrived.
        isEmpty = reading.holdingMicros() == 0;
        return isEmpty ? Optional.empty() : Optional.of(reading);
    }

    private long grantMicros(Peer peer) {
        return LongStream.of(peer.members().grantMicros(), joinedGrantMicros)
                .filter(micros -> micros > 0)
                .findFirst()
                .orElse(GRANT_MICROS_IF_NONE);
    }

    public boolean isFree() {
        return RentingSettings.offered(config.get()).price().isFree();
    }

    /** How this node's price comes about. */
    public String explanation() {
        HourlyPrice configured = RentingSettings.offered(config.get()).price();
        if (configured.isFree() || scale().isEmpty()) {
            return configured.isFree() ? "free leases" : "fixed";
        }
        boolean isTiny = LongStream.of(configured.baseMicros(), configured.cpuMicros(), configured.gibMicros())
                .anyMatch(micros -> daily.price().micros(micros) == BalancePrice.MICROS_MIN);
        return "by-balance, " + daily.explanation()
                + (isTiny
                        ? ". A price is rounded up to " + Amount.text(BalancePrice.MICROS_MIN)
                                + " credits; to lend for free, set machines.price to 0"
                        : "");
    }
}
