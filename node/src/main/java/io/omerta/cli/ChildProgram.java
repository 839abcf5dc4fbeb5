package io.omerta.cli;

import io.omerta.cli.agent.ScenarioTools;
import io.omerta.cli.cluster.ThisProgram;
import io.omerta.scenarios.load.yaml.Confinement;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Runs commands of this program in processes of their own, which can be ended and may run out of memory alone. */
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
        List<String> words = new ArrayList<>(ThisProgram.words(Omerta.class.getName()));
        words.addAll(1, confinement.options());
        words.addAll(arguments);
        Process process = new ProcessBuilder(words).start();
        EndHook end = EndHook.add(process.toHandle()::destroy); // nobody else would keep it to its time
        try {
            process.getOutputStream().close();
            CompletableFuture<String> results =
                    CompletableFuture.supplyAsync(() -> text(process.inputReader(StandardCharsets.UTF_8), line -> {}));
            CompletableFuture<String> notes =
                    CompletableFuture.supplyAsync(() -> text(process.errorReader(StandardCharsets.UTF_8), say));
            boolean tookTooLong = !process.waitFor(seconds, TimeUnit.SECONDS);
            if (tookTooLong) {
                // By its handle: ending the process itself closes the streams on which it says what it has.
                process.toHandle().destroy();
                if (!process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
                    process.toHandle().destroyForcibly();
                    process.waitFor();
                }
            }
            return new ScenarioTools.Output(process.exitValue(), results.join(), notes.join(), tookTooLong);
        } finally {
            process.destroyForcibly();
            end.remove();
        }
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
