package io.omerta.node.swarm;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** A job's {@code --out} folder. It holds the results of one job, whose id is in a hidden file. */
public record ResultFolder(Path folder) {
    /** The Python package reads and writes it too. */
    private static final String MARK = ".omerta-job";

    private static final Pattern RESULT = Pattern.compile("[0-9]+\\.(out|err)|tasks\\.csv");

    /**
     * @param job its whole id
     * @param earlier the folders that the job has had, which earlier releases did not mark
     * @throws IOException if the folder holds results of another job
     */
    public void requireFree(String job, List<String> earlier) throws IOException {
        String owner = owner();
        boolean isOwn = owner.isEmpty() ? isAmong(folder, earlier) : owner.equals(job);
        if (!isOwn
                && Files.isDirectory(folder)
                && Files.isReadable(folder)
                && JobFolder.content(folder).stream()
                        .anyMatch(file -> RESULT.matcher(String.valueOf(file.getFileName()))
                                .matches())) {
            throw new IOException(folder + " holds results of " + (owner.isEmpty() ? "another job" : "the job " + owner)
                    + "; choose another folder, or move them away");
        }
    }

    /** The same, and marks the folder as the job's. To be called before results are written. */
    public void claim(String job, List<String> earlier) throws IOException {
        if (!owner().equals(job)) {
            requireFree(job, earlier);
            ResultFiles.write(folder.resolve(MARK), job + "\n");
        }
    }

    private String owner() throws IOException {
        Path mark = folder.resolve(MARK);
        return Files.isRegularFile(mark) && Files.isReadable(mark) && Files.size(mark) <= 100
                ? new String(Files.readAllBytes(mark), StandardCharsets.UTF_8).replaceAll("[^\\w-]", "")
                : "";
    }

    static boolean isAmong(Path folder, List<String> folders) {
        Path whole = folder.toAbsolutePath().normalize();
        return folders.stream().anyMatch(each -> Path.of(each).normalize().equals(whole));
    }
}
