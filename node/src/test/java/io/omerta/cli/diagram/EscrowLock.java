package io.omerta.cli.diagram;

import io.omerta.protocol.language.check.Checker;
import io.omerta.protocol.language.check.ImportSource;
import io.omerta.protocol.language.document.Documentation;
import io.omerta.protocol.language.source.Source;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;

/** The largest transaction there is, whose witnesses have more than twenty states. Only the importer still has it. */
final class EscrowLock {
    private static final List<String> FILES = List.of("00_escrow_lock", "01_cabal_attestation", "02_settlement");

    private static final ImportSource IMPORTS = new ImportSource() {
        @Override
        public Optional<Source> find(List<String> path) {
            return Optional.of(read(String.join("/", path)));
        }

        @Override
        public Optional<Source> transaction(String id) {
            return FILES.stream()
                    .filter(file -> file.startsWith(id))
                    .findFirst()
                    .map(file -> read("v1/" + file));
        }
    };

    private EscrowLock() {}

    static Documentation documentation() {
        return Documentation.of(Checker.check(IMPORTS.transaction("00").orElseThrow(), IMPORTS));
    }

    private static Source read(String name) {
        try (InputStream stream = EscrowLock.class.getResourceAsStream("/io/omerta/importer/" + name + ".omt")) {
            return Source.decode(name + ".omt", stream.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
