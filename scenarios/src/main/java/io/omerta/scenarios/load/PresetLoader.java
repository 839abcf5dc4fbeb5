package io.omerta.scenarios.load;

import io.omerta.protocol.crypto.RecentlyUsed;
import io.omerta.scenarios.load.schema.PresetSchema;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.sim.network.region.NetworkPreset;
import io.omerta.sim.schema.Extensions;
import io.omerta.sim.schema.NamedFile;
import io.omerta.sim.schema.Names;
import io.omerta.sim.schema.Reading;
import io.omerta.sim.schema.text.Problems;
import io.omerta.sim.schema.text.Source;
import io.omerta.sim.schema.text.Span;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** Reads network presets: shipped ones by name, a user's own from a file. */
@API(status = API.Status.STABLE)
public final class PresetLoader {
    static final NamedFile<NetworkPreset> PRESETS = new NamedFile<>(
            "preset", "presets", List.of("omerta", "simblock-2015", "simblock-2019"), PresetSchema.ROOT);

    private record Shipped(String text, NetworkPreset preset) {}

    /** By name: reading one takes as long as all else of a scenario. */
    private static final Map<String, Shipped> SHIPPED = Collections.synchronizedMap(new RecentlyUsed<>(16));

    private PresetLoader() {}

    /** Names of the presets that come with the program, sorted. */
    public static List<String> shippedNames() {
        return PRESETS.shipped();
    }

    /**
     * Reads a preset.
     *
     * @param nameOrPath a shipped name, or the path of a preset file (with a slash, or ending in .yaml or .yml)
     * @throws InvalidInputException if there is no such preset or it cannot be used
     */
    public static NetworkPreset load(String nameOrPath) {
        Problems problems = new Problems();
        Reading reading = new Reading(
                "preset", "", new FilesBeside(Path.of("")), Extensions.shipped(), problems, new Names(problems));
        NetworkPreset preset = load(nameOrPath, Span.whole(Source.argument(nameOrPath)), reading);
        Refusal.ofAny(problems);
        return Objects.requireNonNull(preset);
    }

    /** Reads a preset for a scenario that names it; null after problems. */
    static @Nullable NetworkPreset load(String nameOrPath, Span span, Reading reading) {
        if (!PRESETS.shipped().contains(nameOrPath) || reading.extensions() != Extensions.shipped()) {
            return PRESETS.load(nameOrPath, span, reading);
        }

        Shipped known = SHIPPED.get(nameOrPath);
        if (known != null) {
            reading.files().used(PRESETS.inputName(nameOrPath), known.text());
            return known.preset();
        }
        NetworkPreset preset = PRESETS.load(nameOrPath, span, reading);
        if (preset != null) {
            SHIPPED.put(nameOrPath, new Shipped(reading.files().shipped(PRESETS.folder(), nameOrPath), preset));
        }
        return preset;
    }
}
