package io.omerta.scenarios.maelstrom;

import io.omerta.scenarios.maelstrom.Server.Phase;
import io.omerta.scenarios.maelstrom.runtime.FileGuard;
import io.omerta.scenarios.maelstrom.runtime.NodeFailure;
import io.omerta.scenarios.maelstrom.runtime.RunningNode;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.program.Excerpt;
import io.omerta.scenarios.program.NoAnswer;
import io.omerta.scenarios.program.Responder;
import io.omerta.sim.history.Values;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;

/**
 * Turns the events of one replication into steps of Maelstrom nodes, and their output into effects.
 *
 * <p>As in Maelstrom, {@code init} and {@code topology} meet no fault, and no client is served until every node has answered them.
 */
final class Translator implements Responder {
    /** The client that sends {@code init} and {@code topology}. */
    private static final String SETUP_CLIENT = "c0";

    private static final int OWN_TIMER = 0;
    private static final int SETUP_TIMER = 1;

    /** Nodes start so far apart, as real processes do: some seed their random numbers with the time. */
    private static final int START_NANOS = 1_000_000;

    private static final long HELD_POLL_NANOS = 10 * VirtualTime.MILLISECOND;
    private static final int TYPES_MAX = 200;
    private static final int TYPE_LENGTH_MAX = 60;

    /** A runtime, as long as one replication has it. */
    interface Source {
        RunningNode start(long seed) throws NodeFailure;

        default Optional<String> processIdRemedy() {
            return Optional.empty();
        }

        /** After a failure: whether Omerta is ending, so that the node is not to blame. */
        default boolean isInterrupted() {
            return false;
        }

        default void giveBack() {}
    }

    private final Maelstrom spec;
    private final Source source;
    private final SharedProcessId sharedProcessId;
    private final List<String> ids;
    private final Map<String, Integer> numbers = new HashMap<>();

    /** Those that are up. */
    private final Map<Integer, Server> servers = new TreeMap<>();

    private final Map<Integer, Store> stores = new HashMap<>();
    private final StormGuard storm = new StormGuard();
    private final FileGuard files = new FileGuard();
    private final BitSet wasReady = new BitSet();
    private final Set<String> types = new HashSet<>();
    private final StringBuilder printed = new StringBuilder();
    private RandomStream seeds = new RandomStreams(0).stream("nodes");
    private Consumer<byte[]> copy = line -> {};
    private long delivered;
    private int starts;

    // Of the present event.
    private Effects effects = new Effects();
    private int node;
    private long wallNanos;
    private long monotonicNanos;

    Translator(Maelstrom spec, Source source) {
        this.spec = spec;
        this.source = source;
        this.sharedProcessId = new SharedProcessId(source.processIdRemedy());
        this.ids = spec.cluster().ids();
        ids.forEach(id -> numbers.put(id, numbers.size()));
    }

    @Override
    public byte[] ask(byte[] line) throws NoAnswer {
        Members event = Objects.requireNonNull(Members.of(new String(line, StandardCharsets.UTF_8)));
        effects = new Effects();
        printed.setLength(0);
        node = (int) number(event, "node", -1);
        wallNanos = number(event, "now", 0);
        monotonicNanos = number(event, "monotonic", wallNanos);
        Server server = servers.get(node);
        boolean isFirstStep = server != null && server.phase == Phase.WAITING && !wasReady.get(node);
        try {
            switch (event.text("event")) {
                case "reset" -> onReset(number(event, "seed", 0));
                case "start" -> onStart();
                case "message" -> onMessage((int) number(event, "from", 0), event.json("body"));
                case "wake" -> onWake(Objects.requireNonNull(server), number(event, "id", OWN_TIMER));
                case "crash" -> onCrash();
                default -> {
                    servers.values().forEach(this::requireReady);
                    files.warning().ifPresent(effects::warn);
                }
            }
        } catch (NodeFailure failure) {
            throw ended(Objects.requireNonNull(server), failure, isFirstStep);
        }
        return effects.line();
    }

    private static long number(Members event, String name, long otherwise) {
        return event.has(name) ? Long.parseLong(event.json(name)) : otherwise;
    }

    private void onReset(long seed) {
        RandomStreams streams = new RandomStreams(seed);
        seeds = streams.stream("nodes");
        for (int service = spec.cluster().servers(); service < spec.cluster().firstClient(); service++) {
            stores.put(service, Store.named(ids.get(service), streams.stream(ids.get(service))));
        }
        effects.declare();
    }

    private void onStart() {
        if (node < spec.cluster().servers()) {
            servers.put(node, new Server(ids.get(node), files));
            effects.wake(SETUP_TIMER, "init", (long) node * START_NANOS + seeds.nextInt(START_NANOS / 10));
        }
    }

    private void onCrash() {
        Server crashed = servers.remove(node);
        if (crashed != null) {
            crashed.close();
        }
    }

