package io.omerta.node.rent.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.RentedMachines;
import io.omerta.node.rent.consumer.ConsumerService;
import io.omerta.node.rent.consumer.Rented;
import io.omerta.node.rent.shell.GuestCommand;
import io.omerta.node.rent.shell.GuestFiles;
import io.omerta.node.rent.socket.DeskClient;
import io.omerta.node.rent.socket.MachineDesk;
import io.omerta.node.swarm.InputArchive;
import io.omerta.node.swarm.Jobs;
import io.omerta.node.swarm.LeftOut;
import io.omerta.node.swarm.Pool;
import io.omerta.node.swarm.Submission;
import io.omerta.node.swarm.TaskPlan;
import io.omerta.node.wallet.Amount;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The versioned interface for programs (node/docs/local-api.md). It adds what the command line does in its own process. */
final class LocalApi implements MachineDesk.Handler {
    /**
     * How far the node has started.
     *
     * @param obstacle why no VM can be rented or used yet, or an empty text
     * @param isReady whether the node has met its network, or has VMs of its own to rent
     */
    record Readiness(Supplier<String> obstacle, BooleanSupplier isReady) {}

    private static final int VERSION = 1;
    private static final long STATUS_MILLIS = 1_000;

    private final ConsumerService consumer;
    private final Jobs jobs;
    private final SwarmCommands swarms;
    private final MachineDesk.Handler commands;
    private final Readiness readiness;
    private final RentedMachines machines;
    private final Path nodeFolder;
    private final Map<String, Pool> pools = new ConcurrentHashMap<>();

    /**
     * @param socket in a subfolder of the node's folder
     * @param commands answers all other requests
     */
    LocalApi(
            Path socket,
            ConsumerService consumer,
            Jobs jobs,
            SwarmCommands swarms,
            MachineDesk.Handler commands,
            Readiness readiness) {
        this.swarms = swarms;
        this.readiness = readiness;
        this.consumer = consumer;
        this.jobs = jobs;
        this.commands = commands;
        this.machines = new RentedMachines(socket);
        this.nodeFolder = socket.resolveSibling("..");
    }

    @Override
    public @Nullable JsonNode answer(JsonNode request, MachineDesk.Client client) throws Exception {
        if (request.has("api") && request.get("api").asInt() != VERSION) {
            throw new RentException("this node has version " + VERSION + " of the local API, not " + request.get("api")
                    + "; use a node and a client of the same release");
        }
        requireIntegerLimits(request);
        String command = request.path("command").asText();
        if (command.matches("job(_.*)?|swarm_.*")) {
            return command.matches("job_(submit|retry)") && request.has("files")
                    ? withFiles(request, client)
                    : swarms.answer(request, client);
        }
        String obstacle = readiness.obstacle().get();
        if (!obstacle.isEmpty() && !command.matches("version|images")) {
            throw new RentException(obstacle);
        }
        return switch (command) {
            case "version" -> object().put("api", VERSION)
                    .put("ready", readiness.isReady().getAsBoolean());
            case "images" -> images();
            case "exec" -> exec(request, client);
            case "upload" -> {
                GuestFiles files = new GuestFiles(machines, machine(request));
                GuestFiles.Upload sent =
                        onVm(request, client, () -> files.upload(local(request), text(request, "path")));
                yield sent.leftOut().addTo(object().put("bytes", sent.bytes()));
            }
            case "download" -> {
                GuestFiles files = new GuestFiles(machines, machine(request));
                long bytesMax = request.path("bytes_max").asLong(TaskPlan.NONE.outputBytesMax());
                yield object().put(
                                "bytes",
                                this.<Long>onVm(
                                        request,
                                        client,
                                        () -> files.download(
                                                text(request, "path"), local(request), Math.max(0, bytesMax))));
            }
            case "pool" -> pool(request, client);
            case "pool_scale" -> scale(request);
            default -> commands.answer(request, client);
        };
    }

    /** A limit that cannot be read would count as no limit. */
    private static void requireIntegerLimits(JsonNode request) {
        for (String field : List.of("micros_max", "micros_per_hour_max", "machine/micros_per_hour_max")) {
            JsonNode limit = request.at("/" + field);
            if (!limit.isMissingNode() && !(limit.isIntegralNumber() && limit.canConvertToLong())) {
                throw new RentException(
                        "\"" + field + "\" must be an integer, in millionths of a credit, not " + limit);
            }
        }
    }

    private static ObjectNode object() {
        return MachineDesk.JSON.createObjectNode();
    }

    private static String text(JsonNode request, String key) {
        if (!request.path(key).isTextual()) {
            throw new RentException("the request needs the string \"" + key + "\"");
        }
        return request.get(key).asText();
    }

    private static Path local(JsonNode request) {
        Path path = Path.of(text(request, "local"));
        if (!path.isAbsolute()) {
            throw new RentException("\"local\" must be an absolute path, not " + path);
        }
        return path;
    }

    private String machine(JsonNode request) {
        machines.retain(consumer.rentals().list().stream().map(Rented::id).collect(Collectors.toSet()));
        return consumer.rentals().tenancy(text(request, "id")).rented.id();
    }

