package io.omerta.sim.network.plan.run;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.network.plan.Move;
import io.omerta.sim.network.plan.MoveKind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Tells each move, each new statement, and each change in an honest ledger. It only reads, and only between a node's inputs. */
public final class LedgerSteps {
    /** Whatever runs the honest nodes, which it numbers from 0. */
    public interface Host {
        long nowNanos();

        History history(int node);

        PeerId peer(int node);

        String name(PeerId peer);

        /** Whether an entry was firm at a node, and now pays less there or does not count. */
        boolean isLost(int node, Hash id);
    }

    private record OfPlan(Arena arena) implements Host {
        @Override
        public long nowNanos() {
            return arena.kernel.now();
        }

        @Override
        public History history(int node) {
            return arena.history(node);
        }

        @Override
        public PeerId peer(int node) {
            return arena.members.peer(node);
        }

        @Override
        public String name(PeerId peer) {
            return arena.members.name(peer);
        }

        @Override
        public boolean isLost(int node, Hash id) {
            return arena.watch.isLost(node, id);
        }
    }

    private record Place(int node, Hash id) {}

    private record Told(String title, String content) {}

    private final Host host;
    private final StatementWords words;
    private final WatchedLedgers.Listener listener;
    private final List<Statement> unread = new ArrayList<>();
    private final Set<Hash> candidates = new LinkedHashSet<>();
    private final Map<Place, String> standings = new LinkedHashMap<>();
    private final Map<Place, Long> lostNanos = new LinkedHashMap<>();
    private final Map<Integer, Hash> terms = new LinkedHashMap<>();
    private final List<PeerId> firstListed;
    private final Map<Integer, List<PeerId>> lists = new LinkedHashMap<>();
    private final Map<Integer, String> states = new LinkedHashMap<>();

    LedgerSteps(Arena arena, StatementWords words, WatchedLedgers.Listener listener) {
        this(new OfPlan(arena), words, arena.members.peers(arena.challenge.listed()), listener);
    }

    /** For a host whose statements have no given names, and whose first member list is news. */
    public LedgerSteps(Host host, WatchedLedgers.Listener listener) {
        this(host, new StatementWords(host::name, id -> Optional.empty()), List.of(), listener);
    }

    private LedgerSteps(Host host, StatementWords words, List<PeerId> firstListed, WatchedLedgers.Listener listener) {
        this.host = host;
        this.words = words;
        this.listener = listener;
        this.firstListed = firstListed;
    }

    void moved(int index, Move move) {
        long now = host.nowNanos();
        long seconds = move.kind() == MoveKind.SPLIT ? move.number("for") : 0;
        String title = "move " + (index + 1) + ": " + move.kind().word()
                + (move.values().get("name") instanceof String name ? " " + name : "");
        listener.moved(now, now + TimeUnit.SECONDS.toNanos(seconds), title, move.toYaml());
    }

    public void taken(Statement statement) {
        unread.add(statement);
    }

    /** A node's input has ended. */
    public void read(int node) {
        History history = host.history(node);
        List<Told> old = new ArrayList<>();
        List<Told> steps = new ArrayList<>();
        for (Statement statement : unread) {
            Fact fact = requireNonNull(history.fact(statement.id()));
            if (fact instanceof Fact.Candidate) {
                candidates.add(fact.id());
            }
            boolean isNew = words.add(statement.kind(), statement.id());
            PeerId signer = statement.signer(fact);
            String verb = isNew && host.peer(node).equals(signer) ? "signs " : "gets ";
            (isNew ? steps : old)
                    .add(new Told(verb + words.title(fact, signer, host.peer(node)), words.content(fact, signer)));
        }
        unread.clear();
        if (old.isEmpty() && steps.isEmpty()) {
            steps.add(new Told("starts from a backup", ""));
        }
        String before = states.getOrDefault(node, "");
        String changes = changes(node, history);
        if (!changes.isEmpty() && !old.isEmpty()) {
            steps.addFirst(new Told(
                    old.size() == 1 ? old.getFirst().title() : "gets " + old.size() + " statements",
                    old.stream().map(Told::content).collect(Collectors.joining("\n"))));
        }
        for (int i = 0; i < steps.size(); i++) {
            boolean isLast = i == steps.size() - 1;
            listener.took(new WatchedLedgers.Step(
                    host.nowNanos(),
                    node,
                    steps.get(i).title(),
                    steps.get(i).content(),
                    isLast ? states.getOrDefault(node, "") : before,
                    isLast ? changes : ""));
        }
    }

    private String changes(int node, History history) {
        List<String> changes = new ArrayList<>();
        Fact.Term term = history.offices().present();
        Hash before = terms.put(node, term.id());
        if (!term.id().equals(before) && (before != null || term.previous() != null)) {
            changes.add(term.previous() == null ? "back in the first term" : "in " + words.name(term.id()));
        }
        List<PeerId> listed = history.roll().listed();
        List<PeerId> wereListed = requireNonNullElse(lists.put(node, listed), firstListed);
        listed.stream()
                .filter(member -> !wereListed.contains(member))
                .forEach(member -> changes.add(host.name(member) + " is listed"));
        wereListed.stream()
                .filter(member -> !listed.contains(member))
                .forEach(member -> changes.add(host.name(member) + " is not listed"));
        List<String> losses = new ArrayList<>();
        for (Hash id : candidates) {
            Place place = new Place(node, id);
            String standing = V3Outcomes.state(history, id);
            if (!standing.equals(requireNonNullElse(standings.put(place, standing), V3Outcomes.MISSING))) {
                changes.add(words.name(id) + " is " + standing);
            }
            if (!host.isLost(node, id)) {
                lostNanos.remove(place);
            } else if (lostNanos.putIfAbsent(place, host.nowNanos()) == null) {
                losses.add("lost: " + words.name(id) + ", which was firm");
            }
        }
        if (!changes.isEmpty()) {
            states.put(node, losses.isEmpty() ? String.join("; ", changes) : changes.getLast());
        }
        changes.addAll(losses);
        return String.join("\n", changes);
    }

    public OptionalLong lossNanos() {
        return lostNanos.values().stream().mapToLong(Long::longValue).min();
    }
}
