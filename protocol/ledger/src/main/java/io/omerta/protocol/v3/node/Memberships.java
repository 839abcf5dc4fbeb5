package io.omerta.protocol.v3.node;

import io.omerta.protocol.members.MemberList;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.v3.exchange.Archive;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.Fact.Follow;
import io.omerta.protocol.v3.ledger.Fact.KeyChange;
import io.omerta.protocol.v3.ledger.Fact.Roster;
import io.omerta.protocol.v3.ledger.Fact.StewardAct;
import io.omerta.protocol.v3.ledger.Fact.Term;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Roll;
import io.omerta.protocol.v3.ledger.Terms;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.CanonicalDecoder;
import io.omerta.protocol.wire.CanonicalEncoder;
import io.omerta.protocol.wire.Decoded;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Gives a node's roll to its host: as a value that other threads may keep, and as a notice for peers that the node does not let in. */
public final class Memberships {
    /** Of a notice's statements. A peer that has missed more, about 1,500 admissions, needs a new invite. */
    private static final int NOTICE_BYTES_MAX = 448 << 10;

    private final PeerId self;
    private final History history;
    private final Archive archive;
    private final Follower follower;

    private @Nullable Membership present;
    private long presentChanges;
    private List<Term> cancelledUnder = List.of();
    private List<String> cancelledKeyIds = List.of();

    Memberships(PeerId self, History history, Archive archive, Follower follower) {
        this.self = self;
        this.history = history;
        this.archive = archive;
        this.follower = follower;
    }

    /** Rises whenever the {@link #present} one may have changed. */
    public long changes() {
        return history.roll().changes() + history.follows().own().size();
    }

    /** The same object until something changes. */
    public Membership present() {
        if (present == null || presentChanges != changes()) {
            presentChanges = changes();
            present = read();
        }
        return present;
    }

    /** Of the first term; null until one has arrived. */
    public @Nullable MemberList list() {
        Roster roster = history.roll().terms().roster();
        return roster == null ? null : archive.statement(roster.id()).list();
    }

    private Membership read() {
        Roll roll = history.roll();
        Roster roster = roll.terms().roster();
        if (roster == null) {
            return Membership.under(follower.choice());
        }
        return new Membership(
                follower.choice(),
                list(),
                roster.number() + roll.terms().path().size() - 1 + roll.acts().size(),
                Stream.concat(
                                roster.stewards().stream(),
                                roll.terms().handovers().stream().map(Term::steward))
                        .toList(),
                roll.listed(),
                roll.withoutGrant(),
                roll.expelled(),
                roll.grantMicros(),
                keys(roll));
    }

    private Membership.Keys keys(Roll roll) {
        // The path is another object after an opening too.
        if (!isSameObject(cancelledUnder, roll.terms().path())) {
            cancelledUnder = roll.terms().path();
            cancelledKeyIds = keyChanges(roll.cancelled())
                    .map(change -> change.key().id())
                    .toList();
        }
        List<String> ids = roll.keyIds();
        int first = Math.max(0, ids.size() - Membership.Keys.IDS_MAX);
        List<String> latest = ids.subList(first, ids.size());
        return new Membership.Keys(
                latest,
                roll.newestKeyIds().size() == 1,
                Stream.of(ids.subList(0, first), cancelledKeyIds, failedKeyIds(roll.terms()))
                        .flatMap(List::stream)
                        .toList(),
                keyChanges(roll.acts())
                        .filter(change -> change.steward().equals(self)
                                && latest.contains(change.key().id()))
                        .map(KeyChange::seed)
                        .toList());
    }

    /** Of the appointments that this node has followed, and that another term has overtaken. It goes back to the network's key. */
    private List<String> failedKeyIds(Terms terms) {
        return history.follows().own().stream()
                .flatMap(follow -> history.fact(follow.term()) instanceof Term term ? Stream.of(term) : Stream.empty())
                .filter(term -> !terms.hasBegun(term.id())
                        && terms.path().stream()
                                .skip(1)
                                .anyMatch(other -> Objects.equals(other.previous(), term.previous())))
                .flatMap(term -> Stream.ofNullable(term.key()))
                .map(Fact.NewKey::id)
                .toList();
    }

    @SuppressWarnings("ReferenceEquality")
    private static boolean isSameObject(Object one, Object other) {
        return one == other;
    }

    private static Stream<KeyChange> keyChanges(Collection<StewardAct> acts) {
        return acts.stream().filter(KeyChange.class::isInstance).map(KeyChange.class::cast);
    }

    /** The member list, the node's own follows, and the newest statements of office that fit, each after those that it names. */
    public ByteString notice() {
        Terms terms = history.roll().terms();
        List<Hash> wanted = new ArrayList<>();
        for (Term term : terms.path()) {
            wanted.add(term.id());
            terms.signOffsFor(term.id()).forEach(signed -> wanted.add(signed.signOff()));
            terms.openings(term).forEach(opening -> wanted.add(opening.id()));
        }
        history.roll().acts().forEach(act -> wanted.add(act.id()));
        Set<Hash> chosen = new LinkedHashSet<>();
        int bytes = 0;
        List<Hash> first = Stream.concat(
                        Stream.of(terms.path().getFirst().id()),
                        history.follows().own().stream().map(Follow::id))
                .toList();
        PriorityQueue<Hash> newest = new PriorityQueue<>(
                Comparator.<Hash>comparingInt(id -> first.contains(id) ? Integer.MAX_VALUE : archive.rank(id))
                        .reversed());
        Stream.concat(first.stream(), wanted.stream()).filter(archive::holds).forEach(newest::add);
        // A batch is a part of its statement, whatever its own rank.
        Deque<Hash> batches = new ArrayDeque<>();
        while (!batches.isEmpty() || !newest.isEmpty()) {
            Statement next = archive.statement(batches.isEmpty() ? newest.remove() : batches.remove());
            if (!chosen.contains(next.id())) {
                bytes += next.struct().encodedBytes();
                if (bytes > NOTICE_BYTES_MAX) {
                    break;
                }
                chosen.add(next.id());
                next.names().forEach(name -> (history.fact(name) instanceof Fact.Batch ? batches : newest).add(name));
            }
        }
        List<ByteString> statements = chosen.stream()
                .sorted(Comparator.comparingInt(archive::rank))
                .map(id -> archive.statement(id).bytes())
                .toList();
        return ByteString.ofOwned(CanonicalEncoder.encode(ValueList.of(statements)));
    }

    /** None if the bytes are no notice. */
    public static List<ByteString> statementsOf(ByteString notice) {
        return new CanonicalDecoder().decode(notice) instanceof Decoded.Accepted accepted
                        && accepted.value() instanceof ValueList list
                ? list.elements().stream()
                        .filter(ByteString.class::isInstance)
                        .map(ByteString.class::cast)
                        .toList()
                : List.of();
    }
}
