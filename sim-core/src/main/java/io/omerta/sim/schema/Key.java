package io.omerta.sim.schema;

import io.omerta.sim.schema.text.YamlNode;
import org.jspecify.annotations.Nullable;

/**
 * One key of the language: everything that is known about it.
 *
 * @param <T> what its value becomes
 */
public final class Key<T> {
    private final String name;
    private final SchemaNode<T> type;
    private final boolean required;
    private final @Nullable YamlNode defaultNode;
    private final String defaultText;
    private final String prose;
    private final Versions versions;

    /** @param later the default from the version {@code laterFrom} on */
    private record Versions(int first, int last, String hint, int laterFrom, @Nullable YamlNode later) {
        static final Versions ALL = new Versions(1, Integer.MAX_VALUE, "", Integer.MAX_VALUE, null);
    }

    private Key(Key<T> key, String note, Versions versions) {
        this.name = key.name;
        this.type = key.type;
        this.required = key.required;
        this.defaultNode = key.defaultNode;
        this.defaultText = key.defaultText;
        this.prose = key.prose + " " + note;
        this.versions = versions;
    }

    private Key(
            String name,
            SchemaNode<T> type,
            boolean required,
            @Nullable YamlNode defaultNode,
            String defaultText,
            String prose) {
        this.name = name;
        this.type = type;
        this.required = required;
        this.defaultNode = defaultNode;
        this.defaultText = defaultText;
        this.prose = prose;
        this.versions = Versions.ALL;
    }

    /** A key that must be given. */
    public static <T> Key<T> required(String name, SchemaNode<T> type, String prose) {
        return new Key<>(name, type, true, null, "", prose);
    }

    /** A key with a default, written as YAML. */
    public static <T> Key<T> withDefault(String name, SchemaNode<T> type, String defaultYaml, String prose) {
        return new Key<>(name, type, false, parse(defaultYaml), defaultYaml, prose);
    }

    private static YamlNode parse(String yaml) {
        return FlowReader.read(yaml);
    }

    /**
     * A key that may be left out.
     *
     * @param absence what its absence means, such as "the preset's"
     */
    public static <T> Key<T> optional(String name, SchemaNode<T> type, String absence, String prose) {
        return new Key<>(name, type, false, null, absence, prose);
    }

    /**
     * The same key, which later versions of the language refuse. There it has no value, not even its default.
     *
     * @param hint why it has no meaning there
     */
    public Key<T> upToVersion(int last, String hint) {
        return new Key<>(
                this,
                "Up to schema_version " + last + ".",
                new Versions(versions.first, last, hint, versions.laterFrom, versions.later));
    }

    /** The same key, which earlier versions of the language refuse. There it has no value, not even its default. */
    public Key<T> fromVersion(int first) {
        return new Key<>(
                this,
                "From schema_version " + first + ".",
                new Versions(first, versions.last, versions.hint, versions.laterFrom, versions.later));
    }

    /** The same key, with another default in later versions of the language. */
    public Key<T> withDefaultFrom(int version, String defaultYaml) {
        return new Key<>(
                this,
                "From schema_version " + version + " the default is " + defaultYaml + ".",
                new Versions(versions.first, versions.last, versions.hint, version, parse(defaultYaml)));
    }

    boolean existsIn(int version) {
        return version >= versions.first && version <= versions.last;
    }

    /** The next step for a text that gives the key in a version without it. */
    String versionHint(int version) {
        return version < versions.first
                ? "remove it, or set schema_version: " + versions.first
                : versions.hint + "; remove it, or set schema_version: " + versions.last;
    }

    @Nullable
    YamlNode defaultNodeIn(int version) {
        return version >= versions.laterFrom ? versions.later : defaultNode;
    }

    public String name() {
        return name;
    }

    public SchemaNode<T> type() {
        return type;
    }

    public boolean isRequired() {
        return required;
    }

    /** The default as YAML, or null if there is none that can be written. */
    public @Nullable YamlNode defaultNode() {
        return defaultNode;
    }

    /** The default as YAML, or in words; empty for a required key. */
    public String defaultText() {
        return defaultText;
    }

    /** A value that the key may have. */
    YamlNode exampleNode() {
        return parse(type.example());
    }

    public String prose() {
        return prose;
    }
}
