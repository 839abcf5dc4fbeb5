package io.omerta.node.swarm;

import io.omerta.node.api.TaskPlan;
import io.omerta.node.file.DurableFile;
import io.omerta.node.swarm.FolderScript.Part;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Streams the outputs or the checkpoint of an attempt into a draft folder, which closing deletes. It changes nothing on the VM. */
final class OutputTransfer implements AutoCloseable {
    private static final int TRIES = 3;

    private final TaskPlan plan;
    private final FolderScript script;
    private final Attempt attempt;
    private final Part part;
    private final Path draft;
    private final List<String> problems = new ArrayList<>();
    private Optional<String> renamed = Optional.empty();

    OutputTransfer(TaskPlan plan, FolderScript script, Attempt attempt, Part part, Path draft) {
        this.plan = plan;
        this.script = script;
        this.attempt = attempt;
        this.part = part;
        this.draft = draft;
    }

    /**
     * Returns what is wrong with the files, or an empty text. Those that have arrived whole are kept either way.
     *
     * @throws IOException if the connection breaks or this computer cannot store them
     */
    String run(Fleet.Machine machine, boolean isRunning) throws IOException {
        boolean smallestFirst = false;
        for (int tries = 1; ; tries++) {
            try {
                // The VM's tar may have been killed, and these files are about to be deleted.
                if (receive(machine, isRunning, smallestFirst) || isRunning || tries >= TRIES) {
                    break;
                }
            } catch (OutputArchive.LimitException e) {
                incomplete(e.getMessage() + "; --output-max allows " + plan.outputBytesMax());
                if (smallestFirst || part == Part.CHECKPOINT) {
                    break;
                }
                smallestFirst = true;
            } catch (OutputArchive.RefusedException e) {
                incomplete(String.valueOf(e.getMessage()));
                break;
            }
        }
        if (smallestFirst && problems.isEmpty()) {
            incomplete("--output-max allows " + plan.outputBytesMax());
        }
        return String.join("; ", problems).replaceAll("\\p{Cc}", "?");
    }

    /** Returns false if the archive breaks off. */
    private boolean receive(Fleet.Machine machine, boolean isRunning, boolean smallestFirst) throws IOException {
        problems.clear();
        JobFolder.delete(draft);
        // A checkpoint is packed again, and so needs room twice.
        long room = JobFolder.spareBytes(draft.resolveSibling("")) / (part == Part.CHECKPOINT ? 2 : 1);
        OutputArchive archive = new OutputArchive(draft, plan.outputBytesMax(), room);
        List<Integer> header = new ArrayList<>();
        int exitCode;
        try {
            exitCode = machine.run(script.fetch(attempt, part, isRunning, smallestFirst), output -> {
                header.addAll(header(TaskFiles.line(output)));
                archive.read(output);
            });
        } finally {
            renamed = archive.renamed();
        }
        archive.problem().ifPresent(this::incomplete);
        if (exitCode != 0 || header.get(0) != 0) {
            incomplete("a link is broken, or a file has vanished or could not be packed");
        }
        header.stream()
                .skip(1)
                .filter(index -> part == Part.OUTPUTS && index < plan.outputs().size())
                .forEach(index -> problems.add("--output " + plan.outputs().get(index) + " matches nothing"));
        return !archive.isCut() && (exitCode == 0 || archive.hasEnd());
    }

    private static List<Integer> header(String line) throws IOException {
        if (!line.matches("[0-9](?: [0-9]{1,9})*+")) {
            throw new IOException("the VM does not send the task's files");
        }
        return Stream.of(line.split(" ", -1)).map(Integer::valueOf).toList();
    }

    private void incomplete(String why) {
        problems.add((part == Part.OUTPUTS ? "the output" : "the checkpoint") + " is incomplete: " + why);
    }

    /** Makes the files durable. */
    void sync() throws TaskScript.KeepingException {
        try {
            sync(draft);
        } catch (IOException e) {
            throw new TaskScript.KeepingException(e);
        }
    }

    private static void sync(Path folder) throws IOException {
        List<Path> content = JobFolder.content(folder);
        for (Path each : content) {
            if (Files.isDirectory(each)) {
                sync(each);
            } else {
                try (FileChannel file = FileChannel.open(each, StandardOpenOption.WRITE)) {
                    file.force(true);
                }
            }
        }
        if (!content.isEmpty()) {
            DurableFile.syncFolderOf(content.get(0));
        }
    }

    Path files() {
        return draft;
    }

    /** The first file that is stored under another name than it has on the VM. */
    Optional<String> renamed() {
        return renamed;
    }

    @Override
    public void close() throws IOException {
        JobFolder.delete(draft);
    }
}
