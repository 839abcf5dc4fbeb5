package io.omerta.node.rent.shell;

import io.omerta.node.rent.RentedMachines;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * One run of a line that is over when the line is, whatever that leaves in the background. Left to itself, OpenSSH waits for all that
 * holds the output open, and Dropbear closes it, which ends a server when it next writes. So a mark with the exit code follows the line's
 * own output. The machine goes on reading what comes later, when the connection has ended.
 */
public final class Foreground {
    /** Begins the mark and is nowhere else in it. A list of processes shows its escape, and so no mark. */
    private static final char FIRST = 1;

    private final String name = UUID.randomUUID().toString();
    private final byte[] mark = (FIRST + name).getBytes(StandardCharsets.US_ASCII);
    private final CountDownLatch open = new CountDownLatch(2);
    private final OutputStream out;
    private final OutputStream err;
    private volatile int exitCode;

    /** Both take what the line writes, and must not wait for anything. */
    public Foreground(OutputStream out, OutputStream err) {
        this.out = new UpToMark(out);
        this.err = new UpToMark(err);
    }

    /** What the machine's shell is told for a line. */
    String around(String line) {
        String marking = "printf '\\001%s%03d' " + name + " $omerta_code";
        return "omerta_pass() { cat || exec cat >/dev/null; } 2>/dev/null; { { (eval " + RentedMachines.quoted(line)
                + "); omerta_code=$?; " + marking + "; " + marking
                + " >&2; } 2>&1 >&3 3>&- | omerta_pass >&2 3>&-; } 3>&1"
                + " | omerta_pass";
    }

    /** For the standard output of that. */
    OutputStream out() {
        return out;
    }

    /** For its standard error. */
    OutputStream err() {
        return err;
    }

    /** The line's exit code, if all of its output has come within that time. */
    OptionalInt await(long millis) throws InterruptedException {
        return open.await(millis, TimeUnit.MILLISECONDS) ? OptionalInt.of(exitCode) : OptionalInt.empty();
    }

    /** Passes on what comes before the mark. */
    private final class UpToMark extends OutputStream {
        private static final int DIGITS = 3;

        private final OutputStream to;

        /** How many bytes of the mark, and of the digits after it, have come last. */
        private int matched;

        private int code;

        UpToMark(OutputStream to) {
            this.to = to;
        }

        @Override
        public void write(int octet) throws IOException {
            write(new byte[] {(byte) octet}, 0, 1);
        }

        @Override
        public synchronized void write(byte[] content, int from, int length) throws IOException {
            int end = from + length;
            int at = from;
            while (at < end && matched < mark.length + DIGITS) {
                if (matched >= mark.length) {
                    digit(content[at++]);
                } else if (content[at] == mark[matched]) {
                    matched++;
                    at++;
                } else if (matched > 0) {
                    to.write(mark, 0, matched);
                    matched = 0;
                } else {
                    int plain = at;
                    while (at < end && content[at] != FIRST) {
                        at++;
                    }
                    to.write(content, plain, at - plain);
                }
            }
        }

        private void digit(byte digit) {
            code = code * 10 + digit - '0';
            if (++matched == mark.length + DIGITS) {
                exitCode = code;
                open.countDown();
            }
        }
    }
}
