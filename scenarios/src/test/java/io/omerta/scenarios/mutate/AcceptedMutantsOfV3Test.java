package io.omerta.scenarios.mutate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.omerta.scenarios.load.AttackFolder;
import io.omerta.scenarios.model.Scenario;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The part of the mutation run that needs no simulation. The scheduled {@code V3MutantsIT} does the rest. */
class AcceptedMutantsOfV3Test {
    private static final Path SUITE = Path.of("attacks-v3");

    @Test
    void eachAcceptedMutantExists() {
        // Any scenario with full nodes has all transactions of v3.
        Scenario rentals =
                AttackFolder.load(SUITE, List.of(), List.of("H1")).get(0).scenario();
        List<String> existing = new MutationRun(List.of(rentals), SUITE, List.of())
                .names().stream().map(AcceptedMutants::key).toList();

        List<AcceptedMutants.Entry> accepted = AcceptedMutants.of(SUITE).entries();

        assertFalse(accepted.isEmpty());
        assertEquals(
                List.of(),
                accepted.stream()
                        .filter(entry -> !existing.contains(AcceptedMutants.key(entry.name())))
                        .toList(),
                "remove or rename these in attacks-v3/accepted.mutants");
    }
}
