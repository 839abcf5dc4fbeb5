package io.omerta.reports.chart;

import java.awt.image.BufferedImage;
import java.awt.image.DataBufferInt;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.zip.CRC32;
import java.util.zip.Deflater;

/**
 * Writes drawings as PNG (W3C, "Portable Network Graphics", 2003). ImageIO at the same compression level takes three times as
 * long, which adds over 5 % to a short run.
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
        chunk(bytes, "IDAT", compressedRows(image));
        chunk(bytes, "IEND", new byte[0]);
        return bytes.toByteArray();
    }

    /** Each row after a byte for its filter, which is none. One at a time: a tall chart has tens of millions of bytes. */
    private static byte[] compressedRows(BufferedImage image) {
        int[] pixels = ((DataBufferInt) image.getRaster().getDataBuffer()).getData();
        int width = image.getWidth();
        byte[] row = new byte[1 + BYTES_PER_PIXEL * width];
        byte[] part = new byte[1 << 14];
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(1 << 16);
        Deflater deflater = new Deflater(COMPRESSION);
        try {
            for (int first = 0; first < pixels.length; first += width) {
                follow(pixels, first, width, row);
                deflater.setInput(row);
                while (!deflater.needsInput()) {
                    bytes.write(part, 0, deflater.deflate(part));
                }
            }
            deflater.finish();
            while (!deflater.finished()) {
                bytes.write(part, 0, deflater.deflate(part));
            }
            return bytes.toByteArray();
        } finally {
            deflater.end();
        }
    }

    /** Makes the bytes of the row above those of the row that begins at {@code first}; most stay as they are. */
    private static void follow(int[] pixels, int first, int width, byte[] row) {
        for (int x = 0; x < width; x++) {
            int pixel = pixels[first + x];
            if (first == 0 || pixel != pixels[first + x - width]) {
                int place = 1 + BYTES_PER_PIXEL * x;
                row[place] = (byte) (pixel >> 16);
                row[place + 1] = (byte) (pixel >> 8);
                row[place + 2] = (byte) pixel;
            } else {
                int same = Arrays.mismatch(pixels, first + x, first + width, pixels, first + x - width, first);
                x = same < 0 ? width : x + same - 1;
            }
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