    private void onWake(Server server, long timer) throws NodeFailure {
        if (timer == OWN_TIMER) {
            server.wakeNanos = -1;
            step(server, List.of());
        } else if (server.phase == Phase.WAITING) {
            server.begin(source.start(seeds.nextLong() << 14 | (starts++ & 0x3fff)));
            setUp(
                    server,
                    "\"node_id\":" + Values.json(server.name) + ",\"node_ids\":"
                            + Values.json(ids.subList(0, spec.cluster().servers())));
        }
        if (timer == SETUP_TIMER) {
            deliverHeld(server);
        }
    }

    private void onMessage(int sender, String carried) throws NodeFailure {
        Letter letter = Letter.of(ids.get(sender), ids.get(node), carried);
        Store store = stores.get(node);
        if (store != null) {
            Members request = letter.members();
            Store.Answer answer = store.serve(letter.src(), request);
            String body = "{\"type\":\"" + answer.type() + "\"" + answer.fields() + ",\"in_reply_to\":"
                    + request.json("msg_id") + "}";
            send(new Letter(letter.dest(), letter.src(), body), answer.type());
            return;
        }
        Server server = Objects.requireNonNull(servers.get(node));
        if (sender < spec.cluster().firstClient()) {
            storm.count(monotonicNanos, letter);
        }
        boolean isPolling = server.phase == Phase.WAITING || !server.held.isEmpty();
        server.held.add(letter);
        if (isPolling) {
            deliverDue(server);
        } else {
            deliverHeld(server);
        }
    }

    private void deliverHeld(Server server) throws NodeFailure {
        deliverDue(server);
        if (!server.held.isEmpty()) {
            effects.wake(SETUP_TIMER, "wait for init", HELD_POLL_NANOS);
        }
    }

    private void deliverDue(Server server) throws NodeFailure {
        List<Letter> letters = new ArrayList<>(server.held);
        server.held.clear();
        for (Letter letter : letters) {
            if (isRequest(letter) ? server.phase == Phase.READY && !isSettingUp() : server.phase != Phase.WAITING) {
                step(server, List.of(letter.line(delivered++)));
            } else {
                server.held.add(letter);
            }
        }
    }

    @Override
    public boolean isSettingUp() {
        return wasReady.cardinality() < spec.cluster().servers();
    }

    private boolean isRequest(Letter letter) {
        return numbers.getOrDefault(letter.src(), 0) >= spec.cluster().firstClient();
    }

    /** Sends the request of the server's phase. */
    private void setUp(Server server, String fields) throws NodeFailure {
        String body = "{\"type\":\"" + request(server) + "\"," + fields + ",\"msg_id\":" + server.phase.ordinal() + "}";
        step(server, List.of(new Letter(SETUP_CLIENT, server.name, body).line(delivered++)));
    }

    private static String request(Server server) {
        return server.phase == Phase.TOPOLOGY ? "topology" : "init";
    }

    private void step(Server server, List<String> input) throws NodeFailure {
        input.forEach(line -> copy.accept((line + "\n").getBytes(StandardCharsets.UTF_8)));
        RunningNode.Step step = server.step(monotonicNanos, wallNanos, input);
        print(server, step.errors());
        Phase before = server.phase;
        for (String line : step.output()) {
            if (!line.isBlank()) {
                onOutput(server, line);
            }
        }
        long wakeNanos = step.wakeNanos().orElse(-1);
        if (wakeNanos >= 0 && wakeNanos != server.wakeNanos) {
            effects.wake(OWN_TIMER, "timer", Math.max(Server.STEP_NANOS, wakeNanos - monotonicNanos));
        } else if (wakeNanos != server.wakeNanos) {
            effects.cancel(OWN_TIMER);
        }
        server.wakeNanos = wakeNanos;
        if (before == Phase.INIT && server.phase == Phase.TOPOLOGY) {
            setUp(server, "\"topology\":" + Values.json(topology()));
        }
    }

    private Map<String, List<String>> topology() {
        Map<String, List<String>> neighbours = new LinkedHashMap<>();
        for (int each = 0; each < spec.cluster().servers(); each++) {
            neighbours.put(
                    ids.get(each),
                    spec.topology()
                            .of(each, spec.cluster().servers())
                            .mapToObj(ids::get)
                            .toList());
        }
        return neighbours;
    }

    private void print(Server server, String errors) {
        server.printed(errors);
        printed.append(errors);
    }

