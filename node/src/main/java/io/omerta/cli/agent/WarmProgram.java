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
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs short commands in a confined JVM that is kept between them, since starting one costs far more than they do. The JVM is replaced
 * after a timeout, a cancelled call or an internal error. A call that finds it busy starts another, and only one of them is kept.
 */
final class WarmProgram implements ScenarioTools.Program, AutoCloseable {
    private static final int PATIENCE_SECONDS = 5;

    private final Confinement confinement;
    private final Set<Process> workers = new LinkedHashSet<>();
    private @Nullable Process idle;

    WarmProgram(Confinement confinement) {
        this.confinement = confinement;
    }

    @Override
    public ScenarioTools.Output run(List<String> arguments, long seconds, Consumer<String> say)
            throws IOException, InterruptedException {
        Process process = take();
        FutureTask<ScenarioTools.Output> answer = new FutureTask<>(() -> exchange(process, arguments));
        new Thread(answer, "answer of the worker").start();
        boolean isReusable = false;
        try {
            ScenarioTools.Output output = answer.get(seconds, TimeUnit.SECONDS);
            isReusable = output.exitCode() < CliExit.INTERNAL_ERROR.code();
            output.notes().lines().forEach(say);
            return output;
        } catch (TimeoutException late) {
            return new ScenarioTools.Output(CliExit.INTERRUPTED.code(), "", "", true);
        } catch (ExecutionException e) {
            throw new IOException("the simulator's process ended without an answer; call again to start another", e);
        } finally {
            if (!(isReusable && keep(process))) {
                end(process);
            }
        }
    }

    private synchronized Process take() throws IOException {
        workers.removeIf(worker -> !worker.isAlive());
        Process worker = idle;
        idle = null;
        if (worker == null || !workers.contains(worker)) {
            List<String> words = new ArrayList<>(ThisProgram.words());
            words.add("worker");
            words.addAll(1, confinement.options());
            worker = new ProcessBuilder(words)
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            workers.add(worker);
        }
        return worker;
    }

    /** False if another one is kept already. */
    private synchronized boolean keep(Process worker) {
        if (idle != null) {
            return false;
        }
        idle = worker;
        return true;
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

    @Override
    public synchronized void close() {
        workers.stream().filter(Process::isAlive).forEach(WarmProgram::end);
    }

    /** Ends a worker and the programs that it has started. */
    private static void end(Process worker) {
        List<ProcessHandle> programs = worker.descendants().toList();
        worker.destroy();
        Process unused = worker.onExit()
                .completeOnTimeout(worker, PATIENCE_SECONDS, TimeUnit.SECONDS)
                .join();
        programs.forEach(ProcessHandle::destroyForcibly);
        unused = worker.destroyForcibly().onExit().join();
    }
}
