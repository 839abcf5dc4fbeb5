package io.omerta.node.swarm;

import io.omerta.node.file.DurableFile;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.swarm.FolderScript.Part;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Moves inputs, logs, checkpoints and outputs between a job's folder and its VMs. For use by several threads. */
final class TaskFiles {
    private static final List<String> STREAMS = List.of("out", "err");
    private static final int LOG_PIECE_BYTES = 256 << 10;
    private static final int NOTE_BYTES_MAX = 4_000;

    private final TaskPlan plan;
    private final JobFolder folder;
    private final TaskScript script;
    private final FolderScript folders;

    /** By VM, the folders that it has received. Each set is also the lock for uploads to its VM. */
    private final Map<String, Set<String>> sent = new ConcurrentHashMap<>();

    /** A VM has received files and could not unpack them. Another VM of the same size would fail too. */
    static final class UnpackingException extends IOException {
        private static final long serialVersionUID = 1;

        UnpackingException(String message) {
            super(message);
        }
    }

    TaskFiles(JobOrder order, JobFolder folder) {
        this.plan = order.plan();
        this.folder = folder;
        this.script = new TaskScript(order);
        this.folders = new FolderScript(order);
    }

    /** Whether a VM has the job's inputs. */
    boolean isReady(Fleet.Machine machine) {
        return !Files.exists(folder.inputs())
                || sent.getOrDefault(machine.id(), Set.of()).contains("in");
    }

    /** Sends the inputs and the task's checkpoint, unless the VM has them. */
    void stage(Fleet.Machine machine, Attempt attempt) throws IOException {
        send(machine, folder.inputs(), "in");
        if (attempt.number() > 1) {
            send(machine, folder.checkpoint(attempt.task()), attempt.name() + ".restore");
        }
    }

    private void send(Fleet.Machine machine, Path archive, String name) throws IOException {
        Set<String> there = sent.computeIfAbsent(machine.id(), id -> ConcurrentHashMap.newKeySet());
        synchronized (there) {
            if (!there.contains(name) && Files.exists(archive) && machine.run(folders.has(name), output -> {}) != 0) {
                StringBuilder said = new StringBuilder();
                try (InputStream input = Files.newInputStream(archive)) {
                    if (machine.run(folders.receive(name), input, output -> said.append(line(output))) != 0) {
                        throw new UnpackingException("the VM " + machine.id() + " cannot unpack the job's files ("
                                + said + "); its image needs tar, and --memory or --disk must hold them twice");
                    }
                }
            }
            there.add(name);
        }
    }

