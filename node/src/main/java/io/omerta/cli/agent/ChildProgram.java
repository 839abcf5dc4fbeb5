package io.omerta.cli.agent;

import io.omerta.cli.process.ThisProgram;
import io.omerta.scenarios.load.yaml.Confinement;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Runs each command in a process of its own, which can be ended, may run out of memory alone, and then gives its memory back. */
final class ChildProgram implements ScenarioTools.Program {
    /** As long as an interrupted run may take to write what it has. */
    private static final int PATIENCE_SECONDS = 60;

    private final Confinement confinement;

    ChildProgram(Confinement confinement) {
        this.confinement = confinement;
    }

    @Override
    public ScenarioTools.Output run(List<String> arguments, long seconds, Consumer<String> say)
            throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(ThisProgram.words());
        words.addAll(1, confinement.options());
        words.addAll(arguments);
        Process process = new ProcessBuilder(words).start();
        try {
            process.getOutputStream().close();
            CompletableFuture<String> results = read(process.inputReader(StandardCharsets.UTF_8), line -> {});
            CompletableFuture<String> notes = read(process.errorReader(StandardCharsets.UTF_8), say);
            boolean tookTooLong;
            try {
                tookTooLong = !process.waitFor(seconds, TimeUnit.SECONDS);
            } finally {
                end(process);
            }
            return new ScenarioTools.Output(process.exitValue(), results.join(), notes.join(), tookTooLong);
        } finally {
            process.destroyForcibly();
        }
    }

    /** By its handle: ending the process itself closes the streams on which it says what it has. */
    private static void end(Process process) throws InterruptedException {
        process.toHandle().destroy();
        if (!process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
            process.toHandle().destroyForcibly();
            process.waitFor();
        }
    }

    /** On a thread of its own: in a shared pool, long runs would keep all other calls waiting. */
    private static CompletableFuture<String> read(BufferedReader reader, Consumer<String> each) {
        return CompletableFuture.supplyAsync(
                () -> text(reader, each), task -> new Thread(task, "output of a run").start());
    }

    private static String text(BufferedReader reader, Consumer<String> each) {
        StringBuilder text = new StringBuilder();
        reader.lines().forEach(line -> {
            text.append(line).append('\n');
            each.accept(line);
        });
        return text.toString();
    }
}
