package io.omerta.protocol.money.risk;

import io.omerta.protocol.money.Anchors;
import io.omerta.protocol.money.Belief;
import io.omerta.protocol.money.MoneyClock;
import io.omerta.protocol.money.MoneyRule;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.books.Jury;
import io.omerta.protocol.money.journal.Checkpoint;
import io.omerta.protocol.money.journal.Journal;
import io.omerta.protocol.money.journal.RiskEntry;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Whom a node trusts: its trust limits, its anchors, and the jury that follows from both. */
public final class Trust {
    private final Set<PeerId> named = new LinkedHashSet<>();

    /** The anchors at {@link #revision} of the limits; null after the owner has named a peer. */
    private @Nullable List<PeerId> anchors;

    private long revision;

    private final PeerId self;
    private final MoneyTerms terms;
    private final RiskSettings settings;
    private final Journal journal;
    private final MoneyClock clock;
    private final Belief limits;

    public Trust(PeerId self, MoneyTerms terms, RiskSettings settings, Journal journal, MoneyClock clock) {
        this.self = self;
        this.terms = terms;
        this.settings = settings;
        this.journal = journal;
        this.clock = clock;
        this.limits = new Belief(terms, settings.rateMicros());
    }

    /** The trust limits and what is at risk. Other parts call only its queries. */
    public Belief limits() {
        return limits;
    }

    public RiskSettings settings() {
        return settings;
    }

    public long limitMicros(PeerId peer) {
        return limits.believedMicros(peer, clock.seconds());
    }

    /** A neighbour's weight among the others. It is capped, so that one large partner does not decide alone. */
    public long weightMicros(PeerId peer) {
        return Math.min(limitMicros(peer), Anchors.INTRODUCED_MICROS);
    }

    /** All trusted peers, the most trusted first. */
    public List<PeerId> mostTrusted() {
        return limits.mostBelieved(clock.seconds());
    }

    boolean trustsNobody() {
        return limits.othersBelieved(self, 1, clock.seconds()) == 0;
    }

    /** The introduced or named peers that are still trusted; none in a network that is known to be large. */
    public List<PeerId> anchors() {
        if (!settings.isSmall()) {
            return List.of();
        }
        long current = limits.revision(clock.seconds());
        if (anchors == null || revision != current) {
            revision = current;
            anchors = Stream.concat(settings.introducers().stream(), named.stream())
                    .distinct()
                    .filter(peer -> !peer.equals(self) && limitMicros(peer) > 0)
                    .toList();
        }
        return anchors;
    }

    /** How many known neighbours the node needs: one, except in experiments, and never more than it has anchors. */
    int neededNeighbours() {
        int needed = terms.has(MoneyRule.KNOWN_NEIGHBOUR)
                ? Math.min(settings.neighbours(), settings.headCount())
                : settings.headCount();
        return needed > 1 && settings.isSmall()
                ? Math.max(1, Math.min(needed, anchors().size()))
                : needed;
    }

    public Jury jury() {
        int heads = settings.isSmall()
                ? limits.othersBelieved(self, settings.headCount(), clock.seconds())
                : settings.headCount();
        Jury jury = Jury.of(self, limits, heads, clock.seconds());
        return neededNeighbours() > 1 ? jury : jury.anchoredBy(anchors());
    }

    public List<PeerId> jurors() {
        return List.copyOf(jury().beliefMicros().keySet());
    }

    /** Replaces a trust limit. */
    public void set(PeerId peer, long micros) {
        limits.believe(peer, micros, clock.seconds());
        journal.append(new RiskEntry.Trusted(clock.seconds(), peer, micros));
    }

    /** Replaces a trust limit on the owner's word, which makes a trusted peer an anchor. */
    public void name(PeerId peer, long micros) {
        set(peer, micros);
        RiskEntry.Named entry = new RiskEntry.Named(clock.seconds(), peer, micros > 0);
        apply(entry);
        journal.append(entry);
    }

    void apply(RiskEntry.Named entry) {
        anchors = null;
        if (entry.isAnchor()) {
            named.add(entry.peer());
        } else {
            named.remove(entry.peer());
        }
    }

    /** A limit comes before its loss, since setting it clears the loss. */
    void checkpointLimits(Checkpoint out) {
        long now = clock.seconds();
        for (PeerId peer : limits.known()) {
            out.add(new RiskEntry.Trusted(now, peer, limits.dealtMicros(peer, now)));
            long lost = limits.lostMicros(peer, now);
            if (lost > 0) {
                out.add(new RiskEntry.Lost(now, peer, lost));
            }
        }
        for (Hash lock : limits.risked()) {
            limits.riskOf(lock).ifPresent(risk -> out.add(new RiskEntry.AtRisk(lock, risk)));
        }
        limits.excluded().forEach(peer -> out.add(new RiskEntry.Excluded(now, peer)));
    }

    void checkpointAnchors(Checkpoint out) {
        named.forEach(peer -> out.add(new RiskEntry.Named(clock.seconds(), peer, true)));
    }
}
