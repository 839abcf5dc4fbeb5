package io.omerta.sim.schema;

import io.omerta.sim.schema.text.Problems;
import io.omerta.sim.schema.text.Span;
import io.omerta.sim.schema.text.YamlNode;

/**
 * Where a reading has got to, and what it shares.
 *
 * @param what what is read, such as "scenario"; names its top level in messages
 * @param path dotted path of the value at hand; empty at the top
 * @param files the files that the text names
 * @param extensions what can be named beside what is declared in place
 * @param problems everything wrong so far
 * @param names everything named so far
 * @param notes how files were read, and what is not used
 */
public record Reading(
        String what,
        String path,
        NamedFiles files,
        Extensions extensions,
        Problems problems,
        Names names,
        InputNotes notes) {
    /** With notes of its own. */
    public Reading(String what, String path, NamedFiles files, Extensions extensions, Problems problems, Names names) {

        this(what, path, files, extensions, problems, names, new InputNotes());
    }

    /** The reading of a value below this one. */
    Reading at(String segment) {
        String below = path.isEmpty() || segment.startsWith("[") ? path + segment : path + "." + segment;
        return new Reading(what, below, files, extensions, problems, names, notes);
    }

    /** What messages call the value at hand. */
    public String label() {
        return path.isEmpty() ? "the " + what : path;
    }

    /** Reports a problem. */
    public void problem(Span span, String message, String hint) {
        problems.add(span, message, hint);
    }

    /** Reports that a value is not what it must be. */
    void mismatch(YamlNode node, SchemaNode<?> expected, String hint) {
        problem(node.span(), label() + " must be " + expected.summary() + "; this is " + node.kind(), hint);
    }

    /** What to say of an unknown value here: its successor if it was removed, else the usual hint. */
    public String hint(String value, String usual) {
        return RemovedNames.value(path, value).map(RemovedNames.Row::hint).orElse(usual);
    }
}
