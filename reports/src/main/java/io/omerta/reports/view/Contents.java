package io.omerta.reports.view;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What messages said, each text once, within a bound. */
final class Contents {
    /** Stands for a text that was not kept. */
    static final int NONE = -1;

    static final int CHARACTERS_MAX = 24_000_000;
    static final int CHARACTERS_OF_ONE_MAX = 2_000;

    /** Null where one was displaced. */
    private final List<@Nullable String> texts = new ArrayList<>();

    private final Map<String, Integer> places = new HashMap<>();
    private int displaced;
    private int characters;

    boolean isFull() {
        return characters > CHARACTERS_MAX;
    }

    /** The place of a text, or {@link #NONE}. */
    int add(String text) {
        if (text.isEmpty() || isFull()) {
            return NONE;
        }
        String shown =
                text.length() <= CHARACTERS_OF_ONE_MAX ? text : text.substring(0, CHARACTERS_OF_ONE_MAX) + " ...";
        return places.computeIfAbsent(shown, any -> {
            characters += shown.length();
            texts.add(shown);
            return texts.size() - 1;
        });
    }

    /** Forgets the oldest until a quarter of the room is free. */
    void makeRoom() {
        while (characters > CHARACTERS_MAX / 4 * 3) {
            String oldest = Objects.requireNonNull(texts.set(displaced++, null));
            places.remove(oldest);
            characters -= oldest.length();
        }
    }

    /** By their places; null where one was displaced. */
    List<@Nullable String> texts() {
        return Collections.unmodifiableList(texts);
    }
}
