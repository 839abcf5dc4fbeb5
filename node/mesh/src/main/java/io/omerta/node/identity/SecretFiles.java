package io.omerta.node.identity;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Knows the files with a node's keys by their first bytes, since their owner may give them any name. */
public final class SecretFiles {
    private static final int HEAD_BYTES = 64;
    private static final Pattern HEAD = Pattern.compile(new String(SealedBundle.MARK, StandardCharsets.US_ASCII)
            + "|\\{\\s*\"format\"\\s*:\\s*\"" + KeyFile.FORMAT);

    private SecretFiles() {}

    /** Whether this is a backup or a {@link KeyFile}, encrypted or not. A link is neither, nor is a file that cannot be read. */
    public static boolean holdsKeys(Path file) {
        if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            return false;
        }
        try (InputStream in = Files.newInputStream(file)) {
            return HEAD.matcher(new String(in.readNBytes(HEAD_BYTES), StandardCharsets.ISO_8859_1))
                    .lookingAt();
        } catch (IOException unreadable) {
            return false;
        }
    }
}
