package io.omerta.cli.agent;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.cli.process.ThisProgram;
import io.omerta.cli.terminal.CliExit;
import io.omerta.scenarios.load.yaml.Confinement;
import io.omerta.sim.agents.llm.Json;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs commands in one confined JVM, since starting one costs far more than an attempt. The JVM is replaced after a timeout, a
 * cancelled call or an internal error. Callers take turns.
 */
final class WarmProgram implements ScenarioTools.Program, AutoCloseable {
    private static final int PATIENCE_SECONDS = 5;

    private final Confinement confinement;
    private @Nullable Process worker;

    WarmProgram(Confinement confinement) {
        this.confinement = confinement;
    }

    @Override
    public ScenarioTools.Output run(List<String> arguments, long seconds, Consumer<String> say)
            throws IOException, InterruptedException {
        Process process = worker();
        FutureTask<ScenarioTools.Output> answer = new FutureTask<>(() -> exchange(process, arguments));
        new Thread(answer, "answer of the worker").start();
        boolean isReusable = false;
        try {
            ScenarioTools.Output output = answer.get(seconds, TimeUnit.SECONDS);
            isReusable = output.exitCode() < CliExit.INTERNAL_ERROR.code();
            return output;
        } catch (TimeoutException late) {
            return new ScenarioTools.Output(CliExit.INTERRUPTED.code(), "", "", true);
        } catch (ExecutionException e) {
            throw new IOException("the simulator's process ended without an answer; call again to start another", e);
        } finally {
            if (!isReusable) {
                close();
            }
        }
    }

    private synchronized Process worker() throws IOException {
        if (worker == null || !worker.isAlive()) {
            List<String> words = new ArrayList<>(ThisProgram.words());
            words.add("worker");
            words.addAll(1, confinement.options());
            worker = new ProcessBuilder(words)
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
        }
        return worker;
    }

    private static ScenarioTools.Output exchange(Process process, List<String> arguments) throws IOException {
        process.outputWriter(StandardCharsets.UTF_8)
                .append(Json.tree(arguments) + "\n")
                .flush();
        BufferedReader lines = process.inputReader(StandardCharsets.UTF_8);
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            if (line.startsWith("{\"exit\"")) { // the JVM may log here too
                JsonNode answer = Json.read(line);
                return new ScenarioTools.Output(
                        answer.path("exit").asInt(),
                        answer.path("results").asText(),
                        answer.path("notes").asText(),
                        false);
            }
        }
        throw new EOFException();
    }

    /** Ends the worker and the programs that it has started. */
    @Override
    public synchronized void close() {
        Process process = worker;
        worker = null;
        if (process != null) {
            List<ProcessHandle> programs = process.descendants().toList();
            process.destroy();
            Process unused = process.onExit()
                    .completeOnTimeout(process, PATIENCE_SECONDS, TimeUnit.SECONDS)
                    .join();
            programs.forEach(ProcessHandle::destroyForcibly);
            unused = process.destroyForcibly().onExit().join();
        }
    }
}