    private void onOutput(Server server, String line) {
        Members message = Members.of(line);
        if (message == null) {
            throw refusal(
                    server,
                    "wrote a line that is not a JSON object: " + Excerpt.of(line)
                            + "\n  standard output is for messages, one on each line; print everything else to standard error");
        }
        Members body = Members.of(message.json("body"));
        if (body == null || !message.has("src") || !message.has("dest")) {
            throw refusal(
                    server,
                    "wrote a line that is not a message: " + Excerpt.of(line)
                            + "\n  a message has the strings \"src\" and \"dest\", and the object \"body\"");
        }
        Letter letter = new Letter(message.text("src"), message.text("dest"), message.json("body"));
        if (letter.dest().equals("lin-tso")) {
            throw refusal(
                    server,
                    "uses the service lin-tso, which is not supported; allowed: "
                            + String.join(", ", Cluster.SERVICES));
        }
        if (letter.dest().equals(SETUP_CLIENT)) {
            onSetUp(server, body, line);
        } else if (!numbers.containsKey(letter.dest())) {
            throw refusal(
                    server,
                    "wrote a message to a name that no node has: " + Excerpt.of(line)
                            + "\n  Maelstrom then delivers no further message of that node; send only to init's node_ids, the"
                            + " src of a request, or " + String.join(", ", Cluster.SERVICES));
        } else {
            if (!server.hasSent) {
                sharedProcessId.warning().ifPresent(effects::warn);
            }
            sharedProcessId.refusal(server, body).ifPresent(why -> {
                throw refusal(server, why);
            });
            server.hasSent = true;
            send(letter, body.text("type"));
        }
    }

    private void onSetUp(Server server, Members reply, String line) {
        if (server.phase == Phase.READY || reply.whole("in_reply_to", -1) != server.phase.ordinal()) {
            return;
        }
        if (server.hasSent && reply.text("type").equals("error")) {
            // A fault may have kept an answer from it, and a search must go on.
            effects.warn(server.name + " answered " + request(server) + " with " + Excerpt.of(line));
            return;
        }
        if (!reply.text("type").equals(request(server) + "_ok")) {
            throw refusal(
                    server,
                    "answered " + request(server) + " with " + Excerpt.of(line) + "\n  the workload "
                            + spec.workload().word() + " needs " + request(server)
                            + "_ok; check that workload.test is the one that the program was written for");
        }
        String flaw = server.phase == Phase.TOPOLOGY ? new ReplySchema("topology", "", false).flaw(reply) : "";
        if (!flaw.isEmpty()) {
            throw refusal(
                    server,
                    "answered topology with " + Excerpt.of(line) + "\n  Maelstrom refuses a reply that " + flaw
                            + "; send only type, in_reply_to and msg_id");
        }
        boolean needsTopology = server.phase == Phase.INIT && spec.workload() == MaelstromWorkload.BROADCAST;
        server.phase = needsTopology ? Phase.TOPOLOGY : Phase.READY;
        if (!needsTopology) {
            wasReady.set(node);
        }
    }

    private void send(Letter letter, String type) {
        int to = Objects.requireNonNull(numbers.get(letter.dest()));
        String shown = types.contains(type) ? type : Excerpt.of(type, TYPE_LENGTH_MAX);
        if (types.size() < TYPES_MAX && !shown.isEmpty()) {
            types.add(shown);
        }
        effects.send(to, types.contains(shown) ? shown : "other", letter.carried(ids.get(node)));
    }

    /** At the end of the run. */
    private void requireReady(Server server) {
        if (server.phase == Phase.READY || server.phase == Phase.WAITING) {
            return;
        }
        String silence =
                "did not answer " + request(server) + " with " + request(server) + "_ok, so no client was served";
        if (!server.hasSent) {
            throw refusal(server, silence + "; set in_reply_to, end the line and flush it, and check workload.test");
        }
        effects.warn(server.name + " " + silence); // a fault may have kept an answer from it
    }

    /** @throws InvalidInputException unless the node itself is to blame, and has run before */
    private NoAnswer ended(Server server, NodeFailure failure, boolean isFirstStep) {
        if (source.isInterrupted()) {
            throw new CancellationException("interrupted");
        }
        print(server, failure.errors());
        if (failure.kind() != NodeFailure.Kind.EXITED) {
            throw refusal(server, String.valueOf(failure.getMessage()));
        }
        String how = failure.getMessage()
                + Excerpt.cause(failure.errors()).map(cause -> ": " + cause).orElse("");
        if (isFirstStep) {
            throw refusal(server, "cannot start: it " + how);
        }
        return new NoAnswer(described(server, how));
    }

    private static InvalidInputException refusal(Server server, String what) {
        return new InvalidInputException(described(server, what));
    }

    private static String described(Server server, String what) {
        return server.name + " " + what + (server.errors().isBlank() ? "" : "\n  " + Excerpt.ofErrors(server.errors()));
    }

    @Override
    public void copyInputTo(Consumer<byte[]> lines) {
        copy = lines;
    }

    @Override
    public String printed() {
        return printed.toString();
    }

    @Override
    public void close() {
        servers.values().forEach(Server::close);
        source.giveBack();
    }
}
