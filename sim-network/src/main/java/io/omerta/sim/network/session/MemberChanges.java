package io.omerta.sim.network.session;

import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.stats.Observation;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** What a steward's admissions and removals during a run mean for connections, money and the audit, as honest nodes learn of them. */
final class MemberChanges {

    private final SessionPopulation population;
    private final SessionEconomy economy;
    private final Set<PeerId> named = new LinkedHashSet<>();
    private final BitSet admitted = new BitSet();
    private final BitSet removed = new BitSet();
    /** The nodes that have taken such a statement in their present input. */
    private final BitSet unread = new BitSet();
    /** By node: those that its ledger has as expelled. It has a network key that they lack. */
    private final Map<Integer, BitSet> shutOut = new LinkedHashMap<>();

    MemberChanges(SessionPopulation population, SessionEconomy economy) {
        this.population = population;
        this.economy = economy;
    }

    /** An honest node is in the middle of an input. */
    void taken(int node, Fact fact) {
        if (fact instanceof Fact.Admission admission && admission.isWitnessed()) {
            note(node, admission.member(), admitted);
        } else if (fact instanceof Fact.Removal removal) {
            note(node, removal.member(), removed);
        } else if (fact instanceof Fact.Term term && !term.expelled().isEmpty()) {
            named.addAll(term.expelled());
            unread.set(node);
        } else if (fact instanceof Fact.OfOffice && !named.isEmpty()) {
            unread.set(node); // a new steward's acts count only now
        }
    }

    private void note(int node, PeerId member, BitSet which) {
        population.known(member).ifPresent(which::set);
        named.add(member);
        unread.set(node);
    }

    /**
     * That input has ended.
     *
     * @param reconnect is given the node if it now accepts other peers
     */
    void changed(int node, History history, IntConsumer reconnect) {
        if (!unread.get(node)) {
            return;
        }
        unread.clear(node);
        for (PeerId member : named) {
            population
                    .known(member)
                    .ifPresent(other -> economy.granted(
                            other, history.ledger().account(member).grantMicros()));
        }
        BitSet expelled = new BitSet();
        history.roll().expelled().forEach(peer -> population.known(peer).ifPresent(expelled::set));
        if (!expelled.equals(shutOut.getOrDefault(node, new BitSet()))) {
            shutOut.put(node, expelled);
            reconnect.accept(node);
        }
    }

    boolean wasAdmitted(int node) {
        return admitted.get(node);
    }

    boolean wasRemoved(int node) {
        return removed.get(node);
    }

    /** Whether any honest node has it as expelled. An appointment, which anybody can force alone, counts once most nodes follow it. */
    boolean isShutOut(int node) {
        return shutOut.keySet().stream().filter(other -> shutsOut(other, node)).count()
                > (wasRemoved(node) ? 0 : population.nodes() / 2);
    }

    boolean accept(int one, int other) {
        return shutOut.isEmpty() || !(shutsOut(one, other) || shutsOut(other, one));
    }

    /** A node that is expelled itself hears of no later admission, so its word does not count. */
    private boolean shutsOut(int node, int other) {
        BitSet expelled = shutOut.get(node);
        return expelled != null && expelled.get(other) && !expelled.get(node);
    }

    /** @param histories of the honest nodes. The one with the most changes is read. */
    static List<Observation> observations(List<History> histories) {
        History latest = histories.stream()
                .max(Comparator.comparingInt(history ->
                        history.roll().acts().size() + history.offices().path().size()))
                .orElse(null);
        return List.of(
                count(
                        "members.listed",
                        "members on the list in the end",
                        latest,
                        history -> history.roll().listed().size()),
                count(
                        "members.expelled",
                        "members that are expelled in the end",
                        latest,
                        history -> history.roll().expelled().size()),
                count(
                        "members.witnesses",
                        "witnesses in the end",
                        latest,
                        history -> history.members().witnesses().size()),
                count(
                        "members.terms",
                        "changes of the witnesses or the steward",
                        latest,
                        history -> history.offices().path().size() - 1));
    }

    private static Observation count(
            String name, String label, @Nullable History history, ToIntFunction<History> which) {
        return Observation.count(name, label, history == null ? Double.NaN : which.applyAsInt(history));
    }
}
