package io.omerta.sim.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.sim.history.Operation.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Jepsen's histories of etcd, from the test data of github.com/anishathalye/porcupine. The property names a folder with those logs and
 * with expected.csv, whose columns are file and linearizable.
 */
@EnabledIfSystemProperty(named = PublicHistoriesTest.FOLDER, matches = ".+")
class PublicHistoriesTest {
    static final String FOLDER = "omerta.checkers.etcd";

    @Test
    void eachGetsItsPublishedVerdict() throws IOException {
        Path folder = Path.of(System.getProperty(FOLDER));
        List<String> lines = Files.readAllLines(folder.resolve("expected.csv"));
        for (String line : lines.subList(1, lines.size())) {
            String[] cells = line.split(",");
            Judgement judgement = read(folder.resolve(cells[0])).judged().judgement();
            assertEquals(
                    Boolean.parseBoolean(cells[1]) ? Judgement.Kind.HOLDS : Judgement.Kind.VIOLATED,
                    judgement.kind(),
                    cells[0]);
        }
        assertEquals(102, lines.size() - 1);
    }

    /** Lines are such as "INFO jepsen.util - 2 :invoke :cas [3 0]". */
    private static Histories read(Path log) throws IOException {
        Histories history = new Histories(Checkers.LINEARIZABLE);
        Map<String, Long> open = new HashMap<>();
        for (String line : Files.readAllLines(log)) {
            String[] words = line.split("[\\s:\\[\\]]+");
            String op = words[5];
            Long last = words[words.length - 1].matches("\\d+") ? Long.valueOf(words[words.length - 1]) : null;
            if (words[4].equals("invoke")) {
                open.put(
                        words[3],
                        history.call(new Call(op, null, last, op.equals(Call.CAS) ? Long.valueOf(words[6]) : null)));
            } else if (line.contains("timed-out")) {
                history.end(open.get(words[3]), Outcome.UNKNOWN, null);
            } else {
                history.end(
                        open.get(words[3]), Outcome.OK, op.equals(Call.CAS) ? (Object) words[4].equals("ok") : last);
            }
        }
        return history;
    }
}
