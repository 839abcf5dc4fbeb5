package io.omerta.node.swarm;

import io.omerta.node.api.TaskPlan;
import io.omerta.node.file.DurableFile;
import io.omerta.node.machine.Order;
import io.omerta.node.swarm.FolderScript.Part;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Moves inputs, logs, checkpoints and outputs between a job's folder and its VMs. For use by several threads. */
final class TaskFiles {
    private static final List<String> STREAMS = List.of("out", "err");
    private static final int LOG_PIECE_BYTES = 256 << 10;
    private static final int NOTE_BYTES_MAX = 4_000;
    private static final String INPUTS = "in";
    private static final int NO_DISK_EXIT_CODE = 66;

    private final TaskPlan plan;
    private final JobFolder folder;
    private final TaskScript script;
    private final FolderScript folders;
    private final Consumer<String> say;

    /** By VM, the folders that it has received. Each set is also the lock for uploads to its VM. */
    private final Map<String, Set<String>> sent = new ConcurrentHashMap<>();

    /** By VM, the upload that is under way. */
    private final Map<String, Upload> uploads = new ConcurrentHashMap<>();

    private record Upload(AtomicLong sent, long bytes) {}

    /** A VM has received files and could not unpack them. Another VM of the same size would fail too. */
    static final class UnpackingException extends IOException {
        private static final long serialVersionUID = 1;

        UnpackingException(String message) {
            super(message);
        }
    }

    TaskFiles(JobOrder order, JobFolder folder) {
        this(order, folder, line -> {});
    }

    /** @param say takes a line for the job's owner */
    TaskFiles(JobOrder order, JobFolder folder, Consumer<String> say) {
        this.say = say;
        this.plan = order.plan();
        this.folder = folder;
        this.script = new TaskScript(order);
        this.folders = new FolderScript(order);
    }

    TaskPlan plan() {
        return plan;
    }

    TaskScript script() {
        return script;
    }

    /** The progress of the uploads that are under way, or an empty text. */
    String uploads() {
        List<Upload> all = List.copyOf(uploads.values());
        long mebibytes = all.stream().mapToLong(Upload::bytes).sum() >> 20;
        return mebibytes == 0
                ? ""
                : "sending inputs: "
                        + (all.stream().mapToLong(each -> each.sent().get()).sum() >> 20) + " of " + mebibytes + " MiB";
    }

    /** Sends the inputs and the task's checkpoint, unless the VM has them. */
    void stage(Fleet.Machine machine, Attempt attempt) throws IOException {
        send(machine, folder.inputs(), INPUTS);
        if (attempt.number() > 1) {
            send(machine, folder.checkpoint(attempt.task()), attempt.name() + ".restore");
        }
    }

    private void send(Fleet.Machine machine, Path archive, String name) throws IOException {
        Set<String> there = sent.computeIfAbsent(machine.id(), id -> ConcurrentHashMap.newKeySet());
        synchronized (there) {
            if (!there.contains(name)
                    && Files.exists(archive)
                    && machine.run(folders.has(name), output -> {}) != 0
                    && !(name.equals(INPUTS) && plan.cacheInputs() && unpacksCachedInputs(machine))) {
                AtomicLong progress = new AtomicLong();
                uploads.put(machine.id(), new Upload(progress, Files.size(archive)));
                try {
                    upload(machine, archive, name, progress);
                } finally {
                    uploads.remove(machine.id());
                }
            }
            there.add(name);
        }
    }

    /** A provider that keeps the inputs attaches their archive as a disk. Why one does not was said at the reservation. */
    private boolean unpacksCachedInputs(Fleet.Machine machine) throws IOException {
        StringBuilder said = new StringBuilder();
        int exitCode = machine.run(
                """
    disk=$(grep -lsx %s /sys/block/*/serial | cut -d / -f 4)
    [ -n "$disk" ] || exit %s
    [ -r "/dev/$disk" ] || { echo "the image's user is not root"; exit 1; }
    {
    %s} <"/dev/$disk"
    """
                        .formatted(Order.INPUTS_SERIAL, NO_DISK_EXIT_CODE, folders.receive(INPUTS)),
                output -> said.append(line(output)));
        if (exitCode != 0 && exitCode != NO_DISK_EXIT_CODE) {
            say.accept("the VM " + machine.id() + " cannot unpack the inputs from its provider's cache (" + said
                    + "), so they are sent again");
        }
        return exitCode == 0;
    }

