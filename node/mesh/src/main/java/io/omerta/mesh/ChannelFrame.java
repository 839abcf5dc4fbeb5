package io.omerta.mesh;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A call on the wire, after {@link #TOPIC}: one byte (1 for a request, 0 for a message), the length of the channel's name in
 * one byte, the name and the payload. A response is a status byte and the payload.
 */
@SuppressWarnings("ArrayRecordComponent") // never compared, and a copy would cost up to a megabyte
record ChannelFrame(boolean isRequest, String channel, byte[] payload) {
    static final String TOPIC = "channel/1 ";

    static final byte OK = 0;
    static final byte NO_HANDLER = 1;
    static final byte BUSY = 2;
    static final byte FAILED = 3;

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._/-]{1,64}");

    static void checkName(String channel) {
        if (!NAME.matcher(channel).matches()) {
            throw new IllegalArgumentException(
                    "a channel name has 1 to 64 ASCII letters, digits or . _ - /, but was \"" + channel + "\"");
        }
    }

    private static void checkSize(byte[] payload) {
        if (payload.length > Mesh.PAYLOAD_BYTES_MAX) {
            throw new IllegalArgumentException("a payload has at most " + Mesh.PAYLOAD_BYTES_MAX + " bytes, but had "
                    + payload.length + "; split it");
        }
    }

    byte[] encode() {
        checkName(channel);
        checkSize(payload);
        return ByteBuffer.allocate(2 + channel.length() + payload.length)
                .put((byte) (isRequest ? 1 : 0))
                .put((byte) channel.length())
                .put(channel.getBytes(StandardCharsets.US_ASCII))
                .put(payload)
                .array();
    }

    /** Null if {@link #encode} cannot have produced the bytes. */
    static @Nullable ChannelFrame decode(byte[] bytes) {
        if (bytes.length < 2 || (bytes[0] & ~1) != 0 || bytes[1] < 0 || bytes.length < 2 + bytes[1]) {
            return null;
        }
        String channel = new String(bytes, 2, bytes[1], StandardCharsets.US_ASCII);
        byte[] payload = Arrays.copyOfRange(bytes, 2 + bytes[1], bytes.length);
        return NAME.matcher(channel).matches() && payload.length <= Mesh.PAYLOAD_BYTES_MAX
                ? new ChannelFrame(bytes[0] == 1, channel, payload)
                : null;
    }

    static byte[] success(byte[] payload) {
        checkSize(payload);
        return ByteBuffer.allocate(1 + payload.length).put(OK).put(payload).array();
    }

    /** Null for a success. An unknown status comes from a peer that does not serve channels. */
    static MeshException.@Nullable Reason refusal(byte[] response) {
        return switch (response.length == 0 ? NO_HANDLER : response[0]) {
            case OK -> null;
            case BUSY -> MeshException.Reason.BUSY;
            case FAILED -> MeshException.Reason.HANDLER_FAILED;
            default -> MeshException.Reason.NO_HANDLER;
        };
    }

    static byte[] result(byte[] response) {
        return Arrays.copyOfRange(response, 1, response.length);
    }
}
