package io.omerta.cli.agent;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.wallet.Amount;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.LockSupport;

/** Answers like a node that rents machines for 2 credits an hour, and has none. */
final class StandInDesk implements AutoCloseable {
    private static final JsonMapper JSON = new JsonMapper();

    private final ServerSocketChannel server;
    private final Map<String, JsonNode> asked = new ConcurrentHashMap<>();
    private final Map<String, ObjectNode> machines = new ConcurrentSkipListMap<>();
    private volatile String refusal = "";
    private volatile boolean booting;
    private volatile boolean burnsFees;

    private StandInDesk(ServerSocketChannel server) {
        this.server = server;
    }

    static StandInDesk open(Path socket) throws IOException {
        StandInDesk desk = new StandInDesk(
                ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(socket)));
        Thread thread = new Thread(desk::serve, "stand-in desk");
        thread.setDaemon(true);
        thread.start();
        return desk;
    }

    /** The last command of this name. */
    JsonNode last(String command) {
        return asked.get(command);
    }

    boolean has(String id) {
        return machines.containsKey(id) && !machines.get(id).has("lost");
    }

    void giveNotice(String id, String text) {
        machines.get(id).putObject("notice").put("text", text);
    }

    ObjectNode entry(String id) {
        return machines.get(id);
    }

    /** Ends a VM whose closing has yet to come. */
    void end(String id, String credits, String why) {
        machines.get(id)
                .put("state", "settling")
                .put("credits_paid", credits)
                .put("credits_at_most", credits)
                .put("lost", why);
    }

    void refuse(String reason) {
        refusal = reason;
    }

    /** Lets each extension fail only after its lock. */
    void burnsFees() {
        burnsFees = true;
    }

    /** Lets machines run for a moment before nothing comes of them. */
    void refuseAfterBoot(String reason) {
        booting = true;
        refuse(reason);
    }

    /** A machine that its owner has rented without any agent. */
    String rentedByHand() {
        String id = "%012x".formatted(0xABC + machines.size());
        machines.put(
                id,
                JSON.createObjectNode()
                        .put("id", id)
                        .put("state", "running")
                        .put("credits_per_hour", "2")
                        .put("credits_paid", "0")
                        .put("credits_at_most", "2"));
        return id;
    }

    private void serve() {
        while (server.isOpen()) {
            try (SocketChannel channel = server.accept()) {
                BufferedReader in = new BufferedReader(Channels.newReader(channel, StandardCharsets.UTF_8));
                String request = in.readLine();
                if (request == null) {
                    continue;
                }
                JsonNode command = JSON.readTree(request);

                asked.put(command.path("command").asText(), command);
                if (booting && command.path("command").asText().equals("request")) {
                    String line = "{\"say\":\"locked; the machine " + rentedByHand() + " boots\"}\n";
                    channel.write(ByteBuffer.wrap(line.getBytes(StandardCharsets.UTF_8)));
                    LockSupport.parkNanos(50_000_000);
                }
                String answer = JSON.writeValueAsString(answer(command)) + "\n";
                channel.write(ByteBuffer.wrap(answer.getBytes(StandardCharsets.UTF_8)));
            } catch (IOException closed) {
                return;
            }
        }
    }

    private ObjectNode answer(JsonNode command) {
        ObjectNode done = JSON.createObjectNode();
        switch (command.path("command").asText()) {
            case "request" -> {
                if (!refusal.isEmpty()) {
                    return done.put("error", refusal);
                }
                done.put("id", rentedByHand()).put("lent", true);
            }
            case "list" -> {
                ArrayNode list = done.putArray("machines");
                machines.values().forEach(list::add);
            }
            case "extend" -> {
                if (burnsFees) {
                    ObjectNode machine = entry(command.path("id").asText());
                    machine.put("credits_fees", Amount.text(MachineTools.micros(machine, "credits_fees") + 1_000));
                }
                if (!refusal.isEmpty()) {
                    return done.put("error", refusal);
                }
                done.put("renewing", false);
            }
            case "job_submit", "job_retry", "job", "job_end" -> {
                if (!refusal.isEmpty()) {
                    return done.put("error", refusal);
                }
                done.put("id", "job1")
                        .put("state", asked.containsKey("job_end") ? "ended" : "running")
                        .put("credits", "0.5")
                        .put("credits_at_most", "0.5")
                        .put("settled", true);
            }
            case "find", "connect_port" -> {
                return done.put("error", "the connection broke");
            }
            case "release" -> end(command.path("id").asText(), "0.25", "it was released");
            case "provider" ->
                done.put("provider", command.path("name").asText().equals("lab") ? "cd".repeat(32) : "");
            default -> done.putArray("offers");
        }
        ObjectNode answer = JSON.createObjectNode();
        answer.set("done", done);
        return answer;
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
