package io.omerta.scenarios.maelstrom;

import io.omerta.scenarios.maelstrom.runtime.NodeProgram;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.program.Dialect;
import io.omerta.scenarios.program.Launch;
import io.omerta.scenarios.program.Responder;
import io.omerta.sim.network.client.ClientsSpec;
import io.omerta.sim.network.workload.WorkloadContext;
import io.omerta.sim.record.Highlights;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * What a scenario says of its Maelstrom nodes.
 *
 * @param availability the share of operations that must succeed; 0 if that is not checked
 * @param runtime the name of one of the {@link RuntimeKinds}
 * @param interpreter empty for the runtime's default
 */
public record Maelstrom(
        MaelstromWorkload workload,
        Cluster cluster,
        Neighbours topology,
        double availability,
        String runtime,
        List<String> interpreter)
        implements Dialect {
    public static final String TYPE = "maelstrom";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public Responder open(Launch launch, long timeoutNanos) {
        List<String> command = launch.command();
        Path place;
        try {
            place = launch.place().normalize();
        } catch (IOException e) {
            throw InvalidInputException.ofFile("cannot read " + command.get(0), e);
        }
        List<String> started = new ArrayList<>(interpreter);
        if (!started.isEmpty() && started.get(0).contains("/")) {
            started.set(0, launch.original().resolve(started.get(0)).toString());
        }
        NodeProgram program = new NodeProgram(
                place.resolve(command.get(0)), command.subList(1, command.size()), place, started, timeoutNanos);
        return new Translator(
                this, OpenRuntimes.borrow(runtime, program, launch.files()).open());
    }

    @Override
    public Wire wire(WorkloadContext context, ClientsSpec clients) {
        long untilNanos = clients.operations() == null
                ? clients.untilNanos()
                : clients.operations().stream()
                        .mapToLong(ClientsSpec.Planned::atNanos)
                        .max()
                        .orElse(0);
        Efficiency efficiency = new Efficiency(workload, cluster.firstClient(), untilNanos);
        context.network().addObserver(efficiency);
        Availability owed = new Availability(availability, cluster, clients.timeoutNanos(), context.faults());
        context.network().addObserver(owed);
        return new ClientWire(workload, clients.operations() == null, owed, efficiency::observations);
    }

    private List<String> servers() {
        return cluster.ids().subList(0, cluster.servers());
    }

    /** Tells a server's input from that of the others. */
    public Predicate<byte[]> isReadBy(String server) {
        if (!servers().contains(server)) {
            throw new InvalidInputException(
                    "there is no server \"" + server + "\"; allowed: n0 to n" + (cluster.servers() - 1));
        }
        return line -> Objects.requireNonNull(Members.of(new String(line, StandardCharsets.UTF_8)))
                .text("dest")
                .equals(server);
    }

    @Override
    public Highlights highlights() {
        List<String> lead = new ArrayList<>(
                List.of("operations.ok", "operations.unknown", "operations.latency", Efficiency.MESSAGES));
        if (workload == MaelstromWorkload.BROADCAST) {
            lead.addAll(List.of(Efficiency.STABLE + ".p50", Efficiency.STABLE + ".max"));
        }
        return new Highlights(
                "{operations.ok} operations succeeded; {" + Efficiency.MESSAGES + "} messages per operation",
                lead,
                List.of());
    }
}
