package io.omerta.protocol.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.explore.setup.Bounds;
import io.omerta.protocol.explore.trace.Counterexample;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The explorer finds the holes of the published transactions. */
class PublishedDefectsTest {
    private static final int STATES_MAX = 60_000;
    private static final Bounds BOUNDS = new Bounds(STATES_MAX, 30);
    private static final Path PAGE = Path.of("src/main/resources/io/omerta/protocol/transaction/published/README.md");

    static List<Hole> holes() {
        return Stream.of(EscrowHoles.all(), CabalHoles.all())
                .flatMap(List::stream)
                .toList();
    }

    private static Counterexample found(Hole hole) {
        Counterexample counterexample = hole.broken().explore(BOUNDS).counterexample();
        assertNotNull(counterexample, () -> hole + ": nothing was found");
        return counterexample;
    }

    @ParameterizedTest
    @MethodSource("holes")
    void whatIsBrokenIsFound(Hole hole) {
        Counterexample counterexample = found(hole);
        assertEquals(hole.property(), counterexample.violation().property(), () -> hole.toString());
    }

    @Test
    void atLeastThirteenOfTheTwentyTwoHolesAreFound() {
        TreeSet<String> names = new TreeSet<>();
        holes().stream().map(Hole::name).filter(name -> name.startsWith("H")).forEach(names::add);
        assertTrue(names.size() >= 13, names::toString);
    }

    @Test
    void thePageListsEveryHoleAsItIsFound() throws IOException {
        String page = withArraysExpanded(Files.readString(PAGE));
        for (Hole hole : holes()) {
            String entry = entry(hole);
            assertTrue(page.contains(entry), () -> PAGE + " lacks:\n" + entry);
        }
    }

    /** The page defines common options once, as shell arrays. */
    private static String withArraysExpanded(String page) {
        String expanded = page;
        Matcher array = Pattern.compile("(?m)^(\\w+)=\\((.*)\\)$").matcher(page);
        while (array.find()) {
            expanded = expanded.replace("\"${" + array.group(1) + "[@]}\"", array.group(2));
        }
        return expanded;
    }

    /** The page's entry for a vulnerability. */
    private static String entry(Hole hole) {
        StringBuilder text = new StringBuilder();
        text.append("### ").append(hole).append("\n\n");

        text.append("`").append(hole.property()).append("`, ");
        text.append(found(hole).moves().size()).append(" moves");
        text.append(", in the prototype.\n");
        text.append("\n```sh\n").append(hole.broken().command()).append("\n```\n");
        return text.toString();
    }
}
