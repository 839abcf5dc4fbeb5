package io.omerta.node.config;

import io.omerta.node.file.DurableFile;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.identity.BootstrapPeer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Changes one key of a configuration file and keeps the owner's comments and layout. Each edit is parsed again before it is saved. */
public final class ConfigFile {
    private ConfigFile() {}

    /** Sets a key to true. */
    public static void enable(Path file, ConfigKey<Boolean> key) {
        edit(file, key, "true", rest -> rest.replaceFirst(":\\s+[\"']?\\w+[\"']?", ": true"), before -> true);
    }

    /** Adds an entry to {@code bootstrap}, unless it is there. */
    public static void addBootstrap(Path file, BootstrapPeer peer) {
        String item = '"' + peer.toString() + '"';
        edit(
                file,
                ConfigKey.BOOTSTRAP,
                "[" + item + "]",
                rest -> prepend(Matcher.quoteReplacement(item), rest),
                before -> before.contains(peer)
                        ? before
                        : Stream.concat(Stream.of(peer), before.stream()).toList());
    }

    /** @param rest the file from the key on; the value is a list in either style, one item or nothing */
    private static String prepend(String item, String rest) {
        String key = "^([^:]*:(?:\\s|#.*+)*";
        Matcher flow = Pattern.compile(key + ")\\[(\\s*])?").matcher(rest);
        if (flow.find()) {
            return flow.replaceFirst("$1[" + item + (flow.group(2) == null ? ", " : "]"));
        }
        Matcher block = Pattern.compile(key + "?)(\\r?\\n *- )").matcher(rest);
        return block.find()
                ? block.replaceFirst("$1$2" + item + "$2")
                : rest.replaceFirst(":(?: +([^\\s#]+))?", ": [" + item + ", $1]");
    }

    private static <T> void edit(
            Path file, ConfigKey<T> key, String initial, UnaryOperator<String> fromKey, UnaryOperator<T> change) {
        NodeConfig before = NodeConfig.read(file);
        T wanted = change.apply(before.get(key));
        if (wanted.equals(before.get(key))) {
            return;
        }
        try {
            boolean exists = Files.exists(file);
            String text = exists ? Files.readString(file) : "";
            YamlValues.Given given = YamlValues.read(file.toString(), text).get(key.path());
            Stream<String> drafts = given == null
                    ? added(text, key.path(), initial)
                    : Stream.of(text.substring(0, offset(text, given))
                            + fromKey.apply(text.substring(offset(text, given))));
            String edited = drafts.filter(draft -> means(draft, before.with(key, wanted)))
                    .findFirst()
                    .orElseThrow(() -> refusal(file, key, initial, "its layout is unusual"));
            DurableFile.write(exists ? file.toRealPath() : file, edited);
        } catch (IOException e) {
            throw refusal(file, key, initial, FileTrouble.reason(e));
        }
    }

    /** In the template's commented line if that works, else at the end by its whole path. */
    private static Stream<String> added(String text, String path, String value) {
        int dot = path.indexOf('.');
        String inPlace = text.replaceFirst(
                "(?m)^#( *" + path.substring(dot + 1) + ":) (false|\\[])$", "$1 " + Matcher.quoteReplacement(value));
        String newline = text.contains("\r\n") ? "\r\n" : "\n";
        return Stream.of(
                inPlace,
                inPlace.replaceFirst("(?m)^#(" + path.substring(0, Math.max(0, dot)) + ":)$", "$1"),
                text + (text.isEmpty() || text.endsWith("\n") ? "" : newline) + path + ": " + value + newline);
    }

    private static int offset(String text, YamlValues.Given at) {
        int start = 0;
        for (int line = 1; line < at.line(); line++) {
            start = text.indexOf('\n', start) + 1;
        }
        return Math.min(text.length(), start + at.column() - 1);
    }

    private static boolean means(String draft, NodeConfig wanted) {
        try {
            NodeConfig read = NodeConfig.read("", draft);
            return ConfigKey.all().stream().allMatch(key -> Objects.equals(read.get(key), wanted.get(key)));
        } catch (InvalidConfigException e) {
            return false;
        }
    }

    private static InvalidConfigException refusal(Path file, ConfigKey<?> key, String value, String why) {
        return new InvalidConfigException(file + ": cannot be changed: " + why + "; add " + key.path() + ": " + value
                + " yourself and run \"omerta node reload\"");
    }
}
