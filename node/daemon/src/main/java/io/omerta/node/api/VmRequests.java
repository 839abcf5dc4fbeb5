package io.omerta.node.api;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The requests about VMs, as docs/clients.md describes them. An {@code id} is that of a VM, or its start. */
public final class VmRequests {
    /** The default of a limit in micros. */
    public static final String NO_LIMIT = "" + Long.MAX_VALUE;

    private VmRequests() {}

    public record Version() implements Request {}

    public record Images() implements Request {}

    /** @param wish for which the answer also says what an hour would cost at most */
    public record Offers(@Nullable Rent wish) implements Request {}

    public record ListVms() implements Request {}

    /**
     * Rents a VM. It is also the {@code machine} of a job.
     *
     * @param from names or ids; none means any provider
     * @param lent whether the VM is released when the connection ends, unless it is kept
     */
    public record Rent(
            String image,
            int cpus,
            long memoryBytes,
            @Default long scratchBytes,
            long seconds,
            @Default(NO_LIMIT) long microsPerHourMax,
            @Default String network,
            @Default String architecture,
            @Default boolean accelerated,
            @Default String userData,
            @Default List<String> from,
            @Default List<String> allow,
            @Default boolean lent,
            @Default long waitSeconds)
            implements Request {

        public Rent withFrom(List<String> providers) {
            return with(userData, providers, allow, lent, waitSeconds);
        }

        public Rent withAllow(List<String> places) {
            return with(userData, from, places, lent, waitSeconds);
        }

        public Rent withoutUserData() {
            return with("", from, allow, lent, waitSeconds);
        }

        public Rent borrowed() {
            return with(userData, from, allow, true, waitSeconds);
        }

        public Rent waiting(long secondsMax) {
            return with(userData, from, allow, lent, secondsMax);
        }

        private Rent with(String data, List<String> providers, List<String> places, boolean isLent, long waits) {
            return new Rent(
                    image,
                    cpus,
                    memoryBytes,
                    scratchBytes,
                    seconds,
                    microsPerHourMax,
                    network,
                    architecture,
                    accelerated,
                    data,
                    providers,
                    places,
                    isLent,
                    waits);
        }
    }

    public record Find(String id) implements Request {}

    public record Keep(String id) implements Request {}

    public record Release(String id) implements Request {}

    public record Console(String id) implements Request {}

    /** @param microsPerHourMax 0 accepts no rise */
    public record Extend(
            String id, @Default long seconds, @Default long microsPerHourMax) implements Request {}

    /** @param localPort 0 for any */
    public record Forward(String id, int machinePort, int localPort) implements Request {}

    public record CloseForward(String id, int localPort) implements Request {}

    /**
     * Turns the connection into one to a port of the VM.
     *
     * @param confirmed whether the answer waits until the VM has taken the connection, or says why it has not
     * @param watched whether the answer names the {@code connection}, for {@link EndInput} and {@link Ended}
     */
    public record ConnectPort(
            String id,
            int machinePort,
            @Default boolean confirmed,
            @Default boolean watched) implements Request {}

    /** Nothing follows so many bytes for the VM, which may still answer. */
    public record EndInput(String connection, long bytes) implements Request {}

    /** Asks whether a connection has brought all that the VM sent. */
    public record Ended(String connection) implements Request {}

    /**
     * @param seconds after which the command is killed; 0 for no limit
     * @param background whether the answer comes at once, and names the {@code process}
     */
    @SuppressWarnings("ArrayRecordComponent") // requests are not compared
    public record Exec(
            String id,
            String line,
            @Default byte[] input,
            @Default long seconds,
            @Default String cwd,
            @Default Map<String, String> env,
            @Default boolean background)
            implements Request {}

    /** @param waitSeconds for the end of the process */
    public record ProcessOutput(
            String id,
            String process,
            @Default long offset,
            @Default long errorOffset,
            @Default long waitSeconds) implements Request {}

    public record KillProcess(String id, String process) implements Request {}

    public record ReadFile(
            String id,
            String path,
            @Default long offset,
            @Default("" + ReadFile.LENGTH_MAX) int length) implements Request {
        public static final int LENGTH_MAX = 4 << 20;
    }

    @SuppressWarnings("ArrayRecordComponent")
    public record WriteFile(String id, String path, byte[] content) implements Request {}

    public record Upload(String id, String local, String path) implements Request {}

    public record Download(
            String id,
            String path,
            String local,
            @Default("" + TaskPlan.OUTPUT_BYTES_USUAL) long bytesMax) implements Request {}

    /** Pulls a container image, unless it is stored. */
    public record PullImage(String name, @Default String architecture) implements Request {}

    /**
     * Saves the files of a VM as a new image.
     *
     * @param note says what is in it
     * @param by who saves it, for {@link Images}
     */
    public record SaveImage(
            String id,
            String name,
            @Default String note,
            @Default String by) implements Request {}

    public record RemoveImage(String name) implements Request {}

    /** Fetches the small image. */
    public record FetchImage(String provider) implements Request {}

    /** Asks for the key of a provider. */
    public record Provider(String name) implements Request {}

    public record RentedOut() implements Request {}

    /** @param seconds of notice; null for that of the configuration */
    public record Reclaim(
            @Nullable String vm,
            @Nullable String consumer,
            @Nullable Long seconds) implements Request {
        /** All VMs of other members. */
        public static final Reclaim ALL = new Reclaim(null, null, null);
    }
}
