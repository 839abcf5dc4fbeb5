package io.omerta.node.rent;

import io.omerta.node.api.VmRequests.Rent;
import io.omerta.node.machine.MachineSize;
import io.omerta.node.swarm.JobOrder;
import io.omerta.protocol.wire.PeerId;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apiguardian.api.API;

/**
 * What a consumer wants.
 *
 * @param from these providers alone; none named means any
 * @param image name of one of its images
 * @param microsPerHourMax most that it pays
 * @param allow where the machine may go
 * @param network name of the private network that it has a place in; empty if it is alone
 * @param mayLeave whether it is to go on while its consumer is away
 */
@API(status = API.Status.STABLE)
public record Wish(
        List<PeerId> from,
        String image,
        MachineSize size,
        long seconds,
        long microsPerHourMax,
        List<String> allow,
        String network,
        boolean mayLeave,
        Start start) {
    /** The most that a machine is told at its start. */
    public static final int USER_DATA_BYTES_MAX = 64 << 10;

    /**
     * How a machine starts.
     *
     * @param cloud whether from a cloud image
     * @param userData see {@link io.omerta.node.egress.StartData}
     * @param architecture amd64 or arm64; empty for that of the image
     * @param accelerated whether emulated VMs are refused
     */
    public record Start(boolean cloud, String userData, String architecture, boolean accelerated) {
        public Start(boolean cloud, String userData, String architecture) {
            this(cloud, userData, architecture, false);
        }

        public Start(boolean cloud, String userData) {
            this(cloud, userData, "");
        }

        public Start {
            if (userData.getBytes(StandardCharsets.UTF_8).length > USER_DATA_BYTES_MAX) {
                throw new IllegalArgumentException("user data has at most 64 KiB");
            }
        }
    }

    private static final String NETWORK = "[a-z0-9][a-z0-9-]{0,39}";

    public Wish {
        if (!network.isEmpty() && !network.matches(NETWORK)) {
            throw new IllegalArgumentException(
                    "a private network is named by up to 40 small letters, digits and dashes, not \"" + network + "\"");
        }
        from = List.copyOf(from);
        allow = List.copyOf(allow);
    }

    /** A machine that ends when its consumer is gone for long. */
    public Wish(
            List<PeerId> from,
            String image,
            MachineSize size,
            long seconds,
            long microsPerHourMax,
            List<String> allow,
            String network) {
        this(from, image, size, seconds, microsPerHourMax, allow, network, false, new Start(false, ""));
    }

    /** The same from one provider. */
    @API(status = API.Status.INTERNAL)
    public Wish from(PeerId provider) {
        return new Wish(List.of(provider), image, size, seconds, microsPerHourMax, allow, network, mayLeave, start);
    }

    /** The same with another limit to its price. */
    public Wish atMost(long microsPerHour) {
        return new Wish(from, image, size, seconds, microsPerHour, allow, network, mayLeave, start);
    }

    /** The same for another time. */
    @API(status = API.Status.INTERNAL)
    public Wish lasting(long otherSeconds) {
        return new Wish(from, image, size, otherSeconds, microsPerHourMax, allow, network, mayLeave, start);
    }

    /** The same for a job, whose machines share a private network. */
    @API(status = API.Status.INTERNAL)
    public Wish in(JobOrder job) {
        return new Wish(from, image, size, seconds, microsPerHourMax, allow, job.id(), job.away(), start);
    }

    /** What a node is asked for it. */
    @API(status = API.Status.INTERNAL)
    public Rent request() {
        return new Rent(
                image,
                size.cpus(),
                size.memoryBytes(),
                size.scratchBytes(),
                seconds,
                microsPerHourMax,
                network,
                start.architecture(),
                start.accelerated(),
                start.userData(),
                from.stream().map(PeerId::toHex).toList(),
                allow,
                false,
                0);
    }

    /** A machine of the usual size for an hour, from whoever is the cheapest. */
    public static Wish of(String image) {
        return new Wish(List.of(), image, new MachineSize(1, 512L << 20), 3_600, Long.MAX_VALUE, List.of(), "");
    }
}
