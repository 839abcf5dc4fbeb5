package io.omerta.node.rent.consumer;

import io.omerta.node.machine.Image;
import io.omerta.protocol.wire.PeerId;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Says when a VM that did not start is its provider's fault: once its image is known to boot. An owner who is still repairing an image
 * would otherwise complain about one provider after another. For use by several threads.
 */
final class FailedStarts {
    private static final int IMAGES_MAX = 64;
    private static final int PROVIDERS_MAX = 64;

    private static final class Known {
        final Set<PeerId> failedAt = new LinkedHashSet<>();
        boolean hasBooted;
    }

    private final Map<Image, Known> images = new LinkedHashMap<>(16, 0.75f, true);

    /** Returns the providers that are now to blame: this one, or none. */
    synchronized List<PeerId> failed(Image image, PeerId provider) {
        Known known = of(image);
        if (!known.hasBooted && known.failedAt.size() < PROVIDERS_MAX) {
            known.failedAt.add(provider);
        }
        return known.hasBooted ? List.of(provider) : List.of();
    }

    /** Returns the providers that are now to blame. */
    synchronized List<PeerId> booted(Image image) {
        Known known = of(image);
        List<PeerId> blamed = List.copyOf(known.failedAt);
        known.failedAt.clear();
        known.hasBooted = true;
        return blamed;
    }

    private Known of(Image image) {
        Known known = images.computeIfAbsent(image, unknown -> new Known());
        if (images.size() > IMAGES_MAX) {
            images.remove(images.keySet().iterator().next());
        }
        return known;
    }
}
