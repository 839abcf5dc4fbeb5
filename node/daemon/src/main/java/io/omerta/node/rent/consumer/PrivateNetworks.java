package io.omerta.node.rent.consumer;

import io.omerta.node.egress.PrivateNetwork;
import io.omerta.node.machine.Order;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Consumer;

/** A consumer's private networks by name. One exists while it has a VM or a reservation. Thread-safe. */
public final class PrivateNetworks {
    private final Map<String, PrivateNetwork> networks = new HashMap<>();

    /** The number of a VM that is to come; empty if the network is full. An empty name stands for no network. */
    public synchronized OptionalInt reserve(String name) {
        if (name.isEmpty()) {
            return OptionalInt.of(Order.ALONE);
        }
        networks.values().removeIf(PrivateNetwork::isEmpty);
        int number = named(name).reserve();
        return number < 0 ? OptionalInt.empty() : OptionalInt.of(number);
    }

    /** Frees a number unless a VM has taken it. */
    public synchronized void release(String name, int number) {
        PrivateNetwork network = networks.get(name);
        if (network != null) {
            network.release(number);
        }
    }

    public synchronized void join(String name, Consumer<PrivateNetwork> member) {
        member.accept(named(name));
    }

    private PrivateNetwork named(String name) {
        return networks.computeIfAbsent(name, unknown -> new PrivateNetwork());
    }
}
