package io.omerta.importer;

import io.omerta.protocol.language.check.Checker;
import io.omerta.protocol.language.check.ImportSource;
import io.omerta.protocol.language.source.Source;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.session.Programs;
import io.omerta.protocol.wire.Value;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** The transactions of protocols v1 and v2. Their texts must never change: a journal holds inputs, and these turn them into blocks. */
final class OldTransactions {
    /** The files, by the ids of their transactions. */
    private static final Map<String, String> FILES = Collections.unmodifiableMap(new TreeMap<>(Map.ofEntries(
            Map.entry("00", "v1/00_escrow_lock"),
            Map.entry("01", "v1/01_cabal_attestation"),
            Map.entry("02", "v1/02_settlement"),
            Map.entry("03", "v1/03_state_query"),
            Map.entry("04", "v1/04_state_audit"),
            Map.entry("05", "v1/05_health_check"),
            Map.entry("06", "v1/06_beacon"),
            Map.entry("00@2", "v2/00_escrow_lock"),
            Map.entry("01@2", "v2/01_attestation"),
            Map.entry("02@2", "v2/02_settlement"),
            Map.entry("03@2", "v2/03_state_query"),
            Map.entry("04@2", "v2/04_state_audit"),
            Map.entry("05@2", "v2/05_health_check"))));

    private static final ImportSource IMPORTS = new ImportSource() {
        @Override
        public Optional<Source> find(List<String> path) {
            return Optional.of(source(String.join("/", path)));
        }

        @Override
        public Optional<Source> transaction(String id) {
            return Optional.ofNullable(FILES.get(id)).map(OldTransactions::source);
        }
    };

    private static final List<TransactionSpec> USUAL = FILES.values().stream()
            .map(file -> TransactionSpec.compile(Checker.meaningOfChecked(source(file), IMPORTS)))
            .toList();

    private OldTransactions() {}

    /** With a network's parameters, each of which holds in every transaction of its version that has it. */
    static Programs of(OldTerms terms, NodeIdentity self) {
        List<TransactionSpec> transactions;
        try {
            transactions = USUAL.stream()
                    .map(usual ->
                            with(usual, usual.model().id().contains("@") ? terms.v2Parameters() : terms.v1Parameters()))
                    .toList();
        } catch (IllegalArgumentException e) {
            throw OldTerms.unreadable(e);
        }
        return Programs.of(transactions, self)
                .withRoomForLocks("00@2", "Witness")
                .withRoomForLocks("01@2", "Meter")
                .withRoomForLocks("02@2", "Witness");
    }

    private static TransactionSpec with(TransactionSpec usual, Map<String, Value> parameters) {
        Map<String, Value> own = new TreeMap<>(parameters);
        own.keySet()
                .retainAll(usual.model().parameters().stream()
                        .map(each -> each.name())
                        .toList());
        return own.isEmpty() ? usual : TransactionSpec.compile(usual.model(), own);
    }

    /** Transaction 02 of protocol v1. No parameter changes its types. */
    static TransactionSpec settlement() {
        return USUAL.stream()
                .filter(each -> each.model().id().equals("02"))
                .findFirst()
                .orElseThrow();
    }

    private static Source source(String file) {
        String path = file + ".omt";
        try (InputStream stream = OldTransactions.class.getResourceAsStream(path)) {
            return Source.decode(
                    "importer/" + path, Objects.requireNonNull(stream, path).readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the program's resource " + path, e);
        }
    }
}
