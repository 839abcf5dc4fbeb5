package io.omerta.node.swarm;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/** The {@link PrivateFiles} that a transfer has not sent, by the names that they would have had on the VM. */
public record LeftOut(List<String> names) {
    public static final LeftOut NONE = new LeftOut(List.of());

    private static final int SHOWN_MAX = 8;
    private static final int LISTED_MAX = 100;

    public LeftOut {
        names = names.stream().sorted().toList();
    }

    public boolean isEmpty() {
        return names.isEmpty();
    }

    /** For people. */
    public String text() {
        return "left out as private: " + some(names) + "; to send one, name it by itself";
    }

    static String some(List<String> names) {
        return String.join(", ", names.subList(0, Math.min(names.size(), SHOWN_MAX)))
                + (names.size() > SHOWN_MAX ? " and " + (names.size() - SHOWN_MAX) + " more" : "");
    }

    /** Adds {@code left_out} and {@code left_out_count} to an answer. */
    public ObjectNode addTo(ObjectNode answer) {
        names.stream().limit(LISTED_MAX).forEach(answer.putArray("left_out")::add);
        return answer.put("left_out_count", names.size());
    }
}
