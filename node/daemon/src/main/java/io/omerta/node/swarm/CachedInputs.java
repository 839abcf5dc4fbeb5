package io.omerta.node.swarm;

import io.omerta.node.machine.Image;
import io.omerta.node.machine.ImageStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the inputs that a job wants its providers to keep. For use by several threads. */
public final class CachedInputs {
    /** Begins a line about them while a VM is rented. The job keeps such a line, unlike the other steps. */
    public static final String NEWS = "inputs: ";

    private static final int HASHES_MAX = 64;

    /** A job's {@link InputArchive}. */
    public record Archive(Path file, Image.Part part) {}

    private final Path folder;

    /** By the identity of a file, so that a job reads it once for all its VMs, and again after a retry has replaced it. */
    private final Map<List<Object>, Image.Part> known = new LinkedHashMap<>();

    /** @param folder of the node's jobs */
    public CachedInputs(Path folder) {
        this.folder = folder;
    }

    /** Empty if there is no such job, or it has no inputs, or does not ask for that. */
    public Optional<Archive> of(String job) throws IOException {
        if (!job.matches("\\w+")) {
            return Optional.empty();
        }
        Path own = folder.resolve(job);
        Path file = new JobFolder(own.resolve("results")).inputs();
        return Files.exists(file)
                        && JobOrder.read(own.resolve(KeptJob.ORDER_FILE)).plan().cacheInputs()
                ? Optional.of(new Archive(file, part(file)))
                : Optional.empty();
    }

    private synchronized Image.Part part(Path file) throws IOException {
        BasicFileAttributes now = Files.readAttributes(file, BasicFileAttributes.class);
        List<Object> identity = Arrays.asList(file, String.valueOf(now.fileKey()), now.lastModifiedTime(), now.size());
        Image.Part part = known.get(identity);
        if (part == null) {
            part = new Image.Part(Image.Role.INPUTS, ImageStore.hash(file), now.size());
            if (known.size() == HASHES_MAX) {
                known.remove(known.keySet().iterator().next());
            }
            known.put(identity, part);
        }
        return part;
    }
}
