package io.omerta.scenarios.mutate;

import io.omerta.protocol.language.check.CheckedProtocol;
import io.omerta.protocol.language.check.Checker;
import io.omerta.protocol.language.check.ImportSource;
import io.omerta.protocol.language.mutate.Mutant;
import io.omerta.protocol.language.source.Source;
import io.omerta.protocol.machine.TransactionSpec;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A transaction that the honest nodes of a scenario run, and the files that it was made of.
 *
 * @param folder of the scenario, which the names of the files start from; null if they are built in
 */
record RunningProtocol(TransactionSpec transaction, ImportSource imports, @Nullable Path folder) {
    /** Where a checkout has the built-in files. */
    private static final String BUILT_IN = "protocol/src/main/resources/io/omerta/protocol/transaction/";

    /** Those that can hold a condition; its own is the first. */
    List<Source> sources() {
        Map<String, Source> sources = new LinkedHashMap<>();
        transaction.model().actors().forEach(actor -> keep(sources, actor.span().source()));
        transaction
                .model()
                .functions()
                .forEach(function -> keep(sources, function.span().source()));
        return List.copyOf(sources.values());
    }

    private static void keep(Map<String, Source> sources, Source source) {
        sources.putIfAbsent(source.name(), source);
    }

    /** The path by which an editor opens the file of a mutant. */
    String path(Mutant mutant) {
        return folder == null
                ? BUILT_IN + builtInName(mutant)
                : slashed(folder.resolve(mutant.path()).normalize());
    }

    /** What that file is called wherever the command is given, and whichever scenario names it. */
    String name(Mutant mutant, Path suiteFolder) {
        return folder == null
                ? builtInName(mutant)
                : slashed(suiteFolder
                        .toAbsolutePath()
                        .normalize()
                        .relativize(
                                folder.resolve(mutant.path()).toAbsolutePath().normalize()));
    }

    private static String builtInName(Mutant mutant) {
        return mutant.path().substring(mutant.path().indexOf('/') + 1);
    }

    private static String slashed(Path path) {
        return path.toString().replace('\\', '/');
    }

    /** The transaction with a mutant's text, which may have errors. */
    CheckedProtocol check(Mutant mutant) {
        Map<String, Source> files = new LinkedHashMap<>();
        sources().forEach(source -> keep(files, source));
        files.put(mutant.path(), mutant.changed());
        return Checker.check(files.values().iterator().next(), new ImportSource() {
            @Override
            public Optional<Source> find(List<String> path) {
                return imports.find(path).map(found -> files.getOrDefault(found.name(), found));
            }

            @Override
            public Optional<Source> transaction(String id) {
                return imports.transaction(id);
            }
        });
    }
}
