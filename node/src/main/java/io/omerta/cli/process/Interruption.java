package io.omerta.cli.process;

import io.omerta.cli.terminal.Terminal;
import io.omerta.scenarios.load.plugin.TemporaryFolder;
import io.omerta.sim.replication.CancellationToken;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Turns Ctrl-C into a cancellation: the run ends at the next chance, and what is finished is written before the process
 * goes, which it does with the code of the signal.
 */
public final class Interruption implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final CancellationToken token = new CancellationToken();
    private final CountDownLatch written = new CountDownLatch(1);
    private final Thread hook = new Thread(this::interrupted, "interruption");
    private final Runnable releaseFolders = TemporaryFolder.keep();
    private final Terminal terminal;
    private final Runnable cancel;

    /** Of work that looks at the token. */
    public Interruption(Terminal terminal) {
        this.terminal = terminal;
        this.cancel = token::cancel;
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /** Of work that a thread does, which ends when that is interrupted. */
    public Interruption(Terminal terminal, Thread worker) {
        this.terminal = terminal;
        this.cancel = worker::interrupt;
        Runtime.getRuntime().addShutdownHook(hook);
    }

    public CancellationToken token() {
        return token;
    }

    private void interrupted() {
        cancel.run();
        try {
            awaitEnd(written, PATIENCE, terminal.err()::println);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            releaseFolders.run();
        }
    }

    /** Gives up on work that does not end, but not while results are written. */
    static void awaitEnd(CountDownLatch written, Duration patience, Consumer<String> say) throws InterruptedException {
        while (!written.await(patience.toMillis(), TimeUnit.MILLISECONDS)) {
            if (!ResultWriting.isUnderWay()) {
                say.accept("interrupted, but the run did not end within " + patience.toSeconds()
                        + " s; its results are lost");
                return;
            }
            say.accept("still writing what has finished; \"kill -9 "
                    + ProcessHandle.current().pid() + "\" gives it up");
        }
    }

    /** Everything is written. */
    @Override
    public void close() {
        written.countDown();
        releaseFolders.run();
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException shuttingDown) {
            return; // the hook is running and has just been let go
        }
    }
}
