package io.omerta.scenarios.program;

import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.schema.Dimension;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;

/**
 * A running program and its pipes. The replication's own thread blocks on them, since handing lines between threads would double
 * the cost of an event; the pool's watchdog ends a wait by killing the process.
 */
final class ProgramProcess {
    private static final int LINE_BYTES_MAX = 16 << 20;

    private static final int BANNER_BYTES_MAX = 64 << 10;

    /** The start of a line that is meant as an answer, right or wrong. */
    private static final Pattern ANSWER = Pattern.compile("\\s*(\\[\\s*([\\]{]|$)|\\{\\s*[\"}])");

    /** Extra time for the first answer, which includes imports or compilation. */
    private static final long START_NANOS = 20 * VirtualTime.SECOND;

    /** How long a program may be silent after a banner before {@link #probe} closes its input. */
    private static final long SILENCE_NANOS = VirtualTime.SECOND;

    /** Of SIGHUP, SIGINT and SIGTERM, which a terminal or a batch system sends to us as well. */
    private static final List<Integer> SIGNAL_STATUSES = List.of(129, 130, 143);

    final Launch launch;
    final ErrorTail errors;
    private final Process process;
    private final ProcessTree tree;
    private final CountDownLatch shutdown = new CountDownLatch(1);
    private byte[] buffer = new byte[1 << 16];
    private int filled;
    private int lineEnd;
    private boolean hasAnswered;

    /** The first line that was skipped, while no answer has followed. */
    private volatile String banner = "";

    /** Until the watchdog closes the input after a banner. */
    private final AtomicLong patienceNanos = new AtomicLong(Long.MAX_VALUE);

    /** Counted down by the watchdog, not read from a clock, so that suspending the computer is no timeout. */
    private final AtomicLong leftNanos = new AtomicLong(Long.MAX_VALUE);

    private volatile boolean isTimedOut;
    private volatile long hungNanos;

    ProgramProcess(Launch launch) {
        this.launch = launch;
        this.process = launch.start();
        this.tree = new ProcessTree(process.toHandle());
        this.errors = new ErrorTail(process);
    }

    /**
     * Sends an event and returns the answer without its line end.
     *
     * @throws CancellationException if Omerta is being interrupted
     */
    byte[] ask(byte[] event, long timeoutNanos) throws NoAnswer {
        return ask(event, timeoutNanos, true);
    }

    /**
     * Like {@link #ask}, but the next line of its output is the answer, whatever it looks like and whenever it was written. So the answers
     * do not depend on how fast the program is.
     */
    byte[] askPlainly(byte[] event, long timeoutNanos) throws NoAnswer {
        return ask(event, timeoutNanos, false);
    }

    private byte[] ask(byte[] event, long timeoutNanos, boolean skipsBanner) throws NoAnswer {
        long allowedNanos = timeoutNanos + (hasAnswered ? 0 : START_NANOS);
        if (skipsBanner) {
            filled = 0;
        } else if (hasAnswered) {
            dropLine();
        }
        leftNanos.set(allowedNanos);
        try {
            write(event, skipsBanner);
            readLine();
            if (skipsBanner && !hasAnswered) {
                skipBanner();
            }
        } catch (IOException closed) {
            throw noAnswer(allowedNanos);
        } finally {
            leftNanos.set(Long.MAX_VALUE);
        }
        if (!hasAnswered) {
            hasAnswered = true;
            tree.discover();
        }
        return Arrays.copyOf(buffer, lineEnd);
    }

    /**
     * Like {@link #ask}, for an event that no other has to follow. A wrong first answer looks like a banner, but once its input is closed
     * a program that has answered exits, whereas one that is still starting goes on to answer.
     */
    byte[] probe(byte[] event, long timeoutNanos) throws NoAnswer {
        patienceNanos.set(SILENCE_NANOS);
        try {
            return ask(event, timeoutNanos);
        } finally {
            if (patienceNanos.getAndSet(Long.MAX_VALUE) <= 0) {
                kill();
            }
        }
    }

    private void write(byte[] event, boolean mustArrive) throws IOException {
        try {
            process.getOutputStream().write(event);
            process.getOutputStream().flush();
        } catch (IOException closed) {
            readLine(); // what it printed before it exited belongs in the message
            if (mustArrive) {
                throw closed;
            }
        }
    }

    private void dropLine() {
        filled -= lineEnd + 1;
        System.arraycopy(buffer, lineEnd + 1, buffer, 0, filled);
    }

    private boolean looksLikeAnswer() {
        return ANSWER.matcher(new String(buffer, 0, Math.min(lineEnd, 200), StandardCharsets.ISO_8859_1))
                .lookingAt();
    }

