package io.omerta.reports.chart;

import java.awt.image.BufferedImage;
import java.awt.image.DataBufferInt;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32;
import java.util.zip.Deflater;

/**
 * Writes drawings as PNG (W3C, "Portable Network Graphics", 2003) without trying out filters, which are for photographs: the
 * writer of the Java runtime spends most of a report's time on them.
 */
final class PngImage {
    private static final byte[] SIGNATURE = {(byte) 0x89, 'P', 'N', 'G', '\r', '\n', 0x1A, '\n'};
    /** The next level makes charts a fifth smaller and takes nearly three times as long. */
    private static final int COMPRESSION = 3;

    private static final int BYTES_PER_PIXEL = 3;

    private PngImage() {}

    /** @param image of type {@link BufferedImage#TYPE_INT_RGB} */
    static byte[] of(BufferedImage image) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(1 << 16);
        bytes.writeBytes(SIGNATURE);
        chunk(
                bytes,
                "IHDR",
                ByteBuffer.allocate(13)
                        .putInt(image.getWidth())
                        .putInt(image.getHeight())
                        .put(new byte[] {8, 2, 0, 0, 0}) // 8 bits, red green blue, nothing optional
                        .array());
        chunk(bytes, "IDAT", compressed(rows(image)));
        chunk(bytes, "IEND", new byte[0]);
        return bytes.toByteArray();
    }

    /** Each row after a byte for its filter, which is none. */
    private static byte[] rows(BufferedImage image) {
        int[] pixels = ((DataBufferInt) image.getRaster().getDataBuffer()).getData();
        int width = image.getWidth();
        byte[] rows = new byte[(BYTES_PER_PIXEL * width + 1) * image.getHeight()];
        int place = 0;
        for (int first = 0; first < pixels.length; first += width) {
            place++;
            for (int i = first; i < first + width; i++) {
                rows[place++] = (byte) (pixels[i] >> 16);
                rows[place++] = (byte) (pixels[i] >> 8);
                rows[place++] = (byte) pixels[i];
            }
        }
        return rows;
    }

    private static byte[] compressed(byte[] rows) {
        Deflater deflater = new Deflater(COMPRESSION);
        try {
            deflater.setInput(rows);
            deflater.finish();
            ByteArrayOutputStream bytes = new ByteArrayOutputStream(1 << 16);
            byte[] part = new byte[1 << 14];
            while (!deflater.finished()) {
                bytes.write(part, 0, deflater.deflate(part));
            }
            return bytes.toByteArray();
        } finally {
            deflater.end();
        }
    }

    private static void chunk(ByteArrayOutputStream to, String type, byte[] content) {
        byte[] name = type.getBytes(StandardCharsets.US_ASCII);
        CRC32 checksum = new CRC32();
        checksum.update(name);
        checksum.update(content);
        to.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(content.length).array());
        to.writeBytes(name);
        to.writeBytes(content);
        to.writeBytes(ByteBuffer.allocate(Integer.BYTES)
                .putInt((int) checksum.getValue())
                .array());
    }
}
