package io.omerta.node.machine;

import io.omerta.node.platform.Architecture;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The small image that a node builds by itself when it needs one. It never replaces an image called "small". */
public final class DefaultImage {
    private DefaultImage() {}

    /** A stored small image of this version. */
    public static Optional<Image> find(ImageStore store, Architecture architecture) throws IOException {
        Map<String, Image> all = store.all();
        return Stream.of(SmallImage.NAME, secondName(architecture))
                .map(all::get)
                .filter(Objects::nonNull)
                .filter(image -> image.architecture() == architecture
                        && image.parts().stream().allMatch(store::has)
                        && SmallImage.isCurrent(store, image))
                .findFirst();
    }

    private static String secondName(Architecture architecture) {
        return "omerta-small-" + architecture.word();
    }

    /** Finds or builds it; callers that come meanwhile wait for the same build. */
    public static synchronized Image obtain(ImageStore store, Architecture architecture, Consumer<String> say)
            throws IOException {
        Optional<Image> stored = find(store, architecture);
        if (stored.isPresent()) {
            return stored.get();
        }
        say.accept("building the small image for " + architecture.word());
        Image built = SmallImage.make(store, architecture, say);
        store.name(
                architecture.isNative() && !store.names().contains(SmallImage.NAME)
                        ? SmallImage.NAME
                        : secondName(architecture),
                built);
        return built;
    }
}
