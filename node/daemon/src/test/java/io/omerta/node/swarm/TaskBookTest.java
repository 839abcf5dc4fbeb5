package io.omerta.node.swarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TaskBookTest {
    @TempDir
    private Path folder;

    @Test
    void nothingIsDealtToMachinesThatAreGone() throws IOException {
        try (TaskBook book = new TaskBook(1, 3, folder.resolve("tasks"))) {
            assertEquals(new Attempt(0, 1), book.next("lost"));
            assertNull(book.next("idle"));
            book.lost("lost");

            assertEquals(Map.of(), book.deal(List.of("lost", "idle")));
            assertEquals(1, book.waiting());
            assertEquals(Map.of("new", List.of(new Attempt(0, 2))), book.deal(List.of("lost", "idle", "new")));
        }
    }
}
