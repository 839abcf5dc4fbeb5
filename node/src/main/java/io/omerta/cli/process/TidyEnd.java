package io.omerta.cli.process;

import io.omerta.cli.terminal.Terminal;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.IExecutionStrategy;
import picocli.CommandLine.ParseResult;

/**
 * If the program is ended from outside, by Ctrl-C or {@code timeout} for example, ends the programs that a command has started and
 * interrupts it, so that it removes its drafts as after a failure.
 */
public final class TidyEnd implements IExecutionStrategy {
    private static final long PATIENCE_SECONDS = 10;

    /** A command that leaves nothing to run on, and has no better way to end. */
    public interface Wanted {}

    private final IExecutionStrategy usual;
    private final Terminal terminal;

    public TidyEnd(IExecutionStrategy usual, Terminal terminal) {
        this.terminal = terminal;
        this.usual = usual;
    }

    @Override
    public int execute(ParseResult parsed) {
        if (parsed.asCommandLineList().stream().noneMatch(each -> each.getCommand() instanceof Wanted)) {
            return usual.execute(parsed);
        }
        Thread command = Thread.currentThread();
        CompletableFuture<Boolean> over = new CompletableFuture<>();
        EndHook hook = EndHook.add(() -> {
            terminal.out().stream().close(); // what an interrupted command finds is no result
            endPrograms();
            command.interrupt();
            await(over);
        });
        try {
            return usual.execute(parsed);
        } finally {
            over.complete(true);
            hook.remove();
        }
    }

    private static void endPrograms() {
        List<ProcessHandle> programs = ProcessHandle.current().children().toList();
        ProcessHandle.current().descendants().forEach(ProcessHandle::destroy);
        programs.forEach(program -> await(program.onExit().thenApply(ended -> true)));
    }

    private static void await(CompletableFuture<Boolean> done) {
        boolean unused = done.completeOnTimeout(false, PATIENCE_SECONDS, TimeUnit.SECONDS)
                .join();
    }
}
