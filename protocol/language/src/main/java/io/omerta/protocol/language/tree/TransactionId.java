package io.omerta.protocol.language.tree;

import io.omerta.protocol.language.source.Span;

/**
 * How a transaction and its version are named: {@code 00} is the first version, {@code 00@2} the second. Sessions, journals
 * and envelopes use this name; in a protocol file it is written {@code 00 version 2}.
 */
public final class TransactionId {
    private static final char SEPARATOR = '@';

    private TransactionId() {}

    /**
     * The name of a version.
     *
     * @param id as written
     * @param version from 1
     * @param span of both
     */
    public static Name of(Name id, int version, Span span) {
        return new Name(version == 1 ? id.text() : id.text() + SEPARATOR + version, span);
    }

    /** The name as a protocol file writes it. */
    public static String written(Name name) {
        return name.text().replace(String.valueOf(SEPARATOR), " version ");
    }
}
