package io.omerta.node.container;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.io.input.CloseShieldInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a layer with names and extended attributes as bytes, one per character. Commons Compress decodes pax records as UTF-8, which
 * would corrupt file capabilities and names in other encodings, so this class keeps the raw records.
 */
final class LayerReader extends TarArchiveInputStream {
    private static final int HEADER_BYTES_MAX = 1 << 20;

    private final ByteArrayOutputStream pax = new ByteArrayOutputStream();
    private long headerBytes;

    /** @param attributes the pax records with its extended attributes */
    record Entry(TarArchiveEntry header, String path, String target, String attributes) {}

    /** Some tools do not pad the last file. A truncated layer is caught by its digest. The caller closes the stream. */
    LayerReader(InputStream in) {
        super(
                new SequenceInputStream(
                        CloseShieldInputStream.wrap(in),
                        new ByteArrayInputStream(new byte[TarConstants.DEFAULT_RCDSIZE - 1])),
                StandardCharsets.ISO_8859_1.name());
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        int count = super.read(buffer, offset, length);
        TarArchiveEntry entry = getCurrentEntry();
        if (count > 0
                && (entry.isPaxHeader()
                        || entry.isGlobalPaxHeader()
                        || entry.isGNULongNameEntry()
                        || entry.isGNULongLinkEntry())) {
            headerBytes += count;
            if (Math.max(headerBytes, entry.getSize()) > HEADER_BYTES_MAX) {
                throw new IOException("a file in it has more than 1 MiB of attributes");
            }
            if (entry.isPaxHeader()) {
                pax.write(buffer, offset, count);
            }
        }
        return count;
    }

    /** Returns null at the end. */
    @Nullable
    Entry next() throws IOException {
        pax.reset();
        headerBytes = 0;
        try {
            TarArchiveEntry header = getNextEntry();
            if (header != null && !header.isCheckSumOK()) {
                throw new IOException("a tar header has a wrong checksum");
            }
            return header == null ? null : withRawRecords(header);
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new IOException("a tar header is damaged", e);
        }
    }

    /** A record is "LENGTH key=value\n". */
    private Entry withRawRecords(TarArchiveEntry header) {
        String records = pax.toString(StandardCharsets.ISO_8859_1);
        Map<String, String> values = new TreeMap<>();
        StringBuilder attributes = new StringBuilder();
        for (int at = 0; at < records.length(); ) {
            int space = records.indexOf(' ', at);
            int sign = records.indexOf('=', space);
            int end = at + Integer.parseInt(records.substring(at, space));
            String key = records.substring(space + 1, sign);
            values.put(key, records.substring(sign + 1, end - 1));
            if (key.matches("(SCHILY|LIBARCHIVE)\\.xattr\\.(user|security)\\..*")) {
                attributes.append(records, at, end);
            }
            at = end;
        }
        return new Entry(
                header,
                values.getOrDefault("GNU.sparse.name", values.getOrDefault("path", header.getName())),
                values.getOrDefault("linkpath", header.getLinkName()),
                attributes.toString());
    }
}
