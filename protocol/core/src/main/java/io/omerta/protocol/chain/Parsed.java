package io.omerta.protocol.chain;

import org.apiguardian.api.API;

/** What became of bytes that should be a record of some type. */
@API(status = API.Status.STABLE)
public sealed interface Parsed<T> {
    /** The bytes are this record. What it claims is not verified by that. */
    record Read<T>(T record) implements Parsed<T> {}

    /**
     * The bytes are no such record.
     *
     * @param message why, in one line
     */
    record Unreadable<T>(String message) implements Parsed<T> {}
}
