package io.omerta.scenarios.program;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.sim.history.JudgedHistory;
import io.omerta.sim.network.DisconnectHandler;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.NodeLifecycle;
import io.omerta.sim.network.client.Request;
import io.omerta.sim.network.lie.Liars;
import io.omerta.sim.network.overlay.Overlay;
import io.omerta.sim.network.workload.Agreement;
import io.omerta.sim.network.workload.Invariant;
import io.omerta.sim.network.workload.WorkloadContext;
import io.omerta.sim.record.Highlights;
import io.omerta.sim.schema.text.NearestMatch;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.Notice;
import io.omerta.sim.study.Panel;
import io.omerta.sim.study.Records;
import io.omerta.sim.study.ReplicationFindings;
import io.omerta.sim.study.ReplicationModel;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Passes the events of one replication to a program and carries out its effects. */
public final class ProgramModel implements ReplicationModel, NodeLifecycle {
    /** The property that the program neither exits nor hangs. */
    public static final String COMPLETES = "runs-to-its-end";

    /** The property that it is deterministic, which plug-ins have under the same id. */
    public static final String REPEATS = "plugins-repeat";

    private static final int NO_NODE = -1;
    private static final int WARNINGS_MAX = 20;

    private final ProgramSpec spec;
    private final Declaration declaration;
    private final WorkloadContext context;
    final Network network;
    private final ProgramTimers timers;
    private final AfterWork work;
    private final ProgramStorage storage;
    private final ProgramClocks clocks;
    private final EventLines lines;
    final Forecast forecast;
    private final ProgramLog log;
    private final Backlog backlog;
    private final Liars liars;
    private final Agreement agreement;
    private final ProgramHistory history;
    private final Map<String, Integer> messageKinds = new LinkedHashMap<>();
    private final Map<String, Samples> metrics = new LinkedHashMap<>();
    private final Map<String, Invariant> invariants = new LinkedHashMap<>();
    private final Set<Notice> warnings = new LinkedHashSet<>();
    private @Nullable Dialogue dialogue;
    private String failure = "";

    ProgramModel(ProgramSpec spec, Declaration declaration, WorkloadContext context) {
        this.spec = spec;
        this.declaration = declaration;
        this.context = context;
        this.network = context.network();
        this.work = new AfterWork(network);
        this.timers = new ProgramTimers(network, this::onWake);
        this.storage = new ProgramStorage(network.disks());
        this.clocks = new ProgramClocks(network, declaration.uses().contains(Declaration.CLOCKS));
        this.lines = new EventLines(clocks);
        this.log = new ProgramLog(network);
        this.backlog = new Backlog(network);
        this.liars = new Liars(network, context.streams(), spec.lies(), JsonAlteration::of, this::transmit);
        this.agreement = new Agreement(network);
        Set<String> types = new LinkedHashSet<>(declaration.messages());
        if (spec.clients() != null && spec.dialect() == null) {
            types.addAll(List.of(ProgramClients.REQUEST, ProgramClients.REPLY));
        }
        types.forEach(type -> messageKinds.put(type, declareMessage(type)));
        this.history = new ProgramHistory(spec.history(), spec.dialect(), context, this::sendRequest);
        this.forecast = new Forecast(network, lines, timers, history.hosted());
        declaration.metrics().forEach((name, unit) -> metrics.put(name, new Samples(name, unit)));
        declaration.checks().forEach((id, statement) -> invariants.put(id, new Invariant(network, id, statement)));
        network.addLifecycle(this);
        if (declaration.uses().contains(Declaration.DISCONNECT)) {
            network.onDisconnect(this::onDisconnect);
        }
    }

    private int declareMessage(String type) {
        int kind = lines.declare(type);
        return network.messageKind(
                type,
                backlog.counting((to, from, hash, bytes, body) ->
                        onMessage(kind, to, from, (Body) Objects.requireNonNull(body))));
    }

    private int messageKind(String type) {
        return spec.dialect() == null
                ? Declaration.find(messageKinds, type, "messages")
                : messageKinds.computeIfAbsent(type, this::declareMessage);
    }

