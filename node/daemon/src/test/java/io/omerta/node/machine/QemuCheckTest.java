package io.omerta.node.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class QemuCheckTest {
    @Test
    void whatAProgramPrintsIsGiven() {
        assertEquals(Optional.of("a\n"), QemuCheck.output(List.of("echo", "a")));
    }

    @Test
    void aProgramThatHangsWithItsOutputOpenHasFailed() {
        assertEquals(Optional.empty(), QemuCheck.output(List.of("sleep", "30"), 1));
    }
}
