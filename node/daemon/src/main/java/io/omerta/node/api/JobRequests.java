package io.omerta.node.api;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.node.api.VmRequests.Rent;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The requests about batch jobs and pools, as docs/clients.md describes them. An {@code id} may be cut short. */
public final class JobRequests {
    private JobRequests() {}

    /**
     * Starts a job; see {@code JobOrder}.
     *
     * @param files inputs that the node packs
     * @param inputs an archive of inputs that the client has packed, from {@code sources} and with {@code filter}
     * @param held whether the job ends with the connection
     */
    public record SubmitJob(
            String line,
            @Default String each,
            int count,
            int machines,
            int tries,
            @Default(VmRequests.NO_LIMIT) long microsMax,
            @Default boolean away,
            Rent machine,
            @Default TaskPlan plan,
            @Default JobPolicy policy,
            @Nullable InputFiles files,
            @Nullable String inputs,
            @Default Filter filter,
            @Default Sources sources,
            @Default String out,
            @Default List<String> resultFolders,
            @Default boolean held)
            implements Request {
        /** The same with its files packed. */
        public SubmitJob packed(Path archive, Filter leftOut, Sources origin) {
            return new SubmitJob(
                    line,
                    each,
                    count,
                    machines,
                    tries,
                    microsMax,
                    away,
                    machine,
                    plan,
                    policy,
                    null,
                    archive.toString(),
                    leftOut,
                    origin,
                    out,
                    resultFolders,
                    held);
        }
    }

    /** What was left out of packed inputs. */
    public record Filter(@Default List<String> exclude) {
        public static final Filter NONE = new Filter(List.of());
    }

    /**
     * Where packed inputs came from.
     *
     * @param local the folder at which the paths start; empty if it is not known
     */
    public record Sources(@Default String local, @Default List<String> paths) {
        public static final Sources NONE = new Sources("", List.of());

        public static Sources of(Path base, List<String> paths) {
            return new Sources(base.toAbsolutePath().normalize().toString(), paths);
        }
    }

    /**
     * @param local the absolute path of the folder where the paths start
     * @param exclude null in a retry keeps the job's
     */
    public record InputFiles(
            String local, List<String> paths, @Nullable List<String> exclude) {}

    /** @param storedInputs whether the job's copies of inputs are used although the originals have changed */
    public record RetryJob(
            String id,
            @Default boolean storedInputs,

            @Changes(SubmitJob.class) @JsonAnySetter @JsonAnyGetter
            Map<String, JsonNode> changes)
            implements Request {}

    /** Asks for a job without its first so many {@code ends} and {@code lines}. */
    public record ViewJob(
            String id, @Default int ends, @Default long lines) implements Request {}

    /** Asks how many tasks have succeeded and failed. */
    public record JobOutcome(String id) implements Request {}

    /** Asks for a row of each task that has ended, from the task {@code from} on, with the last {@code bytes} of its streams. */
    public record JobTable(
            String id,
            @Default int from,
            @Default("" + JobTable.ROWS_MAX) int rows,
            @Default("" + JobTable.BYTES_USUAL) int bytes,
            @Default boolean failedOnly)
            implements Request {
        public static final int ROWS_MAX = 200;
        public static final int BYTES_USUAL = 200;
        public static final int BYTES_MAX = 16 << 10;
    }

    /** Asks for the logs of a task's latest attempt. The offsets count only if that is still {@code attempt}, or this is 0. */
    public record JobLog(
            String id,
            int task,
            @Default int attempt,
            @Default long offset,
            @Default long errorOffset) implements Request {}

    public record HoldJob(String id) implements Request {}

    public record EndJob(String id) implements Request {}

    public record ForgetJob(String id) implements Request {}

    public record ListJobs() implements Request {}

    /** As {@link ListJobs}, but with the {@code ends} of their tasks . */
    public record ListJobEnds() implements Request {}

    /** @param microsMax 0 takes only free VMs */
    public record StartPool(
            String line,
            long microsMax,
            Rent machine,
            @Default TaskPlan plan) implements Request {}

    /** @param keep the VMs to release last */
    public record ScalePool(String id, int size, @Default List<String> keep) implements Request {}
}
