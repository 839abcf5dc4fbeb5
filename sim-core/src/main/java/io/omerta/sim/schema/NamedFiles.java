package io.omerta.sim.schema;

import io.omerta.sim.schema.text.Span;
import io.omerta.sim.schema.text.YamlNode;
import org.jspecify.annotations.Nullable;

/**
 * The files that a text names. Whoever reads the text finds them, reports those that cannot be read, and remembers the
 * others as inputs of the run.
 */
public interface NamedFiles {
    /**
     * What a file should be.
     *
     * @param noun what messages call it, such as "overlay"
     * @param kind the same in full, such as "file of links"
     * @param longestBytes largest size accepted
     * @param remedy what to do if it cannot be read; may be empty
     */
    record Wanted(String noun, String kind, int longestBytes, String remedy) {}

    /**
     * The text of a file; null after a problem, which is reported at the place that names it.
     *
     * @param path relative to the text that names it
     */
    @Nullable
    String read(String path, Wanted wanted, Span span, Reading reading);

    /** The same of a file to which runs add: it is read anew each time, while others may be remembered. */
    default @Nullable String readGrowing(String path, Wanted wanted, Span span, Reading reading) {
        return read(path, wanted, span, reading);
    }

    /**
     * The text of a file that comes with the program.
     *
     * @param folder such as "presets"
     */
    String shipped(String folder, String name);

    /**
     * The tree of a text in the language of scenarios; null after a problem.
     *
     * @param noun what the text is, such as "preset"
     */
    @Nullable
    YamlNode tree(String name, String text, String noun, Reading reading);

    /** Whether there is such a file. */
    boolean exists(String path);

    /** Where it is or would be, for what opens it later. */
    String place(String path);

    /** Remembers a text that comes with the program as an input of the run. */
    void used(String name, String text);
}
