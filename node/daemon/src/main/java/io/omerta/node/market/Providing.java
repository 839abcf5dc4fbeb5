package io.omerta.node.market;

import io.omerta.node.availability.AvailabilityWatch;
import io.omerta.node.config.ConfigKey;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.earnings.EarningsFile;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.folder.PeerNames;
import io.omerta.node.host.HostClock;
import io.omerta.node.host.Recurring;
import io.omerta.node.membership.NetworkAccess;
import io.omerta.node.neighbours.Neighbours;
import io.omerta.node.ops.EventLog;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.peer.SessionBook;
import io.omerta.node.platform.SystemSensors;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.api.RentalServices;
import io.omerta.node.rent.api.RentingSettings;
import io.omerta.node.rent.offer.HourlyPrice;
import io.omerta.node.rent.offer.OfferTerms;
import io.omerta.node.rent.provider.HostedVm;
import io.omerta.node.rent.provider.OfferPause;
import io.omerta.node.rent.provider.RentalLog;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The owner's control of what a node offers: configuration, pause, drain and rules. Logs rentals and changes of the offer. */
public final class Providing {
    private final Supplier<NodeConfig> config;
    private final NodeFolder folder;
    private final PeerNames names;
    private final KnownMembers members;
    private final HostClock clock;
    private final EventLog log;
    private final OfferPause pause;
    private final NodeMarket market;
    private final AvailabilityWatch rules;
    private volatile @Nullable EarningsFile earnings;
    private volatile boolean isDraining;
    private volatile boolean isStopping;
    private long seconds;
    private String loggedReason = "";
    private Optional<String> loggedNames = Optional.empty();

    public Providing(NodeFolder folder, Supplier<NodeConfig> config, PeerNames names, HostClock clock, EventLog log) {
        this.config = config;
        this.folder = folder;
        this.names = names;
        this.members = new KnownMembers(names);
        this.clock = clock;
        this.log = log;
        this.market = new NodeMarket(folder, config, members, log);
        this.pause = new OfferPause(folder.root());
        this.rules = new AvailabilityWatch(() -> RentingSettings.rules(config.get()), SystemSensors::new);
    }

    public RentalServices.Setup setup(Neighbours neighbours) {
        NodeConfig now = config.get();
        return new RentalServices.Setup(
                RentingSettings.kind(now),
                folder.root(),
                this::offered,
                RentingSettings.names(now),
                neighbours::areConnected,
                neighbours::connected,
                log::warn,
                now.get(ConfigKey.MACHINES_ARCHITECTURE),
                this::providerCalled,
                market::preference,
                members,
                pause);
    }

    public void follow(NetworkAccess access) {
        members.follow(access);
    }

    /** From {@link #watch} on. */
    public EarningsFile earnings() {
        return Objects.requireNonNull(earnings);
    }

    public NodeMarket market() {
        return market;
    }

    private Optional<String> providerCalled(String name) {
        try {
            return names.idOf(name);
        } catch (NodeRefusedException ambiguous) {
            throw new RentException(String.valueOf(ambiguous.getMessage()), ambiguous);
        }
    }

    private OfferTerms offered() {
        OfferTerms configured = RentingSettings.offered(config.get(), names::holderOf, members::isAdmitted);
        OfferTerms terms =
                market.scale().map(configured::scaled).orElse(configured).during(rules.at(localTime()));
        return isDraining || isStopping ? terms.withdrawn() : pause.isOn() ? terms.paused() : terms;
    }

    private ZonedDateTime localTime() {
        return Instant.EPOCH.plusNanos(clock.wallNanos()).atZone(ZoneId.systemDefault());
    }

    /** Withdraws the offer, gives the hosted VMs notice and waits until they are gone. */
    public void clear(RentalServices office) {
        isStopping = true;
        try {
            office.hosting()
                    .clear(gone -> log.info(
                            "VM taken back",
                            "vm",
                            gone.vm().id(),
                            "how",
                            gone.departure().meaning()));
        } catch (IOException | RuntimeException e) {
            log.warn("VMs end without notice", "why", String.valueOf(e.getMessage()));
        }
    }

