package io.omerta.sim.record;

import java.util.Locale;

/**
 * What a {@link Warning} is about. Programs match on these names, so none is renamed or removed; later releases may add some. Each is
 * explained in docs/results.md, which also says which of them make a run inconclusive.
 */
public enum WarningId {
    // The scenario and its files.
    UNUSED_SETTING,
    OVERRIDDEN_CHANGE,
    NO_NODE_SELECTED,
    CONFLICTING_SETTINGS,
    UNKNOWN_LEAD,
    DATA_FILE,
    CHURN_TRACE,
    TRACE_ENDED,
    DISCONNECTED_OVERLAY,
    ASSUMED_DELAY,
    UNRECORDED_PROGRAM,
    INPUT_CHANGED,

    // What was tested.
    NEVER_ACTED,
    NEVER_RAN,
    MOVE_FAILED,
    FAULT_NOT_INJECTED,
    NOT_CHECKED,
    NOT_GUARANTEED,
    ENDED_EARLY,
    SAME_RESULTS,

    // The model.
    QUEUEING_IGNORED,
    LONG_QUEUE,
    MESSAGES_LOST,
    BLOCKS_LOST,
    COMPLETE_OVERLAY,
    CHURN_START,
    CLOCK_SKEW,
    MARKET_SHORTAGE,
    AGENT_FALLBACK,
    LANGUAGE_MODEL,
    MODEL,
    LOGGED_ERROR,

    // Statistics.
    PRECISION_MISSED,
    SAMPLING_NOISE,
    MISSING_VALUES,

    // The computer and the output.
    SLOW_ENGINE,
    LOW_MEMORY,
    NO_FONT,
    TABLE_TRUNCATED,
    MORE_WARNINGS,
    UNCLASSIFIED;

    /** As it is written in files, such as {@code unused_setting}. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