    /** After the last {@link #askPlainly}: closes its input, and says whether another answer follows within a second. */
    boolean answersUnasked() {
        tree.discover();
        closeInput();
        leftNanos.set(SILENCE_NANOS);
        try {
            dropLine();
            readLine();
            return looksLikeAnswer();
        } catch (IOException | InvalidAnswer none) {
            return false;
        }
    }

    boolean isTimedOut() {
        return isTimedOut;
    }

    /** What a program prints before it can redirect its output, as an imported library may, counts as standard error. */
    private void skipBanner() throws IOException {
        int skipped = 0;
        while (!looksLikeAnswer()) {
            banner = banner.isEmpty() ? line() : banner;
            errors.add(buffer, lineEnd + 1);
            skipped += lineEnd + 1;
            if (skipped > BANNER_BYTES_MAX) {
                throw new InvalidAnswer(
                        "it has printed more than 64 KiB before its first answer, the limit; print to standard error instead");
            }
            dropLine();
            readLine();
        }
        banner = "";
    }

    private void readLine() throws IOException {
        for (lineEnd = 0; ; lineEnd++) {
            if (lineEnd == filled) {
                fill();
            }
            if (buffer[lineEnd] == '\n') {
                return;
            }
        }
    }

    private void fill() throws IOException {
        if (filled == LINE_BYTES_MAX) {
            throw new InvalidAnswer(
                    "the line is longer than 16 MiB, the limit for one answer; to model a large message, set \"bytes\" and leave the data out");
        }
        if (filled == buffer.length) {
            buffer = Arrays.copyOf(buffer, 2 * filled);
        }
        int count = process.getInputStream().read(buffer, filled, buffer.length - filled);
        if (count < 0) {
            throw new EOFException();
        }
        filled += count;
    }

    /** Output after the answer would be taken for the answer to the next event. */
    void requireOneLine() {
        if (filled > lineEnd + 1) {
            throw new InvalidAnswer(
                    "more output follows it: " + Excerpt.of(Arrays.copyOfRange(buffer, lineEnd + 1, filled), 0)
                            + "; write exactly one line for each event, and print everything else to standard error");
        }
    }

    /** The start of the last answer, complete or not. */
    String line() {
        return banner.isEmpty() ? Excerpt.of(Arrays.copyOf(buffer, Math.min(filled, lineEnd)), 0) : banner;
    }

    boolean hasAnswered() {
        return hasAnswered;
    }

    private NoAnswer noAnswer(long allowedNanos) {
        boolean hasExited = awaitExit(5_000);
        kill();
        try {
            // Ctrl-C reaches the program before our shutdown begins, and is not its failure.
            if (shutdown.await(
                    hasExited && SIGNAL_STATUSES.contains(process.exitValue()) ? 2_000 : 50, TimeUnit.MILLISECONDS)) {
                Thread.sleep(1_000); // for the other shutdown hooks to cancel the run
                throw new CancellationException("interrupted");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        String unanswered = banner.isEmpty() ? "" : "its output is not a JSON array of effects, and ";
        if (isTimedOut) {
            hungNanos = allowedNanos;
            return new NoAnswer(
                    unanswered + "the program did not answer within " + Dimension.DURATION.format(allowedNanos)
                            + "; end each answer with a newline and flush it, or raise " + launch.key() + ".timeout");
        }
        return new NoAnswer(unanswered
                + (patienceNanos.get() <= 0 ? "at the end of its input " : "")
                + (hasExited
                        ? "the program exited with status " + process.exitValue()
                        : "the program closed its standard input or output")
                + errors.cause().map(cause -> ": " + cause).orElse(""));
    }

    /** Called by the watchdog. */
    void elapse(long nanos) {
        if (!process.isAlive()) {
            tree.kill();
        } else if (leftNanos.getAndAdd(-nanos) <= 0) {
            isTimedOut = true;
            tree.kill();
        } else {
            tree.cpuNanos(); // it cannot be read after an exit
            if (!banner.isEmpty() && patienceNanos.addAndGet(-nanos) <= 0) {
                closeInput();
            }
        }
    }

    private void closeInput() {
        try {
            process.getOutputStream().close();
        } catch (IOException gone) {
            // It has exited already.
        }
    }

    /** A timeout counts in full, or a budget would never end a search among runs that hang. */
    long cpuNanos() {
        return Math.max(tree.cpuNanos(), hungNanos);
    }

    boolean isAlive() {
        return process.isAlive();
    }

    void kill() {
        tree.kill();
        awaitExit(2_000);
    }

    /** Kills it because Omerta is ending. */
    void interrupt() {
        shutdown.countDown();
        kill();
    }

    /** Closes its input, and kills what has not exited a second later. */
    void end() {
        tree.discover();
        try (InputStream unused = process.getInputStream()) {
            closeInput();
            awaitExit(1_000);
        } catch (IOException gone) {
            // It has exited already.
        }
        kill();
    }

    private boolean awaitExit(long millis) {
        try {
            return process.waitFor(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
