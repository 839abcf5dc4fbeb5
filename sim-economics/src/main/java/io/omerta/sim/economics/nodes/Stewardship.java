package io.omerta.sim.economics.nodes;

import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Members;
import io.omerta.protocol.v3.node.WitnessChoice;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The steward's owner, who chooses the witnesses, and who of them testifies today. The steward does not trade.
 */
final class Stewardship {
    private final Ledger ledger;
    private final Books books;
    private final PeerId steward;
    private final RandomStream random;

    /** The witnesses besides the steward, with the last day on which each could testify. */
    private final Map<Identity, Integer> lastHeard = new LinkedHashMap<>();

    private final Set<PeerId> removed = new LinkedHashSet<>();

    /** The witnesses that testify today. */
    private final List<PeerId> awake = new ArrayList<>();

    /** The witnesses that the owner wants, the steward first. */
    private List<PeerId> chosen;

    private boolean isStewardOnline = true;
    private boolean isOver;
    private int silencedCount;
    private List<Identity> silenced = List.of();

    Stewardship(Ledger ledger, Books books, RandomStream random) {
        this.ledger = ledger;
        this.books = books;
        this.steward = books.steward();
        this.chosen = List.of(steward);
        this.random = random;
    }

    List<PeerId> chosen() {
        return chosen;
    }

    List<PeerId> awake() {
        return awake;
    }

    /** Whether a witness was silent for so long that the owner has replaced it. */
    boolean hasGivenUpOn(PeerId witness) {
        return removed.contains(witness);
    }

    /** Whether a member would testify if it were connected. */
    boolean signs(Identity witness) {
        return isOver || (!silenced.contains(witness) && witness.signs);
    }

    boolean isAwake(Identity witness) {
        return signs(witness)
                && (isOver ? witness.isOnline : witness.isConnected())
                && (ledger.world == null || ledger.world.reachesSharedLedger(witness.number));
    }

    boolean isStewardOnline() {
        return isStewardOnline;
    }

    void silence(boolean isStewardSilent, int witnesses) {
        isStewardOnline = !isStewardSilent;
        silencedCount = witnesses;
    }

    /** Lets the owner fill the witnesses' places, and notes who testifies today. */
    void beginOffice(int day) {
        if (isStewardOnline || day == 0) {
            appoint(day);
        }
        if (silenced.size() != silencedCount) {
            silenced = Stream.concat(silenced.stream(), lastHeard.keySet().stream())
                    .distinct()
                    .limit(silencedCount)
                    .toList();
        }
        awake.clear();
        if (isStewardOnline) {
            awake.add(steward);
        }
        for (Map.Entry<Identity, Integer> row : lastHeard.entrySet()) {
            Identity witness = row.getKey();
            if (isAwake(witness)) {
                awake.add(witness.id);
                row.setValue(day);
            }
        }
        books.beginOffice();
    }

    /**
     * The owner does what {@code omerta node status} proposes: it replaces a witness that has been silent for too long, and never chooses
     * it again.
     */
    private void appoint(int day) {
        long silentDays = ledger.rules().seconds(ProtocolRule.WITNESS_SILENCE) / MoneyTerms.DAY;
        List<Identity> silent = lastHeard.keySet().stream()
                .filter(witness -> day - Objects.requireNonNull(lastHeard.get(witness)) > silentDays)
                .toList();
        silent.forEach(witness -> removed.add(witness.id));

        List<PeerId> some = ledger.listed().stream()
                .filter(member -> !removed.contains(member))
                .limit(Members.WITNESSES_MAX)
                .toList();
        if (silent.isEmpty() && WitnessChoice.fill(chosen, some).equals(chosen)) {
            return;
        }
        silent.forEach(lastHeard::remove);
        Map<PeerId, Identity> fit = new LinkedHashMap<>();
        Stream.concat(lastHeard.keySet().stream(), candidates()).forEach(member -> fit.put(member.id, member));
        List<PeerId> next = WitnessChoice.fill(List.of(steward), List.copyOf(fit.keySet()));
        lastHeard.keySet().removeIf(witness -> !next.contains(witness.id));
        next.subList(1, next.size()).forEach(id -> lastHeard.putIfAbsent(Objects.requireNonNull(fit.get(id)), day));

        chosen = next;
        books.appoint(next);
    }

    /** The listed members, those seen most first, and equals in random order. The owner cannot tell who is honest. */
    private Stream<Identity> candidates() {
        List<Holder> accounts = ledger.accounts();
        int[] order = IntStream.range(0, accounts.size())
                .filter(number -> ledger.listed().contains(accounts.get(number).id))
                .toArray();
        random.shuffle(order);
        return IntStream.of(order)
                .mapToObj(number -> (Identity) accounts.get(number))
                .filter(member -> !removed.contains(member.id))
                .sorted(Comparator.comparingDouble(member -> member.group.isNode ? -member.availability : -1));
    }

    /** Whether today's witnesses can decide a slot. */
    boolean hasQuorum() {
        History history = books.history();
        List<PeerId> witnesses = history.members().witnesses();
        return awake.stream().filter(witnesses::contains).count()
                >= history.terms().quorum(witnesses.size());
    }

    /** From now on the steward and all witnesses that are still members do their duties. */
    void wakeAll() {
        isOver = true;
        isStewardOnline = true;
        books.beginOffice();
    }

    /** A provider at its limit needs testimony. */
    void hurry() {
        books.hurry();
    }
}
