package io.omerta.node.rent.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.api.Binding;
import io.omerta.node.api.Client;
import io.omerta.node.api.Commands;
import io.omerta.node.api.JobRequests;
import io.omerta.node.api.JobRequests.SubmitJob;
import io.omerta.node.api.Routes;
import io.omerta.node.api.VmRequests;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.RentedMachines;
import io.omerta.node.rent.consumer.ConsumerService;
import io.omerta.node.rent.consumer.Rented;
import io.omerta.node.rent.shell.GuestCommand;
import io.omerta.node.rent.shell.GuestFiles;
import io.omerta.node.rent.shell.Streams;
import io.omerta.node.rent.socket.DeskClient;
import io.omerta.node.swarm.Jobs;
import io.omerta.node.swarm.Pool;
import io.omerta.node.wallet.Amount;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** The versioned interface for programs (docs/clients.md). It adds what the command line does in its own process. */
final class LocalApi {

    private static final long STATUS_MILLIS = 1_000;

    private final ConsumerService consumer;
    private final Jobs jobs;
    private final SwarmCommands swarms;
    private final Routes commands;
    private final RentedMachines machines;
    private final Path socket;
    private final Path nodeFolder;
    private final Map<String, Pool> pools = new ConcurrentHashMap<>();

    /**
     * @param socket in a subfolder of the node's folder
     * @param commands the other requests about VMs
     */
    LocalApi(Path socket, ConsumerService consumer, Jobs jobs, SwarmCommands swarms, Routes commands) {
        this.swarms = swarms;
        this.consumer = consumer;
        this.jobs = jobs;
        this.commands = commands;
        this.socket = socket;
        this.machines = new RentedMachines(socket);
        this.nodeFolder = socket.resolveSibling("..");
    }

    Routes routes() {
        Routes onVms = new Routes()
                .and(commands)
                .lasting(VmRequests.Exec.class, this::exec)
                .lasting(VmRequests.ProcessOutput.class, this::output)
                .lasting(VmRequests.KillProcess.class, this::kill)
                .lasting(VmRequests.ReadFile.class, this::read)
                .lasting(VmRequests.WriteFile.class, this::write)
                .lasting(VmRequests.Upload.class, this::upload)
                .lasting(VmRequests.Download.class, this::download)
                .lasting(JobRequests.StartPool.class, this::pool)
                .prompt(JobRequests.ScalePool.class, this::scale);
        Routes all = new Routes()
                .prompt(
                        VmRequests.Version.class,
                        request -> object().put("api", Commands.VERSION).put("ready", true))
                .prompt(
                        JobRequests.JobTable.class,
                        request -> JobOutput.of(socket, request.id()).table(request))
                .prompt(JobRequests.JobLog.class, request -> {
                    JobOutput.Log log = JobOutput.of(socket, request.id()).log(request, Streams.BYTES_MAX);
                    return log.streams().toJson().put("attempt", log.attempt());
                })
                .and(swarms.routes(new JobInputs(nodeFolder)))
                .and(onVms);
        return new ImageRequests(consumer, jobs, socket, nodeFolder.resolve(NodeConfig.FILE)).addTo(all);
    }

    private JsonNode upload(VmRequests.Upload request, Client client) throws Exception {
        GuestFiles files = new GuestFiles(telling(client), machine(request.id()));
        Path local = local(request.local());
        GuestFiles.Upload sent = client.whileConnected(() -> files.upload(local, request.path()));
        return sent.leftOut().addTo(object().put("bytes", sent.bytes()));
    }

    private JsonNode download(VmRequests.Download request, Client client) throws Exception {
        GuestFiles files = new GuestFiles(telling(client), machine(request.id()));
        Path local = local(request.local());
        long bytes = client.whileConnected(() -> files.download(request.path(), local, request.bytesMax()));
        return object().put("bytes", bytes);
    }

    private static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    static Path local(String text) {
        Path path = Path.of(text);
        if (!path.isAbsolute()) {
            throw new RentException("\"local\" must be an absolute path, not " + path);
        }
        return path;
    }

    private String machine(String id) {
        machines.retain(consumer.rentals().list().stream().map(Rented::id).collect(Collectors.toSet()));
        return consumer.rentals().tenancy(id).rented.id();
    }

    private JsonNode exec(VmRequests.Exec request, Client client) throws Exception {
        String name = GuestCommand.newName();
        GuestCommand command = new GuestCommand(telling(client), machine(request.id()), name);
        String line = GuestCommand.within(request.cwd(), request.env(), request.line());
        if (request.background()) {
            command.start(line, request.input(), request.seconds());
            return object().put("process", name);
        }

        try (NoticeEvents unused = new NoticeEvents(consumer, consumer.rentals().find(request.id()), client)) {
            GuestCommand.Exit exit = client.whileConnected(() -> command.run(
                    line, request.input(), request.seconds(), events(client, "out"), events(client, "err")));
            return object().put("exit_code", exit.status()).put("timed_out", exit.timedOut());
        }
    }

    private JsonNode output(VmRequests.ProcessOutput request, Client client) throws Exception {
        GuestCommand command = new GuestCommand(telling(client), machine(request.id()), request.process());
        return client.whileConnected(() -> command.output(
                        request.offset(), request.errorOffset(), Streams.BYTES_MAX, request.waitSeconds()))
                .toJson();
    }

    private JsonNode kill(VmRequests.KillProcess request, Client client) throws IOException, InterruptedException {
        return object().put(
                        "exit_code",
                        new GuestCommand(telling(client), machine(request.id()), request.process()).kill());
    }

    private JsonNode read(VmRequests.ReadFile request, Client client) throws Exception {
        if (request.length() > VmRequests.ReadFile.LENGTH_MAX) {
            throw new RentException(
                    "\"length\" is at most " + VmRequests.ReadFile.LENGTH_MAX + "; read the rest from an offset");
        }
        GuestFiles files = new GuestFiles(telling(client), machine(request.id()));
        GuestFiles.Piece piece =
                client.whileConnected(() -> files.read(request.path(), request.offset(), request.length()));
        return object().put("content", piece.bytes()).put("total_bytes", piece.totalBytes());
    }

    private JsonNode write(VmRequests.WriteFile request, Client client) throws IOException {
        telling(client).write(machine(request.id()), request.path(), request.content());
        return object();
    }

    private RentedMachines telling(Client client) {
        return machines.telling(line -> {
            try {
                client.line(line);
            } catch (IOException disconnected) {
                // The call is being cancelled.
            }
        });
    }

    private static OutputStream events(Client client, String key) {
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
    private JsonNode pool(JobRequests.StartPool request, Client client) throws IOException, InterruptedException {

        ObjectNode job = Binding.write(request)
                .put("count", Pool.STARTS_MAX)
                .put("machines", 1)
                .put("tries", 1);
        Pool pool = jobs.beginPool(swarms.order(Binding.read(job, SubmitJob.class), ""));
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
                json.set("workers", Binding.write(status.workers()));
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

    private JsonNode scale(JobRequests.ScalePool request) throws IOException {
        Pool pool = pools.get(request.id());
        if (pool == null) {
            throw new RentException("the pool \"" + request.id() + "\" has ended");
        }
        pool.scale(request.size(), Set.copyOf(request.keep()));
        return object();
    }
}