    private static String line(InputStream output) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = output.read();
                next >= 0 && next != '\n' && line.length() < NOTE_BYTES_MAX;
                next = output.read()) {
            line.append((char) next);
        }
        return line.toString();
    }

    private Path log(Attempt attempt, String stream) throws IOException {
        return Files.createDirectories(folder.logs()).resolve(attempt.name() + "." + stream);
    }

    boolean hasNewLogs(Attempt attempt, InputStream answer) throws IOException {
        return TaskScript.hasNewLogs(
                answer,
                log(attempt, "out").toFile().length(),
                log(attempt, "err").toFile().length());
    }

    /** Appends what a running attempt has written since the last call. */
    void fetchLogs(Fleet.Machine machine, Attempt attempt) throws IOException {
        for (String stream : STREAMS) {
            if (JobFolder.spareBytes(folder.results()) > LOG_PIECE_BYTES) {
                Path log = log(attempt, stream);
                int unused = machine.run(
                        script.log(attempt, stream, log.toFile().length(), LOG_PIECE_BYTES),
                        output -> Files.write(
                                log,
                                output.readNBytes(LOG_PIECE_BYTES),
                                StandardOpenOption.CREATE,
                                StandardOpenOption.APPEND));
            }
        }
    }

    /** Fetches the files of an attempt that has ended; returns what is wrong with them, or an empty text. */
    String collect(Fleet.Machine machine, Attempt attempt, int exitCode) throws IOException {
        for (String stream : STREAMS) {
            Path log = log(attempt, stream);
            Path whole = folder.results().resolve(attempt.task() + "." + stream);
            Files.deleteIfExists(log);
            if (Files.size(whole) > 0) {
                JobFolder.link(whole, log);
            }
        }
        String outputs = fetchOutputs(machine, attempt, false);
        String checkpoint = exitCode == 0 ? "" : fetchCheckpoint(machine, attempt, false);
        return outputs.isEmpty() ? checkpoint : outputs;
    }

    /** Returns what is wrong with the outputs, or an empty text. */
    String fetchOutputs(Fleet.Machine machine, Attempt attempt, boolean isRunning) throws IOException {
        return plan.outputs().isEmpty()
                ? ""
                : fetch(
                        machine,
                        attempt,
                        Part.OUTPUTS,
                        isRunning,
                        isRunning ? folder.partialOutputs(attempt.task()) : folder.outputs(attempt.task()));
    }

    /** Replaces the task's checkpoint if a complete one arrives; otherwise returns why not. */
    String fetchCheckpoint(Fleet.Machine machine, Attempt attempt, boolean isRunning) throws IOException {
        if (plan.checkpoint().isEmpty()) {
            return "";
        }
        Path files = folder.results().resolve(attempt.task() + ".checkpoint");
        try {
            String problem = fetch(machine, attempt, Part.CHECKPOINT, isRunning, files);
            Path state = files.resolve(plan.checkpoint());
            if (problem.isEmpty()
                    && Files.isDirectory(state)
                    && !JobFolder.content(state).isEmpty()) {
                // Packed anew, so that one provider cannot put other files on the VM of the next.
                Path draft = folder.results().resolve(attempt.task() + ".draft");
                InputArchive.write(draft, files, List.of(plan.checkpoint()), List.of(), List.of());
                DurableFile.commit(draft, folder.checkpoint(attempt.task()));
            }
            return problem;
        } finally {
            JobFolder.delete(files);
        }
    }

    boolean hasCheckpoint(int task) {
        return Files.exists(folder.checkpoint(task));
    }

    /** Deletes what a task that has succeeded no longer needs. */
    void tidy(int task) throws IOException {
        Files.deleteIfExists(folder.checkpoint(task));
        JobFolder.delete(folder.partialOutputs(task));
    }

    private String fetch(Fleet.Machine machine, Attempt attempt, Part part, boolean isRunning, Path to)
            throws IOException {
        Path archive = folder.results().resolve(attempt.task() + ".draft");
        List<Long> note = new ArrayList<>();
        try {
            int unused = machine.run(
                    folders.fetch(attempt, part, isRunning), output -> note.addAll(download(output, archive)));
            JobFolder.delete(to);
            return unpack(archive, note, part, to);
        } finally {
            Files.deleteIfExists(archive);
        }
    }

    /** Returns the archive's size, the exit status of tar and the patterns without a match. */
    private List<Long> download(InputStream output, Path archive) throws IOException {
        String line = line(output);
        if (!line.matches("[0-9]{1,18}(?: [0-9]{1,9})++")) {
            throw new IOException("the VM does not send the task's files");
        }
        List<Long> note = Stream.of(line.split(" ", -1)).map(Long::valueOf).toList();
        long bytes = note.get(0);
        if (bytes <= plan.outputBytesMax()) {
            if (2 * bytes > JobFolder.spareBytes(folder.results())) {
                throw new TaskScript.KeepingException(new IOException(
                        "the disk of " + folder.results() + " has no room to unpack " + (bytes >> 20) + " MiB"));
            }
            TaskScript.copy(output, bytes, archive);
        }
        return note;
    }

    private String unpack(Path archive, List<Long> note, Part part, Path to) {
        String what = part == Part.OUTPUTS ? "the output" : "the checkpoint";
        if (note.get(0) > plan.outputBytesMax()) {
            return what + " has " + note.get(0) + " bytes, and --output-max allows " + plan.outputBytesMax();
        }
        try {
            OutputArchive.unpack(archive, to, Math.min(plan.outputBytesMax(), JobFolder.spareBytes(folder.results())));
        } catch (IOException e) {
            return what + " is incomplete: " + FileTrouble.describe(e);
        }
        if (note.get(1) != 0) {
            return what + " could not be packed: the VM is full, a link is broken or a file has vanished";
        }
        return note.stream()
                .skip(2)
                .filter(index -> part == Part.OUTPUTS && index < plan.outputs().size())
                .map(index -> "--output " + plan.outputs().get(index.intValue()) + " matches nothing")
                .collect(Collectors.joining("; "));
    }
}