    /**
     * Holds a process from {@code reset} to {@code end}, while {@code simulation} starts this model and executes its events.
     *
     * @param copies for a {@linkplain Batching batch that has to be undone}
     */
    public void host(Supervision supervision, Runnable simulation, Supplier<ProgramCopy> copies) {
        Batching.Repetition repetition = program -> copies.get().reaches(this, program);
        host(
                supervision,
                simulation,
                declaration.uses().contains(Declaration.BATCHES)
                        ? mustBeNew -> new Batching(() -> spec.process(mustBeNew), forecast, repetition)
                        : spec::responder);
    }

    void host(Supervision supervision, Runnable simulation, Dialogue.Responders responders) {
        try (Dialogue opened = new Dialogue(spec, supervision, responders)) {
            dialogue = opened;
            log.follow(supervision, spec.dialect() == null); // other tools keep the log off the console, so it is long
            long seed = context.streams().stream("program").nextLong() >>> 11; // exact as a double
            if (!opened.reset(seed, history.hosted()).equals(declaration)) {
                throw opened.refusal(
                        new InvalidAnswer(
                                "the declaration differs from that of an earlier reset; it may depend only on \"nodes\" and \"settings\""));
            }
            requireKnownLies();
            history.requireOwnIds(declaration);
            Backlog.sharing(simulation);
            step(NO_NODE, lines.end(now()));
        }
    }

    private void requireKnownLies() {
        for (int i = 0; i < spec.lies().size(); i++) {
            for (String type : spec.lies().get(i).messages()) {
                if (!messageKinds.containsKey(type)) {
                    throw new InvalidInputException(
                            "workload.liars[" + i + "].messages: the program declares no message \"" + type + "\"; "
                                    + NearestMatch.hint(type, messageKinds.keySet()));
                }
            }
        }
    }

    @Override
    public void start() {
        IntStream.range(0, history.hosted()).forEach(this::onRestart);
        history.start();
    }

    @Override
    public void onRestart(int node) {
        StringBuilder event = lines.begin("start", node, now())
                .append(",\"name\":")
                .append(quoted(network.population().id(node)))
                .append(liars.isLiar(node) ? ",\"liar\":true" : "")
                .append(storage.field(node));
        Overlay overlay = context.overlay();
        // A dialect's nodes learn nothing of the overlay, and a run says so only if nobody has asked it.
        int degree = spec.dialect() == null ? overlay.degree(node) : 0;
        if (spec.dialect() == null && !overlay.isComplete()) {
            event.append(IntStream.range(0, degree)
                    .map(i -> overlay.neighbour(node, i))
                    .filter(neighbour -> neighbour < history.hosted())
                    .mapToObj(Integer::toString)
                    .collect(Collectors.joining(",", ",\"neighbours\":[", "]")));
        }
        step(node, lines.complete());
    }

    @Override
    public void onCrash(int node, boolean durableStateLost) {
        timers.forget(node);
        lines.begin("crash", node, now())
                .append(",\"disk_lost\":")
                .append(durableStateLost)
                .append(storage.field(node));
        step(node, lines.complete());
    }

    private void onMessage(int kind, int to, int from, Body body) {
        if (to >= history.hosted()) {
            history.onReply(to, from, body);
            return;
        }
        receive(to, lines.message(now(), kind, to, from, body));
    }

    private void onDisconnect(int node, int peer, DisconnectHandler.Reason reason) {
        lines.begin("disconnect", node, now())
                .append(",\"peer\":")
                .append(peer)
                .append(",\"reason\":")
                .append(quoted(reason.name().toLowerCase(Locale.ROOT)));
        step(node, lines.complete());
    }

    private void onWake(int node, long id) {
        receive(node, lines.numbered("wake", node, now(), id));
    }

    private void receive(int node, byte[] line) {
        forecast.follow(node, line);
        step(node, line);
    }

    private long now() {
        return network.kernel().now();
    }

