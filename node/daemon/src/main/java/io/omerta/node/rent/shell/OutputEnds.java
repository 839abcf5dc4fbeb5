package io.omerta.node.rent.shell;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Keeps the beginning and the end of what a command writes: why a long one has failed is told last. For use by several threads. */
public final class OutputEnds extends OutputStream {
    private final int headBytes;
    private final int tailBytes;
    private final ByteArrayOutputStream head = new ByteArrayOutputStream();

    /** Holds up to twice what is wanted, so that it is seldom shortened. */
    private final ByteArrayOutputStream tail = new ByteArrayOutputStream();

    private long written;

    /** @param bytesMax of both ends together */
    public OutputEnds(int bytesMax) {
        this.tailBytes = bytesMax / 2;
        this.headBytes = bytesMax - tailBytes;
    }

    @Override
    public void write(int octet) {
        write(new byte[] {(byte) octet}, 0, 1);
    }

    @Override
    public synchronized void write(byte[] content, int from, int length) {
        int first = Math.min(length, headBytes - head.size());
        head.write(content, from, first);
        tail.write(content, from + first, length - first);
        written += length;
        if (tail.size() > 2 * tailBytes) {
            byte[] last = last();
            tail.reset();
            tail.writeBytes(last);
        }
    }

    private byte[] last() {
        return Arrays.copyOfRange(tail.toByteArray(), Math.max(0, tail.size() - tailBytes), tail.size());
    }

    public synchronized boolean isCut() {
        return written > headBytes + tailBytes;
    }

    /** As UTF-8; a line in the middle says how much is missing there. */
    public synchronized String text() {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        text.writeBytes(head.toByteArray());
        if (isCut()) {
            String gap = "\n[" + (written - headBytes - tailBytes) + " bytes are left out]\n";
            text.writeBytes(gap.getBytes(StandardCharsets.UTF_8));
        }
        text.writeBytes(last());
        return text.toString(StandardCharsets.UTF_8);
    }
}
