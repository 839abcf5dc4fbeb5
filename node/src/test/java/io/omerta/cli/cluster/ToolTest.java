package io.omerta.cli.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.omerta.scenarios.model.InvalidInputException;
import java.util.List;
import org.junit.jupiter.api.Test;

class ToolTest {
    @Test
    void whatAProgramSaysIsKeptApart() {
        assertEquals(new Tool.Answer(3, "a", "b"), Tool.run(List.of("sh", "-c", "echo a; echo b >&2; exit 3"), ""));
    }

    @Test
    void aProgramThatHangsWithItsOutputOpenIsGivenUp() {
        InvalidInputException late = assertThrows(
                InvalidInputException.class,
                () -> Tool.run(List.of("sleep", "30"), ProcessBuilder.Redirect.PIPE, "", 1));
        assertEquals("sleep gave no answer within 1 s", late.getMessage());
    }
}
