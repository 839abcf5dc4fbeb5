package io.omerta.node.store;

import io.omerta.node.file.DurableFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * A journal of one entry that members copy between their computers. It keeps an older mark, so that the entry alone decides which
 * programs can use it. {@link FileJournal#read} reads it.
 */
public final class SharedFile {
    private static final byte[] MARK = "OMTJRN03".getBytes(StandardCharsets.US_ASCII);

    private SharedFile() {}

    /** Creates or replaces the file. */
    public static void write(Path file, byte[] entry) throws IOException {
        ByteBuffer record = JournalFormat.record(JournalFormat.seed(ByteBuffer.wrap(MARK)), entry);
        byte[] content = ByteBuffer.allocate(MARK.length + record.remaining())
                .put(MARK)
                .put(record)
                .array();
        DurableFile.write(file, content);
    }
}
