package io.omerta.scenarios.mutate;

import io.omerta.protocol.language.mutate.Condition;
import io.omerta.protocol.language.mutate.Conditions;
import io.omerta.protocol.language.source.Source;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The conditions of transactions under their names in a suite. Each text is parsed once. Safe for use by several threads. */
final class Catalogue {
    private final Path suiteFolder;
    private final Map<List<String>, Map<String, Condition>> byTexts = new ConcurrentHashMap<>();

    Catalogue(Path suiteFolder) {
        this.suiteFolder = suiteFolder;
    }

    /** By file and name, such as {@code commit.omt Participant.PREPARED -> ABORTED on ABORT: message.sender == coordinator}. */
    Map<String, Condition> of(RunningProtocol protocol) {
        List<Source> sources = protocol.sources();
        List<String> texts = new ArrayList<>(List.of(String.valueOf(protocol.folder())));
        sources.forEach(source -> Collections.addAll(texts, source.name(), source.text()));
        return byTexts.computeIfAbsent(texts, any -> {
            Map<String, Condition> named = new LinkedHashMap<>();
            for (Condition condition : Conditions.of(sources)) {
                named.put(protocol.name(condition.mutant(), suiteFolder) + " " + condition.name(), condition);
            }
            return named;
        });
    }
}
