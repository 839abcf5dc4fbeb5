package io.omerta.cli.cluster;

import io.omerta.node.shell.ShellWord;
import java.util.List;
import java.util.stream.Collectors;

/** Words for a POSIX shell. */
final class Shell {
    private Shell() {}

    static String quoted(String word) {
        return word.matches("[A-Za-z0-9_./=:,@%+-]+") ? word : ShellWord.quoted(word);
    }

    static String quoted(List<String> words) {
        return words.stream().map(Shell::quoted).collect(Collectors.joining(" "));
    }
}