    /** Packs the input files of a job, and passes the request on. */
    private @Nullable JsonNode withFiles(JsonNode request, MachineDesk.Client client) throws Exception {
        JsonNode files = request.path("files");
        List<String> excludes = excludes(request);
        ObjectNode packed = request.deepCopy();
        excludes.forEach(packed.putObject("filter").putArray("exclude")::add);
        packed.set("sources", Submission.sources(local(files), texts(files.path("paths"))));
        Path archive = Files.createTempFile(nodeFolder, "inputs", ".draft");
        try {
            LeftOut leftOut = InputArchive.write(
                            archive, local(files), texts(files.path("paths")), excludes, List.of(nodeFolder))
                    .leftOut();
            if (!leftOut.isEmpty()) {
                client.line(leftOut.text()); // a held job is answered before this method goes on
            }
            JsonNode job = swarms.answer(packed.put("inputs", archive.toString()), client);
            return job instanceof ObjectNode view ? leftOut.addTo(view) : job;
        } catch (IllegalArgumentException e) {
            throw new RentException(String.valueOf(e.getMessage()), e);
        } finally {
            Files.deleteIfExists(archive);
        }
    }

    /** Those of the request; a retry without any keeps the job's. */
    private List<String> excludes(JsonNode request) {
        if (request.path("files").has("exclude") || !request.has("id")) {
            return texts(request.at("/files/exclude"));
        }
        return texts(swarms.find(text(request, "id")).brief().filter().path("exclude"));
    }

    private static List<String> texts(JsonNode list) {
        return list.valueStream().map(JsonNode::asText).toList();
    }

    private JsonNode images() throws IOException {
        ObjectNode answer = object();
        ArrayNode images = answer.putArray("images");
        consumer.images().all().forEach((name, image) -> images.addObject()
                .put("name", name)
                .put("bytes", image.bytes())
                .put("architecture", image.architecture().word()));
        return answer;
    }

    private JsonNode exec(JsonNode request, MachineDesk.Client client) throws Exception {
        GuestCommand command = new GuestCommand(machines, machine(request), GuestCommand.newName());
        byte[] input = Base64.getDecoder().decode(request.path("input").asText());
        try (NoticeEvents unused = new NoticeEvents(consumer, consumer.rentals().find(text(request, "id")), client)) {
            GuestCommand.Exit exit = onVm(
                    request,
                    client,
                    () -> command.run(
                            text(request, "line"),
                            input,
                            request.path("seconds").asLong(),
                            events(client, "out"),
                            events(client, "err")));
            return object().put("exit_code", exit.status()).put("timed_out", exit.timedOut());
        }
    }

    private <T> T onVm(JsonNode request, MachineDesk.Client client, Callable<T> work) throws Exception {
        return NoticeEvents.explaining(
                consumer, consumer.rentals().find(text(request, "id")), () -> client.whileConnected(work));
    }

    private static OutputStream events(MachineDesk.Client client, String key) {
        return new OutputStream() {
            @Override
            public void write(int octet) {
                write(new byte[] {(byte) octet}, 0, 1);
            }

            @Override
            public void write(byte[] content, int from, int length) {
                try {
                    client.write(object().put(key, Arrays.copyOfRange(content, from, from + length)));
                } catch (IOException disconnected) {
                    // The command is being killed.
                }
            }
        };
    }

    /** Sends the status until that fails because the client has gone. */
    private JsonNode pool(JsonNode request, MachineDesk.Client client) throws IOException, InterruptedException {
        if (request.path("micros_max").asLong(-1) < 0) {
            throw new RentException("a pool needs a spending limit, \"micros_max\"; 0 takes only free VMs");
        }
        if (!request.path("machine").isObject()) {
            throw new RentException("a pool needs the object \"machine\", with the fields of the command \"request\"");
        }
        ObjectNode job = request.<ObjectNode>deepCopy()
                .put("count", Pool.STARTS_MAX)
                .put("machines", 1)
                .put("tries", 1)
                .put("away", false);
        Pool pool = jobs.beginPool(swarms.order(job));
        pools.put(pool.id(), pool);
        try (pool) {
            while (true) {
                Pool.Status status = pool.poll();
                for (String event : status.events()) {
                    client.line(event);
                }
                ObjectNode json = object().put("id", pool.id())
                        .put("credits", Amount.text(status.micros()))
                        .put("waiting_for", status.waitingFor());
                json.set("workers", MachineDesk.JSON.valueToTree(status.workers()));
                client.write(object().set("pool", json));
                if (!status.ended().isEmpty()) {
                    throw new RentException(DeskClient.printable(status.ended()));
                }
                Thread.sleep(STATUS_MILLIS);
            }
        } finally {
            pools.remove(pool.id());
        }
    }

    private JsonNode scale(JsonNode request) throws IOException {
        Pool pool = pools.get(text(request, "id"));
        if (pool == null) {
            throw new RentException("the pool " + request.get("id") + " has ended");
        }
        pool.scale(
                request.path("size").asInt(-1),
                request.path("keep").valueStream().map(JsonNode::asText).collect(Collectors.toSet()));
        return object();
    }
}
