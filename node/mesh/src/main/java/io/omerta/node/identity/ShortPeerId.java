package io.omerta.node.identity;

import io.omerta.node.noise.Sha256;
import io.omerta.protocol.wire.PeerId;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * The name of a peer for people: the first eight bytes of the SHA-256 of its public key. It tells peers apart, but does not
 * prove anything: another key with the same name can be found.
 *
 * @param hex 16 lower-case hexadecimal digits
 */
public record ShortPeerId(String hex) {
    private static final int BYTES = 8;
    private static final Pattern FORM = Pattern.compile("[0-9a-f]{" + 2 * BYTES + "}");

    public ShortPeerId {
        if (!isWellFormed(hex)) {
            throw new IllegalArgumentException(
                    "a short peer id has " + 2 * BYTES + " lower-case hexadecimal digits, but was \"" + hex + "\"");
        }
    }

    public static ShortPeerId of(PeerId peer) {
        return new ShortPeerId(HexFormat.of().formatHex(new Sha256().hash(peer.toByteArray()), 0, BYTES));
    }

    /** Whether a text is the form of one. */
    public static boolean isWellFormed(String text) {
        return FORM.matcher(text).matches();
    }

    @Override
    public String toString() {
        return hex;
    }
}
