package io.omerta.protocol.machine;

import io.omerta.protocol.wire.Value;
import java.util.Arrays;

/** The variables of a machine during a step, and what they were before each assignment, so that assignments can be taken back. */
class Store {
    private static final int[] NO_SLOTS = {};
    private static final Value[] NO_VALUES = {};

    Value[] values;

    /** Whether others have the values too, so that they are copied before the first assignment. */
    private boolean isShared = true;

    /** See {@link Step#assigned}. */
    long assigned;

    private int[] slots = NO_SLOTS;
    private Value[] overwritten = NO_VALUES;
    private int assignments;

    /** @param shared never written to */
    Store(Value[] shared) {
        this.values = shared;
    }

    final Value variable(int slot) {
        return values[slot];
    }

    /** Another step begins. */
    void begin(Value[] variables, boolean areShared) {
        values = variables;
        isShared = areShared;
        assignments = 0;
        assigned = 0;
    }

    @SuppressWarnings("ReferenceEquality") // a step that changes nothing leaves the same configuration
    void assign(int slot, Value value) {
        Value old = values[slot];
        if (old == value) {
            return;
        }
        if (isShared) {
            values = values.clone();
            isShared = false;
        }
        if (assignments == slots.length) {
            slots = Arrays.copyOf(slots, Math.max(8, 2 * assignments));
            overwritten = Arrays.copyOf(overwritten, slots.length);
        }
        slots[assignments] = slot;
        overwritten[assignments++] = old;
        assigned |= Step.bitOf(slot);
        values[slot] = value;
    }

    /** How many the step has made. */
    int assignments() {
        return assignments;
    }

    /** Takes back all assignments but the first so many. */
    void keepAssignments(int count) {
        while (assignments > count) {
            assignments--;
            values[slots[assignments]] = overwritten[assignments];
        }
    }

    /** What a variable was when the step began. */
    Value atFirst(int slot) {
        for (int i = 0; i < assignments; i++) {
            if (slots[i] == slot) {
                return overwritten[i];
            }
        }
        return values[slot];
    }
}
