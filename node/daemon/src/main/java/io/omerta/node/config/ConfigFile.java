package io.omerta.node.config;

import io.omerta.node.config.YamlText.Value;
import io.omerta.node.file.DurableFile;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.identity.BootstrapPeer;
import io.omerta.protocol.text.Utf8;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.yaml.snakeyaml.error.YAMLException;

/**
 * A configuration file as it was read, with changes that are not saved yet. A change keeps the owner's comments and layout, and is
 * parsed again to see that it has changed nothing else. Immutable.
 */
public final class ConfigFile {
    /** The file is no longer what was read, and was left alone. */
    public static final class EditedException extends IOException {
        private static final long serialVersionUID = 1;

        private EditedException() {
            super("it was edited meanwhile");
        }
    }

    private final Path file;
    private final String original;
    private final String text;
    private final NodeConfig config;

    private ConfigFile(Path file, String original, String text) {
        this.file = file;
        this.original = original;
        this.text = text;
        this.config = NodeConfig.read(file.toString(), text);
    }

    /**
     * A missing file is an empty one.
     *
     * @throws InvalidConfigException if it cannot be read or used
     */
    public static ConfigFile read(Path file) {
        try {
            String text = content(file);
            return new ConfigFile(file, text, text);
        } catch (IOException e) {
            throw new InvalidConfigException(file + ": cannot be read: " + FileTrouble.reason(e));
        }
    }

    private static String content(Path file) throws IOException {
        return Files.exists(file) ? Utf8.decode(Files.readAllBytes(file)) : "";
    }

    /** Sets a key to true. */
    public static void enable(Path file, ConfigKey<Boolean> key) {
        read(file).setAndSave(key, Value.of("true"));
    }

    /** @throws IllegalArgumentException if it is no name */
    public static void setName(Path file, String name) {
        read(file).setAndSave(ConfigKey.NAME, Value.of(name));
    }

    /** Adds an entry to {@code bootstrap}, unless it is there. */
    public static void addBootstrap(Path file, BootstrapPeer peer) {
        ConfigFile read = read(file);
        if (!read.config.get(ConfigKey.BOOTSTRAP).contains(peer)) {
            YamlValues.Given given = YamlValues.read("", read.text).get(ConfigKey.BOOTSTRAP.path());
            Stream<String> others =
                    given == null ? Stream.empty() : given.text().lines();
            read.setAndSave(
                    ConfigKey.BOOTSTRAP,
                    Value.ofList(
                            Stream.concat(Stream.of(peer.toString()), others).toList()));
        }
    }

    private void setAndSave(ConfigKey<?> key, Value value) {
        try {
            with(key, value).save();
        } catch (IOException e) {
            throw refusal(key, value, FileTrouble.reason(e));
        }
    }

    /** With the changes. */
    public NodeConfig config() {
        return config;
    }

    /** Differs after any edit of the file, also of a comment. */
    public String revision() {
        return UUID.nameUUIDFromBytes(original.getBytes(StandardCharsets.UTF_8)).toString();
    }

    /**
     * A key that has the value already keeps its spelling.
     *
     * @throws InvalidConfigException if the layout allows no safe edit
     */
    <T> ConfigFile with(ConfigKey<T> key, Value value) {
        T wanted = key.reader().apply(String.join("\n", value.items()));
        if (wanted.equals(config.get(key))) {
            return this;
        }
        String edited = drafts(key, value)
                .filter(draft -> means(draft, config.with(key, wanted)))
                .findFirst()
                .orElseThrow(() -> refusal(key, value, "its layout is unusual"));
        return new ConfigFile(file, original, edited);
    }

    /** The edits to try, the best first. */
    private Stream<String> drafts(ConfigKey<?> key, Value value) {
        try {
            YamlText yaml = new YamlText(text);
            return Stream.concat(
                    yaml.has(key.path()) ? Stream.empty() : inTemplate(key, value),
                    Stream.of(yaml.with(key.path(), value)).filter(draft -> commentSigns(draft) >= commentSigns(text)));
        } catch (YAMLException unusualTag) {
            return Stream.empty();
        }
    }

    private static long commentSigns(String yaml) {
        return yaml.chars().filter(character -> character == '#').count();
    }

    /** In the key's commented line of the template, below its explanation; the section may be commented too. */
    private Stream<String> inTemplate(ConfigKey<?> key, Value value) {
        int dot = key.path().indexOf('.');
        String line = "(?m)^#( *" + Pattern.quote(key.path().substring(dot + 1)) + ":) "
                + Pattern.quote(key.initial().isEmpty() ? "[]" : key.initial()) + "$";
        String inPlace = text.replaceFirst(line, "$1 " + Matcher.quoteReplacement(value.inOneLine()));
        return Stream.of(
                inPlace, inPlace.replaceFirst("(?m)^#(" + key.path().substring(0, Math.max(0, dot)) + ":)$", "$1"));
    }

    private static boolean means(String draft, NodeConfig wanted) {
        try {
            NodeConfig read = NodeConfig.read("", draft);
            return ConfigKey.all().stream().allMatch(key -> Objects.equals(read.get(key), wanted.get(key)));
        } catch (InvalidConfigException e) {
            return false;
        }
    }

    private InvalidConfigException refusal(ConfigKey<?> key, Value value, String why) {
        return new InvalidConfigException(file + ": cannot be changed: " + why + "; add " + key.path() + ": "
                + value.inOneLine() + " yourself and run \"omerta node reload\"");
    }

    /**
     * Writes the changes, all or none. A symbolic link stays, as do the file's owner and permissions. A read-only file is refused.
     *
     * @throws EditedException if somebody else has changed the file since it was read
     */
    public void save() throws IOException {
        synchronized (ConfigFile.class) {
            if (!content(file).equals(original)) {
                throw new EditedException();
            }
            if (text.equals(original)) {
                return;
            }
            if (Files.notExists(file, LinkOption.NOFOLLOW_LINKS)) {
                DurableFile.write(file, text);
            } else {
                replace(file.toRealPath());
            }
        }
    }

    private void replace(Path real) throws IOException {
        PosixFileAttributeView posix = Files.getFileAttributeView(real, PosixFileAttributeView.class);
        if (!Files.isWritable(real)
                || (posix != null && !posix.readAttributes().permissions().contains(PosixFilePermission.OWNER_WRITE))) {
            throw new FileSystemException(real.toString(), null, "it is read-only");
        }
        DurableFile.rewrite(real, text);
    }
}
