package io.omerta.sim.schema;

import io.omerta.sim.record.ChangedValue;
import io.omerta.sim.record.Warning;
import io.omerta.sim.record.WarningId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * What a run says about its input: how each file was read, and what was supplied but not used. Schemas, those of plug-ins too, add to
 * it through {@link Reading#notes()}. Keys that nothing reads are found without their help. Safe for any thread.
 */
public final class InputNotes {
    private final Map<String, String> facts = new LinkedHashMap<>();
    private final Set<Warning> warnings = new LinkedHashSet<>();
    private final Map<String, BooleanSupplier> watched = new LinkedHashMap<>();
    private final Set<Integer> usedPlugins = new LinkedHashSet<>();
    private final List<ChangedValue> changes = new ArrayList<>();

    /** Notes a value that differs from the file. The same scenario can be reached by other changes, so they do not count for equality. */
    public synchronized void changed(ChangedValue change) {
        changes.add(change);
    }

    public synchronized List<ChangedValue> changes() {
        return List.copyOf(changes);
    }

    /** Adds a line to "What was run", in the console and the report. A later line with the same label replaces it. */
    public synchronized void describe(String label, String text) {
        facts.put(label, text);
    }

    /** Adds a warning, in lower case and without a full stop. Programs know it as {@link WarningId#MODEL}. */
    public void warn(String sentence) {
        warn(new Warning(WarningId.MODEL, sentence));
    }

    public synchronized void warn(Warning warning) {
        warnings.add(warning);
    }

    /** Warns that a setting is not used. */
    public void unused(String key, String reason) {
        warn(Warning.unused(key, reason));
    }

    /** Remembers a key that has not been read yet: a model may still read it while it runs. */
    synchronized void watch(String key, BooleanSupplier isIgnored) {
        watched.put(key, isIgnored);
    }

    synchronized void usePlugin(int position) {
        usedPlugins.add(position);
    }

    /** The positions, in the list of plug-ins, of those whose kinds the text names; -1 stands for built-in kinds. */
    public synchronized List<Integer> usedPlugins() {
        return List.copyOf(usedPlugins);
    }

    /** The lines of {@link #describe}, by label. */
    public synchronized Map<String, String> facts() {
        return new LinkedHashMap<>(facts);
    }

    /** The messages of {@link #identifiedWarnings}. */
    public List<String> warnings() {
        return identifiedWarnings().stream().map(Warning::message).toList();
    }

    public synchronized List<Warning> identifiedWarnings() {
        return List.copyOf(warnings);
    }

    /** Dotted keys that are set to something other than their default and that nothing has read so far. */
    public synchronized List<String> unreadKeys() {
        watched.values().removeIf(isIgnored -> !isIgnored.getAsBoolean());
        return List.copyOf(watched.keySet());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof InputNotes notes
                && facts().equals(notes.facts())
                && warnings().equals(notes.warnings());
    }

    @Override
    public int hashCode() {
        return Objects.hash(facts(), warnings());
    }

    @Override
    public String toString() {
        return facts() + " " + warnings();
    }
}
