package io.omerta.node.database;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** The layout of the database's keys: a letter for the kind of row, a name, a zero, and the row's own key. */
final class Keys {
    /** The version of this layout. */
    static final byte[] FORMAT = prefix('m', "format");

    /** How many commits there have been. */
    static final byte[] COMMITS = prefix('m', "commits");

    /** Where the journal ended before the last entries were copied to it. */
    static final byte[] JOURNAL_END = prefix('m', "journal");

    /** Before the number of a commit: its entries for the journal. */
    static final byte[] JOURNAL_ENTRIES = prefix('j', "");

    // The beginnings of the keys of all tables.
    static final byte[] HISTORIES = {'h'};
    static final byte[] SUMMARIES = {'s'};
    static final byte[] SHAPES = {'t'};

    private Keys() {}

    /** Before an encoded key. */
    static byte[] ofHistory(String table) {
        return prefix('h', table);
    }

    /** Before the number of an insertion. */
    static byte[] ofSummary(String table) {
        return prefix('s', table);
    }

    /** The shape of a table's keys and rows. */
    static byte[] ofShape(String table) {
        return prefix('t', table);
    }

    private static byte[] prefix(char kind, String name) {
        return (kind + name + '\0').getBytes(StandardCharsets.UTF_8);
    }

    static byte[] join(byte[] prefix, byte[] rest) {
        byte[] key = Arrays.copyOf(prefix, prefix.length + rest.length);
        System.arraycopy(rest, 0, key, prefix.length, rest.length);
        return key;
    }

    static byte[] join(byte[] prefix, long number) {
        return join(prefix, bytes(number));
    }

    static byte[] bytes(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }

    /** The least key after all with a prefix, which ends with a byte below 127. */
    static byte[] end(byte[] prefix) {
        byte[] end = prefix.clone();
        end[end.length - 1]++;
        return end;
    }

    /** The number with which some bytes end. */
    static long number(byte[] bytes) {
        return ByteBuffer.wrap(bytes).getLong(bytes.length - Long.BYTES);
    }

    static boolean begins(byte[] key, byte[] prefix) {
        return key.length >= prefix.length && Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length);
    }
}
