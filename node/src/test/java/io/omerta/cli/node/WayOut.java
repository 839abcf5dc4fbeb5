package io.omerta.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The way out that a warning of {@code status} names. Tests that act on it type nothing of their own.
 *
 * @param runner the node that is to run the command
 * @param words what follows {@code omerta node}
 */
record WayOut(LocalNetwork network, String warning, String runner, List<String> words) {
    private static final Pattern COMMAND =
            Pattern.compile("(?:Ask (?:the steward )?(\\p{XDigit}{16})[^\"]*)?\"omerta node ([^\"]+)\"");

    /** Waits for a warning with some words, and takes the first command after them. */
    static WayOut of(LocalNetwork network, String reader, String phrase) throws InterruptedException {
        String warning = network.awaitWarning(reader, phrase);
        Matcher command = COMMAND.matcher(warning);
        assertTrue(command.find(warning.indexOf(phrase)), warning);
        String asked = command.group(1);
        return new WayOut(
                network,
                warning,
                asked == null ? reader : network.nameOf(asked),
                List.of(command.group(2).split(" ")));
    }

    /** The same command for another member, where the text names none. */
    WayOut on(String member) {
        return new WayOut(network, warning, member, words);
    }

    LocalNetwork.Result follow() {
        return followWith("");
    }

    /** @param invite takes the place of "-", since these commands share their standard input with the test */
    LocalNetwork.Result followWith(String invite) {
        LocalNetwork.Result result = network.run(
                "node",
                runner,
                words.stream().map(word -> word.equals("-") ? invite : word).toList());
        assertEquals(0, result.status(), warning + "\n" + result.err());
        assertEquals(words.contains("--force"), result.err().startsWith("warning: a forced term"), result.err());
        return result;
    }
}
