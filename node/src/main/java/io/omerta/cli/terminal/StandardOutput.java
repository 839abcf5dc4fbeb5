package io.omerta.cli.terminal;

import io.omerta.node.file.FileTrouble;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** The standard output of this process. It remembers what went wrong, of which a {@link java.io.PrintStream} says nothing. */
public final class StandardOutput extends OutputStream {
    // As in sys/stat.h.
    private static final int TYPE = 0xF000;
    private static final int PIPE = 0x1000;
    private static final int SOCKET = 0xC000;

    private static final long PAUSE_NANOS = 1_000_000;

    private final OutputStream stream = new FileOutputStream(FileDescriptor.out);
    private volatile @Nullable IOException failure;

    @Override
    public void write(int one) throws IOException {
        write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        try {
            stream.write(bytes, offset, length);
        } catch (IOException e) {
            failure = e;
            throw e;
        }
    }

    @Override
    public void close() throws IOException {
        stream.close();
    }

    /** Why some of the output is lost; null if none is, or if its reader has only had enough, as {@code head} has. */
    public @Nullable IOException loss() {
        return failure == null || hasReader() ? null : failure;
    }

    /** What a user is told of a loss. */
    public static String cutOff(IOException loss) {
        return "the output is truncated: " + FileTrouble.reason(loss) + "; make room, or send it elsewhere";
    }

    /**
     * Writes all that comes, even if a program that shares the output, as {@code ssh} does after {@code 2>&1}, has told it not to wait
     * for its reader. For a thread that nobody interrupts, which would close the output.
     */
    public static void copy(InputStream from) throws IOException {
        FileChannel to = new FileOutputStream(FileDescriptor.out).getChannel();
        byte[] some = new byte[1 << 16];
        for (int count = from.read(some); count >= 0; count = from.read(some)) {
            ByteBuffer left = ByteBuffer.wrap(some, 0, count);
            while (left.hasRemaining()) {
                if (to.write(left) == 0) {
                    LockSupport.parkNanos(PAUSE_NANOS);
                }
            }
        }
    }

    /** Whether it leads to another program. */
    public static boolean hasReader() {
        try {
            int type = (Integer) Files.getAttribute(Path.of("/dev/stdout"), "unix:mode") & TYPE;
            return type == PIPE || type == SOCKET;
        } catch (IOException | UnsupportedOperationException unknown) {
            return false;
        }
    }
}
