package io.omerta.sim.schema;

import io.omerta.sim.schema.text.Span;
import io.omerta.sim.schema.text.YamlNode;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The values of an object's keys, defaults put in. */
public final class Fields {
    private final YamlNode node;
    private final Reading reading;
    private final Map<Key<?>, Slot> values = new LinkedHashMap<>();
    private final Map<Key<?>, Span> spans = new LinkedHashMap<>();

    private static final class Slot {
        private final Object value;

        /** Replications on several threads may set it; each sees at least its own write. */
        private boolean read;

        private Slot(Object value) {
            this.value = value;
        }
    }

    Fields(YamlNode node, Reading reading) {
        this.node = node;
        this.reading = reading;
    }

    <T> void put(Key<T> key, T value) {
        values.put(key, new Slot(value));
    }

    void putSpan(Key<?> key, Span span) {
        spans.put(key, span);
    }

    /** The value of a key that is required or has a default. */
    public <T> T get(Key<T> key) {
        T value = find(key);
        if (value == null) {
            throw new NoValue(key.name());
        }
        return value;
    }

    /** Of a key that was left out or has a problem. */
    static final class NoValue extends IllegalStateException {
        private static final long serialVersionUID = 1L;

        NoValue(String key) {
            super("the key \"" + key + "\" has no value");
        }
    }

    /** The value of a key; null if it was left out or has a problem. */
    @SuppressWarnings("unchecked") // put() keeps key and value of one type
    public <T> @Nullable T find(Key<T> key) {
        Slot slot = values.get(key);
        if (slot == null) {
            return null;
        }
        slot.read = true;
        return (T) slot.value;
    }

    /** Whether the key is written out and nothing has asked for its value. */
    boolean isUnread(Key<?> key) {
        Slot slot = values.get(key);
        return slot != null && !slot.read && isGiven(key);
    }

    /** Whether the key is written out. */
    public boolean isGiven(Key<?> key) {
        return spans.containsKey(key);
    }

    /** Whether the text has a key of this name, declared or not: for hints about keys that belong elsewhere. */
    public boolean hasEntry(String name) {
        return node instanceof YamlNode.Mapping mapping && mapping.find(name) != null;
    }

    /** Where the value of a key stands; the object itself if it was left out. */
    public Span span(Key<?> key) {
        return spans.getOrDefault(key, node.span());
    }

    /** Where the object stands. */
    public Span span() {
        return node.span();
    }

    /** The reading of this object. */
    public Reading reading() {
        return reading;
    }

    /** Reports a problem with the value of a key. */
    public void problem(Key<?> key, String message, String hint) {
        reading.problem(span(key), message, hint);
    }
}
