package io.omerta.node.service;

import io.omerta.node.config.ConfigKey;
import io.omerta.node.config.InvalidConfigException;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.ledger.PeerSetup;
import io.omerta.node.neighbours.NodeSettings;
import io.omerta.node.ops.EventLog;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.rent.api.RentalServices;
import io.omerta.node.rent.api.RentingSettings;
import io.omerta.protocol.peer.v3.LedgerCommand;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The configuration that holds in a running node, and the reload that changes it. Thread-safe. */
final class LiveConfig {
    private final NodeFolder folder;
    private final EventLog log;
    private volatile NodeConfig config;
    private volatile Optional<String> unconfined = Optional.empty();

    LiveConfig(RunningNode.Start start) {
        this.folder = start.folder();
        this.log = start.log();
        this.config = start.config();
        config.removedKeys()
                .forEach(key -> log.warn(folder.config() + ": " + key + " has no effect any more; delete it"));
    }

    NodeConfig get() {
        return config;
    }

    /** A warning if VMs run unconfined here. */
    Optional<String> unconfined() {
        return unconfined;
    }

    /** @throws NodeRefusedException if the configured VMs cannot run here */
    void requirePrograms() {
        unconfined = RentingSettings.requirePrograms(config);
        unconfined.ifPresent(log::warn);
    }

    /** See {@link RunningNode#reload}. */
    synchronized List<String> reload(RunningNode node, RentalServices office) {
        NodeConfig read = NodeConfig.read(folder.config());
        NodeConfig next = config.reloaded(read);
        if (RentingSettings.beginsLending(config, read)) {
            next = RentingSettings.lending(next, read);
            beginLending(office, read, next);
        }
        log.set(read.get(ConfigKey.LOG_LEVEL), read.get(ConfigKey.LOG_FORMAT));
        node.mesh().ask(NodeSettings.bootstrap(read, folder));
        node.mesh().relay(NodeSettings.ofRelay(read));
        node.connectivity().apply(read);
        config = next;
        LedgerCommand limits =
                new LedgerCommand.Reprice(next.get(ConfigKey.MACHINES_PRICE), PeerSetup.memberMicros(next));
        if (!node.peer().command(limits.toInput())) {
            log.warn(
                    "the trust in members and the allowance are still those of the old price: the node is busy; reload again");
        }
        office.hosting().retryImage();
        List<String> left = next.needingRestart(read);
        log.info("reloaded", "needing a restart", left.isEmpty() ? "no key" : String.join(" ", left));
        return left;
    }

    /** The new terms hold before the first offer, which would otherwise have the old price and audience. */
    private void beginLending(RentalServices office, NodeConfig read, NodeConfig next) {
        NodeConfig before = config;
        try {
            Optional<String> weakness = RentingSettings.requirePrograms(read);
            config = next;
            office.beginLending(read.get(ConfigKey.MACHINES_ARCHITECTURE));
            unconfined = weakness;
        } catch (NodeRefusedException | IOException e) {
            config = before;
            throw new InvalidConfigException(folder.config() + ": " + e.getMessage());
        }
        unconfined.ifPresent(log::warn);
        office.hosting().confinement().ifPresent(how -> log.info("machines are rented out", "machines", how));
    }
}