    /** Text as a JSON string. */
    public static String quoted(String text) {
        return '"' + new String(JsonStringEncoder.getInstance().quoteAsString(text)) + '"';
    }

    /** Sends an event and applies the answer. */
    private void step(int node, byte[] line) {
        if (!failure.isEmpty() || node >= history.hosted()) {
            return;
        }
        work.advance(node);
        Dialogue program = Objects.requireNonNull(dialogue, "a program runs only within host()");
        if (program.isSettingUp()) {
            history.extendSetup();
        }
        try {
            List<Effect> effects = program.ask(line);
            log.add(node, program.printed());
            for (Effect effect : effects) {
                apply(node, effect);
            }
            if (node != NO_NODE) {
                backlog.requireRoom(node);
            }
        } catch (InvalidAnswer wrong) {
            throw program.refusal(wrong);
        } catch (NoAnswer ended) {
            log.add(node, program.printed());
            failure = String.format(
                    Locale.ROOT, "first at %.6f s: %s", network.kernel().now() / 1e9, ended.getMessage());
            metrics.values().forEach(Samples::clear); // a part of a run would bias the means
            network.kernel().stop();
        }
    }

    private void apply(int node, Effect effect) {
        switch (effect.kind()) {
            case DECLARE -> throw new InvalidAnswer("\"declare\" is allowed only in the answer to a reset");
            case SEND -> send(running(node, effect), effect);
            case WAKE -> timers.start(running(node, effect), effect);
            case CANCEL -> timers.cancel(running(node, effect), effect);
            case BUSY -> work.busy(running(node, effect), effect.nanos("for"));
            case WRITE, APPEND, TRUNCATE, DELETE -> storage.change(storing(node, effect), effect);
            case FLUSH -> {
                long id = ProgramTimers.id(effect);
                network.disks()
                        .flush(storing(node, effect), () -> step(node, lines.numbered("flushed", node, now(), id)));
            }
            case SYNC -> work.sync(storing(node, effect));
            case STATE -> {
                String detail = effect.detail();
                String name = effect.text("name");
                work.then(present(node, effect), () -> network.reportState(node, name, () -> detail));
            }
            case SAMPLE -> {
                Samples samples = Declaration.find(metrics, effect.text("name"), "metrics");
                double value = effect.number("value");
                work.then(node, () -> samples.add(network.kernel().now(), node, value));
            }
            case CHECK -> {
                String detail = effect.detail();
                Declaration.find(invariants, effect.text("id"), "checks")
                        .require(effect.flag("ok"), () -> evidence(node, detail));
            }
            case DECIDE -> {
                // What a liar says of itself binds nobody.
                if (!liars.isLiar(running(node, effect))) {
                    agreement.decide(node, effect.json("key"), effect.json("value"));
                }
            }
            case CALL -> work.then(node, history.call(running(node, effect), effect));
            case RESULT -> work.then(node, history.result(running(node, effect), effect));
            case WARN -> warn(Excerpt.of(effect.text("text")), effect.has("unanimous") && effect.flag("unanimous"));
        }
    }

    /** By the words "at the end", the page of {@code view} knows that no single step is to blame. */
    private String evidence(int node, String detail) {
        if (node == NO_NODE) {
            return detail.isEmpty() ? "at the end" : Excerpt.of(detail) + " (at the end)";
        }
        return detail.isEmpty() ? "at " + network.population().id(node) : Excerpt.of(detail);
    }

    private static int present(int node, Effect effect) {
        if (node == NO_NODE) {
            throw new InvalidAnswer(
                    "\"" + effect.kind() + "\" cannot follow the end of the run; allowed: sample, check, warn");
        }
        return node;
    }

    private int running(int node, Effect effect) {
        if (!network.isUp(present(node, effect))) {
            throw new InvalidAnswer(
                    "a crashed node cannot do \"" + effect.kind() + "\"; allowed: state, sample, check, warn");
        }
        return node;
    }

