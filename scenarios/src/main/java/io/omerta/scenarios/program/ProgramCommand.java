package io.omerta.scenarios.program;

/**
 * A program as a scenario names it.
 *
 * @param timeoutNanos wall time allowed for one answer
 * @param listsFiles whether the scenario has the key {@code files}
 */
public record ProgramCommand(Launch launch, String settingsJson, long timeoutNanos, boolean listsFiles) {
    /** A trader that runs a program, whose files a run must keep. */
    public interface Owner {
        ProgramCommand program();
    }
}
