package io.omerta.sim.record;

/**
 * A value that is not that of the scenario's file.
 *
 * @param by such as "command line" or "variant slow"
 * @param key dotted; "" for a variant that changes nothing
 * @param inFile "" if the file leaves it to its default
 */
public record ChangedValue(String by, String key, String value, String inFile) {
    public static final String COMMAND_LINE = "command line";
}