    private int storing(int node, Effect effect) {
        if (!declaration.uses().contains(Declaration.STORAGE)) {
            throw new InvalidAnswer(
                    "\"" + effect.kind() + "\" needs \"uses\":[\"storage\"] in the answer to the reset");
        }
        return running(node, effect);
    }

    private void send(int from, Effect send) {
        int to = (int) send.integer("to", "a node", network.nodes() - 1L);
        int kind = messageKind(send.text("type"));
        Body body = send.body();
        if (to >= history.hosted()) {
            history.requireReply(from, to, send.text("type"), body);
        }
        int bytes =
                send.has("bytes") ? (int) send.integer("bytes", "a whole number", Integer.MAX_VALUE) : body.json.length;
        liars.send(from, to, kind, bytes, body.hash(), body);
    }

    /** Ready-made clients never lie. */
    private void sendRequest(Request request, String type, Body body) {
        int kind = messageKind(type);
        backlog.onSend(body.hash(), body);
        network.send(request.client(), request.server(), kind, body.json.length, body.hash(), body);
    }

    private void transmit(Liars.Message message) {
        Body body = (Body) Objects.requireNonNull(message.body());
        backlog.onSend(message.payload(), body);
        network.send(message.from(), message.to(), message.kind(), message.sizeBytes(), message.payload(), body);
    }

    private void warn(String text, boolean unanimous) {
        if (warnings.size() < WARNINGS_MAX) {
            warnings.add(new Notice(text, text, unanimous));
        }
    }

    @Override
    public boolean finished() {
        return !failure.isEmpty() || history.finished();
    }

    @Override
    public void warmUpEnded() {
        // Without a warm-up this is called at time 0, after the nodes have started.
        if (network.kernel().now() > 0) {
            metrics.values().forEach(Samples::clear);
            history.warmUpEnded();
        }
    }

    @Override
    public List<Observation> observations() {
        return Stream.of(
                        metrics.values().stream().flatMap(samples -> samples.observations(failure.isEmpty()).stream()),
                        history.observations(failure.isEmpty()),
                        liars.observations().stream())
                .flatMap(each -> each)
                .toList();
    }

    @Override
    public List<Panel> panels() {
        return metrics.values().stream().flatMap(Samples::panel).toList();
    }

    @Override
    public List<Records> records() {
        return Stream.of(
                        metrics.values().stream().map(Samples::records),
                        history.judged().map(JudgedHistory::records).stream(),
                        log.records())
                .flatMap(each -> each)
                .toList();
    }

    @Override
    public List<ReplicationFindings.Check> checks() {
        List<ReplicationFindings.Check> checks = new ArrayList<>();
        history.checks(failure.isEmpty()).forEach(checks::add);
        if (agreement.isUsed()) {
            checks.add(agreement.check());
        }
        invariants.values().forEach(invariant -> checks.add(invariant.check()));
        checks.add(new ReplicationFindings.Check(
                COMPLETES,
                "the program neither exits nor hangs",
                failure.isEmpty(),
                failure.isEmpty() ? "it answered every event" : failure));
        Optional.ofNullable(dialogue).flatMap(Dialogue::determinism).ifPresent(checks::add);
        return checks;
    }

    @Override
    public Highlights highlights() {
        Dialect dialect = spec.dialect();
        if (dialect != null) {
            return dialect.highlights();
        }
        String answer = metrics.values().stream()
                .limit(3)
                .map(samples -> "mean " + samples.label() + " {" + samples.metric() + "}")
                .collect(Collectors.joining("; "));
        return metrics.isEmpty() && spec.history() != null
                ? JudgedHistory.HIGHLIGHTS
                : new Highlights(
                        answer, metrics.values().stream().map(Samples::metric).toList(), List.of());
    }

    @Override
    public List<Notice> notices() {
        return Stream.of(
                        warnings.stream(),
                        metrics.values().stream().flatMap(Samples::notice),
                        clocks.notice(),
                        storage.notice(context.faults()),
                        log.notice(),
                        history.notices(),
                        liars.notices().stream())
                .flatMap(notices -> notices)
                .toList();
    }
}
