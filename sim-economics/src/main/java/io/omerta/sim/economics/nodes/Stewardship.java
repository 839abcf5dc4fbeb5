package io.omerta.sim.economics.nodes;

import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.PolicyNote;
import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Members;
import io.omerta.protocol.v3.node.WitnessChoice;
import io.omerta.protocol.wire.Hash;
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
import org.jspecify.annotations.Nullable;

/**
 * The steward of a network, its owner, and the witnesses. The steward does not trade.
 *
 * <p>A live witness testifies within ten minutes. Only a provider at its limit can tell that from later, so to save time testimony is
 * given at the end of the day, and at once whenever a provider needs it.
 */
final class Stewardship {
    private static final PeerId STEWARD = PeerId.of(Ledger.hash(-1).toByteArray());

    private final Ledger ledger;
    private final History history;
    private final RandomStream random;

    /** The witnesses besides the steward, with the last day on which each could testify. */
    private final Map<Identity, Integer> lastHeard = new LinkedHashMap<>();

    private final Set<PeerId> removed = new LinkedHashSet<>();

    /** The witnesses that testify today. */
    private final List<PeerId> awake = new ArrayList<>();

    /** The statements since the last time that all were decided, and how many of them each witness has dealt with. */
    private final List<Fact.Candidate> pending = new ArrayList<>();

    private final Map<PeerId, Integer> testifiedUpTo = new LinkedHashMap<>();
    private final List<Hash> toSeal = new ArrayList<>();

    private @Nullable Hash head;
    private boolean isStewardOnline = true;
    private int silencedCount;
    private List<Identity> silenced = List.of();

    Stewardship(Ledger ledger, RandomStream random) {
        this.ledger = ledger;
        this.history = ledger.history();
        this.random = random;
    }

    static Members founding(long grantMicros) {
        return new Members(STEWARD, List.of(STEWARD), grantMicros, List.of());
    }

    boolean isStewardOnline() {
        return isStewardOnline;
    }

    void silence(boolean isStewardSilent, int witnesses) {
        isStewardOnline = !isStewardSilent;
        silencedCount = witnesses;
    }

    /** A founder's balance or a control may need more than the list's grant, which then rises. */
    void admit(PeerId member, long totalMicros, @Nullable PolicyNote note) {
        if (totalMicros > history.members().grantMicros()) {
            follow(history.members().witnesses(), 2 * totalMicros);
        }
        extend(new Fact.Admission(ledger.nextId(), STEWARD, head, member, totalMicros, false, false, List.of(), note));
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
            awake.add(STEWARD);
        }
        for (Map.Entry<Identity, Integer> row : lastHeard.entrySet()) {
            Identity witness = row.getKey();
            if (!silenced.contains(witness) && witness.isConnected() && witness.signs) {
                awake.add(witness.id);
                row.setValue(day);
            }
        }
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
        List<PeerId> present = history.members().witnesses();
        List<PeerId> some = ledger.listed().stream()
                .filter(member -> !removed.contains(member))
                .limit(Members.WITNESSES_MAX)
                .toList();
        if (silent.isEmpty() && WitnessChoice.fill(present, some).equals(present)) {
            return;
        }
        silent.forEach(lastHeard::remove);
        Map<PeerId, Identity> fit = new LinkedHashMap<>();
        Stream.concat(lastHeard.keySet().stream(), candidates()).forEach(member -> fit.put(member.id, member));
        List<PeerId> next = WitnessChoice.fill(List.of(STEWARD), List.copyOf(fit.keySet()));
        lastHeard.keySet().removeIf(witness -> !next.contains(witness.id));
        next.subList(1, next.size()).forEach(id -> lastHeard.putIfAbsent(Objects.requireNonNull(fit.get(id)), day));

        seal(); // testimony of former witnesses does not count
        List<Fact.Candidate> waiting = undecided(0);
        follow(next, history.members().grantMicros());
        sealLater(waiting); // fewer witnesses have a smaller quorum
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
        return awake.size()
                >= history.terms().quorum(history.members().witnesses().size());
    }

    void added(Fact.Candidate statement) {
        pending.add(statement);
    }

    /** Today's witnesses testify for every statement that is not decided, until it is. */
    void testify() {
        int quorum = history.terms().quorum(history.members().witnesses().size());
        for (PeerId witness : awake.subList(0, Math.min(quorum, awake.size()))) {
            List<Fact.Candidate> owed = undecided(testifiedUpTo.getOrDefault(witness, 0));
            testifiedUpTo.put(witness, pending.size());
            if (!owed.isEmpty()) {
                ledger.publish(new Fact.Testimony(
                        ledger.nextId(), witness, owed.stream().map(Fact::id).toList()));
                sealLater(owed);
            }
        }
        if (hasQuorum()) {
            clearPending();
        }
    }

    /**
     * The steward seals what is decided. Testimony in sealed slots is forgotten, so that of a quorum need not be written first.
     *
     * @return whether it has sealed anything
     */
    boolean endDay() {
        if (isStewardOnline && hasQuorum()) {
            undecided(0).forEach(statement -> toSeal.add(statement.id()));
            clearPending();
        } else {
            testify();
        }
        return seal();
    }

    /** Those that are decided now go into the next seal. */
    private void sealLater(List<Fact.Candidate> statements) {
        statements.stream().filter(this::isDecided).forEach(statement -> toSeal.add(statement.id()));
    }

    private List<Fact.Candidate> undecided(int from) {
        return pending.subList(from, pending.size()).stream()
                .filter(statement -> !isDecided(statement))
                .toList();
    }

    private boolean isDecided(Fact.Candidate statement) {
        return history.slots().decided(statement.slot()) != null;
    }

    private void clearPending() {
        pending.clear();
        testifiedUpTo.clear();
    }

    private boolean seal() {
        if (!isStewardOnline || toSeal.isEmpty()) {
            return false;
        }
        extend(new Fact.Seal(ledger.nextId(), STEWARD, head, toSeal));
        toSeal.clear();
        return true;
    }

    private void extend(Fact.StewardAct act) {
        ledger.publish(act);
        head = act.id();
    }

    private void follow(List<PeerId> witnesses, long grantMicros) {
        history.assume(new Members(STEWARD, witnesses, grantMicros, List.of()));
    }
}
