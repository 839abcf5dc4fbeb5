package io.omerta.scenarios.shard;

import io.omerta.scenarios.run.FoundReplication;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/**
 * What a replication found, as bytes and back, bit for bit. They are Java's serialized form of records, in which a component that older shards lack reads as null or 0. Any other change needs a new {@link StudyHeader#FORMAT}. Only our own classes and the collections they use are read.
 */
final class FoundReplicationBytes {
    private static final ObjectInputFilter OURS = ObjectInputFilter.Config.createFilter("maxdepth=40;"
            + "io.omerta.sim.**;io.omerta.scenarios.run.FoundReplication;"
            + "java.lang.*;java.util.CollSer;java.util.ImmutableCollections$*;java.util.ArrayList;java.util.LinkedHashMap;java.util.HashMap;"
            + "java.util.TreeMap;java.util.Map$Entry;java.util.Collections$*;!*");

    private FoundReplicationBytes() {}

    static byte[] of(FoundReplication found) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Deflater fast = new Deflater(Deflater.BEST_SPEED);
        try (ObjectOutputStream out = new ObjectOutputStream(new DeflaterOutputStream(bytes, fast))) {
            out.writeObject(found);
        } finally {
            fast.end();
        }
        return bytes.toByteArray();
    }

    static FoundReplication read(byte[] bytes) throws IOException {
        try (ObjectInputStream in = new ObjectInputStream(new InflaterInputStream(new ByteArrayInputStream(bytes)))) {
            in.setObjectInputFilter(OURS);
            return (FoundReplication) in.readObject();
        } catch (ClassNotFoundException | ClassCastException stranger) {
            throw new IOException("does not hold a replication's results: " + stranger.getMessage(), stranger);
        }
    }
}
