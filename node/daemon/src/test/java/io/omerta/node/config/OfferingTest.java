package io.omerta.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.container.ImageReference;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OfferingTest {
    @ParameterizedTest
    @CsvSource({"0, 0", "2, 2000000", "0.25 cr, 250000", "1 000 credits, 1000000000", "10000000, 10000000000000"})
    void aPriceIsWrittenAsAnyAmountIs(String text, long micros) {
        assertEquals(micros, Offering.credits(text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"10000000.000001"})
    void aPriceThatNoLockCouldHaveIsRefusedWithTheBounds(String text) {
        assertEquals(
                "a price is at most 10000000 credits",
                assertThrows(IllegalArgumentException.class, () -> Offering.credits(text))
                        .getMessage());
    }

    @Test
    void registriesAreNamedAsReferencesNameThem() {
        List<String> allowed = Offering.registries("open\nregistry.example:5000");

        assertEquals(8, allowed.size());
        for (String image : List.of("python:3-slim", "ghcr.io/a/b:1", "registry.example:5000/app:1")) {
            assertTrue(allowed.contains(ImageReference.parse(image).registry()), image);
        }
        assertEquals(List.of(), Offering.registries("none"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"all", "https://ghcr.io", "ghcr.io/owner", "*.example", "open\nnone"})
    void whatIsNoHostIsRefusedAsARegistry(String text) {
        assertEquals(
                "it is open, none, or a list of hosts, such as [open, registry.example:5000]",
                assertThrows(IllegalArgumentException.class, () -> Offering.registries(text))
                        .getMessage());
    }
}
