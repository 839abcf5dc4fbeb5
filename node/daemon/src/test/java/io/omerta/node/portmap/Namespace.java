package io.omerta.node.portmap;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** An anonymous network namespace, which has no way out. Closing it ends what was started in it. */
public final class Namespace implements AutoCloseable {
    private final List<Process> processes = new ArrayList<>();

    /** Skips the test where none can be created. */
    public Namespace() throws IOException {
        Process holder = new ProcessBuilder(
                        "sh", "-c", "exec unshare -n sh -ec 'ip link set lo up; nft list tables; echo ready; exec cat'")
                .start();
        processes.add(holder);
        assumeTrue("ready".equals(holder.inputReader().readLine()), "needs root, iproute2 and nftables");
    }

    public long pid() {
        return processes.get(0).pid();
    }

    public Process start(List<String> command) throws IOException {
        List<String> all = new ArrayList<>(List.of("nsenter", "-n", "-t", Long.toString(pid())));
        all.addAll(command);
        Process process = new ProcessBuilder(all)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        processes.add(process);
        return process;
    }

    public Process java(Class<?> main, String... options) throws IOException {
        List<String> command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:+UseSerialGC"));
        command.addAll(List.of(options));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
        return start(command);
    }

    /** Returns the script's output. */
    public String sh(String script) throws IOException {
        Process shell = start(List.of("sh", "-ec", script));
        String output = new String(shell.getInputStream().readAllBytes(), UTF_8);
        if (shell.onExit().join().exitValue() != 0) {
            throw new IOException("failed: " + script);
        }
        return output;
    }

    /** Sends a line to a program and returns the line that it answers. */
    public static String ask(Process program, String line) throws IOException {
        program.outputWriter().append(line).append('\n').flush();
        String answer = program.inputReader().readLine();
        if (answer == null) {
            throw new IOException("the program ended at: " + line);
        }
        return answer;
    }

    @Override
    public void close() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }
}
