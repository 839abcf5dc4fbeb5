package io.omerta.node.rent.consumer;

import io.omerta.node.machine.Image;
import io.omerta.node.machine.MachineSize;
import io.omerta.node.rent.Wish;
import io.omerta.protocol.wire.PeerId;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Says when a VM that did not start is its provider's fault: once the same VM is known to boot. An owner who is still repairing an
 * image or its user data would otherwise complain about one provider after another. For use by several threads.
 */
final class FailedStarts {
    private static final int VMS_MAX = 64;
    private static final int PROVIDERS_MAX = 64;

    /** @param image empty for each provider's own small image */
    record Vm(Optional<Image> image, MachineSize size, Wish.Start start, List<String> allow) {
        static Vm of(Optional<Image> image, Wish wish) {
            return new Vm(image, wish.size(), wish.start(), wish.allow());
        }

        /** Whether nothing of this node's takes part in its boot. */
        boolean needsNoProof() {
            return image.isEmpty() && start.userData().isEmpty();
        }
    }

    private static final class Known {
        final Set<PeerId> failedAt = new LinkedHashSet<>();
        boolean hasBooted;
    }

    private final Map<Vm, Known> vms = new LinkedHashMap<>(16, 0.75f, true);

    /** Returns the providers that are now to blame: this one, or none. */
    synchronized List<PeerId> failed(Vm vm, PeerId provider) {
        Known known = of(vm);
        known.hasBooted |= vm.needsNoProof();
        if (!known.hasBooted && known.failedAt.size() < PROVIDERS_MAX) {
            known.failedAt.add(provider);
        }
        return known.hasBooted ? List.of(provider) : List.of();
    }

    /** Returns the providers that are now to blame. */
    synchronized List<PeerId> booted(Vm vm) {
        Known known = of(vm);
        List<PeerId> blamed = List.copyOf(known.failedAt);
        known.failedAt.clear();
        known.hasBooted = true;
        return blamed;
    }

    private Known of(Vm vm) {
        Known known = vms.computeIfAbsent(vm, unknown -> new Known());
        if (vms.size() > VMS_MAX) {
            vms.remove(vms.keySet().iterator().next());
        }
        return known;
    }
}
