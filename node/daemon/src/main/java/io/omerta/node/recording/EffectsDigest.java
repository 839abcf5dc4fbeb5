package io.omerta.node.recording;

import io.omerta.protocol.host.Effects;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** Passes effects on and hashes them: SHA-256 over kind, numbers, length and bytes of each, in order. */
final class EffectsDigest implements Effects {
    private final Effects next;
    private final MessageDigest digest;
    private final ByteBuffer numbers = ByteBuffer.allocate(1 + 2 * Long.BYTES + Integer.BYTES);

    EffectsDigest(Effects next) {
        this.next = next;
        try {
            this.digest = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java runtime has SHA-256", e);
        }
    }

    byte[] value() {
        return digest.digest();
    }

    private void add(int kind, long one, long other, byte[] bytes) {
        numbers.clear();
        numbers.put((byte) kind).putLong(one).putLong(other).putInt(bytes.length);
        digest.update(numbers.array());
        digest.update(bytes);
    }

    @Override
    public void send(int to, byte[] payload) {
        add(1, to, 0, payload);
        next.send(to, payload);
    }

    @Override
    public void startTimer(long timer, long delayNanos) {
        add(2, timer, delayNanos, new byte[0]);
        next.startTimer(timer, delayNanos);
    }

    @Override
    public void cancelTimer(long timer) {
        add(3, timer, 0, new byte[0]);
        next.cancelTimer(timer);
    }

    @Override
    public void append(byte[] entry) {
        add(4, 0, 0, entry);
        next.append(entry);
    }

    @Override
    public boolean keepsEntries() {
        return next.keepsEntries();
    }

    @Override
    public void emit(String event, byte[] detail) {
        add(5, 0, 0, event.getBytes(StandardCharsets.UTF_8));
        add(6, 0, 0, detail);
        next.emit(event, detail);
    }
}
