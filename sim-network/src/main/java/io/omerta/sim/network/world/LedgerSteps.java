package io.omerta.sim.network.world;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Tells each new statement, and each change in an honest ledger. It only reads, and only between a node's inputs. */
public final class LedgerSteps {
    /** Whatever runs the honest nodes, which it numbers from 0. */
    public interface Host {
        long nowNanos();

        History history(int node);

        PeerId peer(int node);

        String name(PeerId peer);
    }

    private record Place(int node, Hash id) {}

    private record Told(String title, String content) {}

    private final Host host;
    private final StatementWords words;
    private final WatchedLedgers.Listener listener;
    private final List<Statement> unread = new ArrayList<>();
    private final Set<Hash> candidates = new LinkedHashSet<>();
    private final Map<Place, String> standings = new LinkedHashMap<>();
    private final Map<Place, FirmPayment> firm = new LinkedHashMap<>();
    private final Map<Place, Long> lostNanos = new LinkedHashMap<>();
    private final Map<Integer, Hash> terms = new LinkedHashMap<>();
    private final List<PeerId> firstListed;
    private final Map<Integer, List<PeerId>> lists = new LinkedHashMap<>();
    private final Map<Integer, String> states = new LinkedHashMap<>();

    /** For a host whose statements have no given names, and whose first member list is news. */
    public LedgerSteps(Host host, WatchedLedgers.Listener listener) {
        this(host, id -> Optional.empty(), List.of(), listener);
    }

    /** @param names that somebody has given to statements */
    public LedgerSteps(
            Host host,
            Function<Hash, Optional<String>> names,
            List<PeerId> firstListed,
            WatchedLedgers.Listener listener) {
        this.host = host;
        this.words = new StatementWords(host::name, names);
        this.listener = listener;
        this.firstListed = firstListed;
    }

    /** What only the lost disk knew is no loss, unless it was lost before. */
    public void restored(int node) {
        firm.keySet().removeIf(place -> place.node() == node && !lostNanos.containsKey(place));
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
            String standing = StatementWords.standing(history, id);
            if (!standing.equals(requireNonNullElse(standings.put(place, standing), StatementWords.MISSING))) {
                changes.add(words.name(id) + " is " + standing);
            }
            if (!isLost(place, history)) {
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

    private boolean isLost(Place place, History history) {
        Fact fact = history.fact(place.id());
        FirmPayment raised = fact instanceof Fact.Payment || fact instanceof Fact.Lock
                ? FirmPayment.ifRaised(firm.get(place), history.firm(), place.id())
                : null;
        if (raised != null) {
            firm.put(place, raised);
        }
        FirmPayment was = firm.get(place);
        return was != null && was.isLostIn(history.ledger());
    }

    public OptionalLong lossNanos() {
        return lostNanos.values().stream().mapToLong(Long::longValue).min();
    }
}
