package io.omerta.scenarios.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.model.InvalidInputException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShardTest {
    @Test
    void everythingBelongsToExactlyOnePart() {
        List<Integer> all = IntStream.range(0, 23).boxed().toList();
        List<Integer> together = new ArrayList<>();
        for (int number = 1; number <= 5; number++) {
            together.addAll(new Shard(number, 5).of(all));
        }
        assertEquals(all, together.stream().sorted().toList());
    }

    @ParameterizedTest
    @CsvSource({
        "0/4, numbered from 1 to 4; add 1",
        "5/4, numbered from 1 to 4",
        "1/0, there may be 1 to 100000 shards",
        "1/100001, there may be 1 to 100000 shards",
        "3, write NUMBER/COUNT",
        "-1/4, write NUMBER/COUNT",
        "99999999999/4, write NUMBER/COUNT"
    })
    void aPartThatThereIsNotIsRefused(String text, String reason) {
        String message = assertThrows(InvalidInputException.class, () -> Shard.parse(text))
                .getMessage();
        assertTrue(message.contains(reason), message);
    }
}