    /** Why a provider offers nothing now, or an empty text. */
    private String withdrawal() {
        if (!members.ownExclusion().isEmpty()) {
            return "this node is out of the network until the steward admits it";
        }
        if (isStopping) {
            return "the node is stopping";
        }
        if (isDraining) {
            return "draining; the node stops after its last rental";
        }
        if (pause.isOn()) {
            return "paused until \"omerta node resume\"";
        }
        OfferTerms terms = offered();
        return terms.count() == 0 ? "machines.count is 0" : terms.availability().reason();
    }

    /** The offer in one line. */
    public String summary() {
        if (!hasVms()) {
            return "none (machines.kind)";
        }
        String reason = withdrawal();
        HourlyPrice price = offered().price();
        return !reason.isEmpty()
                ? "withdrawn: " + reason
                : price.isFree() ? "open, free" : "open, at " + price.text() + " credits an hour";
    }

    /** Whether the node is configured as a provider, even if its offer is withdrawn now. */
    public boolean hasVms() {
        return RentingSettings.kind(config.get()) != RentalServices.Kind.NONE;
    }

    /** {@code omerta node resume} turns it off. */
    public void drain(boolean on) {
        isDraining = on;
        if (!on) {
            pause.forgetUnstored();
        }
    }

    public boolean isDraining() {
        return isDraining;
    }

    /** Names to which the configuration grants something, and which no peer has yet. */
    public List<String> unknownNames() {
        return offered().audience().unknownNames();
    }

    public Optional<String> warning() {
        return Optional.of(unknownNames())
                .filter(unknown -> !unknown.isEmpty())
                .map(unknown -> "machines.free_for or machines.consumers: no peer is called "
                        + String.join(", ", unknown) + "; name one with \"omerta node name ID=NAME\"");
    }

    /** @param stop is called when a drain is complete */
    public AutoCloseable watch(RentalServices office, SessionBook book, Runnable stop) {
        RentalLog rentals =
                new RentalLog(log, names::text, session -> office.hosting().machineOf(session));
        book.listen(rentals);
        earnings = EarningsFile.open(folder.root(), log::warn);
        RentalRecording recording = new RentalRecording(earnings(), rentals, office, clock, log::warn);
        // An action of its own, so that a slow disk holds up no notice.
        Recurring records = new Recurring("rentals", Duration.ofSeconds(1), Duration.ofSeconds(1), recording::step);
        rules.sample();
        Recurring steps = new Recurring("providing", Duration.ofSeconds(1), Duration.ofSeconds(1), () -> {
            boolean wasDraining = isDraining;
            List<HostedVm> hosted = office.hosted();
            rentals.update(hosted);
            if (++seconds % AvailabilityWatch.SAMPLE_SECONDS == 0) {
                rules.sample();
            }
            if (config.get().get(ConfigKey.WHEN_END_VMS)
                    && rules.forbids(localTime(), config.get().get(ConfigKey.MACHINES_NOTICE) / 1_000)) {
                office.hosting().reclaimByRule();
            }
            logChanges();
            if (wasDraining && hosted.isEmpty() && office.size() == 0 && rentals.isEmpty()) {
                stop.run();
            }
        });
        return () -> {
            steps.close();
            records.close();
            rentals.endAll();
            recording.finish();
        };
    }

    private void logChanges() {
        String reason = withdrawal();
        if (!reason.equals(loggedReason)) {
            log.info("offer changed", "now", summary());
        }
        loggedReason = reason;
        Optional<String> unknown = warning();
        if (!unknown.equals(loggedNames)) {
            unknown.ifPresent(log::warn);
        }
        loggedNames = unknown;
    }
}
