package io.omerta.protocol.v3.ledger;

import java.util.ArrayList;
import java.util.List;

/** Rows of a store are immutable, so a list in one grows by a copy. */
final class Lists {
    private Lists() {}

    static <T> List<T> with(List<T> list, T last) {
        if (list.isEmpty()) {
            return List.of(last);
        }
        List<T> longer = new ArrayList<>(list.size() + 1);
        longer.addAll(list);
        longer.add(last);
        return List.copyOf(longer);
    }
}
