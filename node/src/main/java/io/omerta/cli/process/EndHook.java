package io.omerta.cli.process;

import java.util.concurrent.Semaphore;

/** Does something if the program is ended from outside, by Ctrl-C for example, before a command is done. */
public final class EndHook {
    private final Thread thread;

    private EndHook(Thread thread) {
        this.thread = thread;
    }

    public static EndHook add(Runnable action) {
        Thread thread = new Thread(action, "end");
        Runtime.getRuntime().addShutdownHook(thread);
        return new EndHook(thread);
    }

    /** Says that the command is done. Does not return if the program is ending: what is left to do is being done then. */
    public void remove() {
        try {
            Runtime.getRuntime().removeShutdownHook(thread);
        } catch (IllegalStateException ending) {
            new Semaphore(0).acquireUninterruptibly();
        }
    }
}
