package io.omerta.protocol.v3.fuzz;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The moves of a history: the parts that can be left out. A move that stays begins with the draw that it had in the whole history, so
 * it chooses as it did there, as far as the state of the club allows.
 */
public final class Script {
    /**
     * @param name such as {@code day-3/attack}, which is a part of {@code day-3} and goes with it
     * @param draw the number of its first random draw
     */
    public record Move(String name, long draw) {
        /** What {@link #toString} gives. */
        public static final String PATTERN = "[a-z][a-z0-9/-]{0,63}@[0-9]{1,18}";

        /** @param text matches {@link #PATTERN} */
        public static Move parse(String text) {
            int at = text.indexOf('@');
            return new Move(text.substring(0, at), Long.parseLong(text.substring(at + 1)));
        }

        @Override
        public String toString() {
            return name + "@" + draw;
        }
    }

    private final Draws draws;
    private final boolean isWhole;
    private final Map<String, Long> kept = new LinkedHashMap<>();
    private final List<Move> made = new ArrayList<>();
    private String prefix = "";

    /** @param only the moves that stay, or null for all */
    Script(Draws draws, @Nullable List<Move> only) {
        this.draws = draws;
        this.isWhole = only == null;
        if (only != null) {
            only.forEach(move -> kept.put(move.name(), move.draw()));
        }
    }

    /** Runs the action, unless the move is left out. Every claim must hold without it too. */
    void move(String word, Runnable action) {
        String outer = prefix;
        String name = outer + word;
        if (isWhole || kept.containsKey(name)) {
            draws.drawn = kept.getOrDefault(name, draws.drawn);
            made.add(new Move(name, draws.drawn));
            prefix = name + "/";
            action.run();
            prefix = outer;
        }
    }

    List<Move> made() {
        return List.copyOf(made);
    }
}