    /** SSH serves a VM that has no wget, or no room for the archive beside its content. */
    private void upload(Fleet.Machine machine, Path archive, String name, AtomicLong progress) throws IOException {
        if (machine instanceof Downloading vm
                && machine.run(folders.download(name, vm.offer(archive, progress::set)), output -> {}) == 0) {
            return;
        }
        progress.set(0);
        StringBuilder said = new StringBuilder();
        try (InputStream input = new FilterInputStream(Files.newInputStream(archive)) {
            @Override
            public int read(byte[] to, int from, int length) throws IOException {
                int read = super.read(to, from, length);
                progress.addAndGet(Math.max(0, read));
                return read;
            }
        }) {
            if (machine.run(folders.receive(name), input, output -> said.append(line(output))) != 0) {
                throw new UnpackingException("the VM " + machine.id() + " cannot unpack the job's files (" + said
                        + "); its image needs tar, and --memory or --disk must hold them twice");
            }
        }
    }

    static String line(InputStream output) throws IOException {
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

    /** Creates the folder for an attempt's result. */
    Path createFolder(Attempt attempt) throws TaskScript.KeepingException {
        try {
            Path own = folder.attempt(attempt);
            if (!Files.isDirectory(own)) {
                DurableFile.syncFolderOf(Files.createDirectories(own));
            }
            return own;
        } catch (IOException e) {
            throw new TaskScript.KeepingException(e);
        }
    }

    /** Fetches the outputs of an ended attempt into the folder that has its logs; returns what is wrong with them, or an empty text. */
    String collect(Fleet.Machine machine, Attempt attempt, Path to, Consumer<String> say) throws IOException {
        for (String stream : STREAMS) {
            Path log = log(attempt, stream);
            Path whole = to.resolve(attempt.task() + "." + stream);
            Files.deleteIfExists(log);
            if (Files.size(whole) > 0) {
                JobFolder.link(whole, log);
            }
        }
        if (plan.outputs().isEmpty()) {
            return "";
        }
        try (OutputTransfer transfer = transfer(attempt, Part.OUTPUTS)) {
            String problem = transfer.run(machine, false);
            transfer.sync();
            replace(transfer.files(), new JobFolder(to).outputs(attempt.task()));
            transfer.renamed()
                    .ifPresent(name -> say.accept(
                            "file names that are not UTF-8 or not distinct here were changed, as in " + name));
            return problem;
        }
    }

    /** Saves the outputs of an attempt that still runs. Only a complete set replaces an earlier one. */
    void fetchPartialOutputs(Fleet.Machine machine, Attempt attempt) throws IOException {
        if (!plan.outputs().isEmpty()) {
            try (OutputTransfer transfer = transfer(attempt, Part.OUTPUTS)) {
                boolean isComplete = transfer.run(machine, true).isEmpty();
                Path saved = folder.partialOutputs(attempt.task());
                if (!JobFolder.content(transfer.files()).isEmpty() && (isComplete || !Files.exists(saved))) {
                    replace(transfer.files(), saved);
                }
            }
        }
    }

    private OutputTransfer transfer(Attempt attempt, Part part) {
        return new OutputTransfer(plan, folders, attempt, part, folder.results().resolve(attempt.name() + ".part"));
    }

    private synchronized void replace(Path draft, Path to) throws IOException {
        JobFolder.delete(to);
        DurableFile.rename(draft, to);
    }

    /**
     * Replaces the task's checkpoint if a complete one arrives; otherwise returns why not.
     *
     * @param advanced is run if its content differs from the one before
     */
    String fetchCheckpoint(Fleet.Machine machine, Attempt attempt, boolean isRunning, Runnable advanced)
            throws IOException {
        if (plan.checkpoint().isEmpty()) {
            return "";
        }
        Path draft = folder.results().resolve(attempt.name() + ".draft");
        try (OutputTransfer transfer = transfer(attempt, Part.CHECKPOINT)) {
            String problem = transfer.run(machine, isRunning);
            if (transfer.renamed().isPresent()) {
                return "the checkpoint cannot keep the name of "
                        + transfer.renamed().get() + "; use UTF-8 names that differ in more than case";
            }
            Path state = transfer.files().resolve(plan.checkpoint());
            if (problem.isEmpty()
                    && Files.isDirectory(state)
                    && !JobFolder.content(state).isEmpty()) {
                // Packed anew, so that one provider cannot put other files on the VM of the next.
                InputArchive.writeCheckpoint(draft, transfer.files(), plan.checkpoint());
                Path stored = folder.checkpoint(attempt.task());
                boolean isNew = !Files.exists(stored) || !InputArchive.haveSameFiles(draft, stored);
                DurableFile.commit(draft, stored);
                if (isNew) {
                    advanced.run();
                }
            }
            return problem;
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    /** Deletes what a task that has succeeded no longer needs. */
    void tidy(int task) throws IOException {
        Files.deleteIfExists(folder.checkpoint(task));
        JobFolder.delete(folder.partialOutputs(task));
    }
}
