package io.omerta.node.rent.api;

import io.omerta.node.availability.Availability;
import io.omerta.node.availability.AvailabilityWatch;
import io.omerta.node.config.ConfigKey;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.egress.Names;
import io.omerta.node.machine.MachineSize;
import io.omerta.node.machine.QemuCheck;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.rent.offer.Audience;
import io.omerta.node.rent.offer.HourlyPrice;
import io.omerta.node.rent.offer.OfferTerms;
import io.omerta.node.rent.offer.Sharing;
import io.omerta.protocol.rental.Occupancy;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** What the configuration says about machines, as their parts of the node want it. */
public final class RentingSettings {
    private RentingSettings() {}

    public static RentalServices.Kind kind(NodeConfig config) {
        return RentalServices.Kind.valueOf(config.get(ConfigKey.MACHINES).name());
    }

    /**
     * Returns a warning if VMs will run unconfined.
     *
     * @throws NodeRefusedException if the offered VMs cannot or may not run here
     */
    public static Optional<String> requirePrograms(NodeConfig config) {
        if (kind(config) != RentalServices.Kind.QEMU) {
            return Optional.empty();
        }
        try {
            return weakness(config);
        } catch (IOException e) {
            throw new NodeRefusedException("machines.kind is qemu, but " + e.getMessage(), e);
        }
    }

    /** Why QEMU's VMs cannot or may not run here, with the remedy. */
    public static Optional<String> obstacle(NodeConfig config) {
        try {
            var unused = weakness(config);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private static Optional<String> weakness(NodeConfig config) throws IOException {
        QemuCheck check = QemuCheck.find(config.get(ConfigKey.MACHINES_ARCHITECTURE));
        if (config.get(ConfigKey.MACHINES_DISK) > 0) {
            check.requireDisks();
        }
        Optional<String> weakness = check.weakness();
        if (weakness.isPresent() && !config.get(ConfigKey.MACHINES_ALLOW_UNCONFINED)) {
            throw new IOException(weakness.get() + "; or accept the risk with machines.allow_unconfined: true");
        }
        return weakness;
    }

    /** Whether a reload makes a provider of a node. */
    public static boolean beginsLending(NodeConfig running, NodeConfig read) {
        return kind(running) == RentalServices.Kind.NONE && kind(read) == RentalServices.Kind.QEMU;
    }

    /** With the keys that a node reads only when it becomes a provider. */
    public static NodeConfig lending(NodeConfig running, NodeConfig read) {
        return running.with(ConfigKey.MACHINES, read.get(ConfigKey.MACHINES))
                .with(ConfigKey.MACHINES_ARCHITECTURE, read.get(ConfigKey.MACHINES_ARCHITECTURE))
                .with(ConfigKey.MACHINES_ALLOW_UNCONFINED, read.get(ConfigKey.MACHINES_ALLOW_UNCONFINED));
    }

    /** For its prices and sizes: nobody counts as admitted. */
    public static OfferTerms offered(NodeConfig config) {
        return offered(config, name -> Optional.empty(), peer -> false);
    }

    /** @param ids the short id of the peer that has a name */
    public static OfferTerms offered(
            NodeConfig config, Function<String, Optional<String>> ids, Predicate<PeerId> isAdmitted) {
        // The initial count is meant for virtual machines; a network for tests has many sessions at once.
        boolean unbounded = kind(config) == RentalServices.Kind.PROCESS && !config.isGiven(ConfigKey.MACHINES_COUNT);
        UnaryOperator<List<String>> resolved = peers ->
                peers.stream().map(peer -> ids.apply(peer).orElse(peer)).toList();
        return new OfferTerms(
                        unbounded ? Integer.MAX_VALUE : config.get(ConfigKey.MACHINES_COUNT),
                        new MachineSize(
                                config.get(ConfigKey.MACHINES_CPUS),
                                config.get(ConfigKey.MACHINES_MEMORY),
                                config.get(ConfigKey.MACHINES_DISK)),
                        config.get(ConfigKey.MACHINES_HOURS),
                        new HourlyPrice(
                                config.get(ConfigKey.MACHINES_PRICE),
                                config.get(ConfigKey.MACHINES_PRICE_PER_CPU),
                                config.get(ConfigKey.MACHINES_PRICE_PER_GIB)),
                        new Audience(
                                config.get(ConfigKey.MACHINES_CONSUMERS).map(resolved),
                                resolved.apply(config.get(ConfigKey.MACHINES_FREE_FOR)),
                                config.get(ConfigKey.MACHINES_OWN_USE),
                                isAdmitted),
                        config.get(ConfigKey.MACHINES_IMAGES).stream()
                                .map(key -> Hash.of(HexFormat.of().parseHex(key)))
                                .toList(),
                        config.get(ConfigKey.MACHINES_RENEW),
                        Availability.ALWAYS)
                .shared(sharing(config));
    }

    private static Sharing sharing(NodeConfig config) {
        return new Sharing(
                new Occupancy.Rules(
                        config.get(ConfigKey.MACHINES_NOTICE),
                        config.get(ConfigKey.MACHINES_TURNS),
                        config.get(ConfigKey.MACHINES_TURN_NOTICE),
                        config.get(ConfigKey.MACHINES_OWNER_FIRST)),
                config.get(ConfigKey.MACHINES_INPUT_CACHE));
    }

    public static Names names(NodeConfig config) {
        return config.get(ConfigKey.MACHINES_NAMES).map(Names::askedOf).orElseGet(Names::ofSystem);
    }

    public static AvailabilityWatch.Rules rules(NodeConfig config) {
        return new AvailabilityWatch.Rules(
                config.get(ConfigKey.WHEN_HOURS),
                config.get(ConfigKey.WHEN_ON_BATTERY),
                config.get(ConfigKey.WHEN_OTHERS_CPU_BELOW));
    }
}
