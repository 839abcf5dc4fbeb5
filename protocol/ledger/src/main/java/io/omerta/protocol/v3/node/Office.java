package io.omerta.protocol.v3.node;

import static java.util.Objects.requireNonNullElse;

import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.members.Choice;
import io.omerta.protocol.money.PolicyNote;
import io.omerta.protocol.v3.ledger.Base;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.Fact.Term;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Members;
import io.omerta.protocol.v3.ledger.Terms;
import io.omerta.protocol.v3.statement.Author;
import io.omerta.protocol.v3.statement.LedgerList;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.ObjLongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What an owner orders of a node about members and offices, and what holds it up. Commands are inputs of the {@link LedgerNode}. */
public final class Office {
    /** So many fit into an admission. */
    private static final int REMOVALS_MAX = 1_000;

    private final Author author;
    private final Hasher hasher;
    private final History history;
    private final Known known;
    private final Steward steward;
    private final Follower follower;
    private final WitnessChoice witnessChoice;
    private final Restore restore;
    private final ObjLongConsumer<Statement> publish;
    private final LongConsumer wake;

    Office(
            Author author,
            Hasher hasher,
            History history,
            Steward steward,
            Follower follower,
            WitnessChoice witnessChoice,
            Restore restore,
            ObjLongConsumer<Statement> publish,
            LongConsumer wake) {
        this.author = author;
        this.hasher = hasher;
        this.history = history;
        this.known = new Known(author, history);
        this.steward = steward;
        this.follower = follower;
        this.witnessChoice = witnessChoice;
        this.restore = restore;
        this.publish = publish;
        this.wake = wake;
    }

    // ---- Any member

    /** Takes an owner's choice. Repeating one changes nothing, and of two the later holds. */
    public void follow(Choice choice, long nowMillis) {
        Fact.Origin origin = LedgerList.origin(choice.appointment(), hasher);
        history.follow(origin);
        if (choice.term() != null || choice.chosenMillis() > 0) {
            Statement follow = author.follow(requireNonNullElse(choice.term(), origin.id()), choice.chosenMillis());
            if (history.fact(follow.id()) == null) {
                publish.accept(follow, nowMillis);
            }
        }
        wake.accept(nowMillis);
    }

    /**
     * Whether a choice is from before a change of steward that this node follows, as the invite of a member that has missed it is. To take
     * it can undo all that has become firm since, like a forced term.
     */
    public boolean goesBack(Choice choice) {
        Terms terms = history.offices();
        Hash chosen = choice.term();
        List<Hash> path = terms.path().stream().map(Term::id).toList();
        Fact.Roster list = terms.roster();
        boolean isOnPath = chosen == null
                ? list != null && list.origin().equals(LedgerList.origin(choice.appointment(), hasher))
                : path.contains(chosen);
        return isOnPath
                && terms.handovers().stream()
                        .anyMatch(change -> chosen == null || path.indexOf(change.id()) > path.indexOf(chosen));
    }

    /** The time of a choice that the owner makes now. */
    public long nextChoiceMillis(long nowMillis) {
        return follower.nextChoiceMillis(nowMillis);
    }

    /**
     * Asks to be appointed in the steward's place, and follows that term. Returns its id.
     *
     * @param witnesses this node first
     * @param keyId of the new network key, which the steward is not to get
     * @throws IllegalStateException with the {@link #termRefusal}, or if it {@linkplain #isUndisputedSteward needs none}
     */
    public Hash appoint(List<PeerId> witnesses, String keyId, boolean isForced, long nowMillis) {
        if (isUndisputedSteward()) {
            throw new IllegalStateException("this node is the steward already");
        }
        PeerId former = history.offices().present().steward();
        List<PeerId> expelled = former.equals(author.id()) ? List.of() : List.of(former);
        Hash term = signTerm(witnesses, isForced, new Fact.NewKey(keyId, known.keys()), expelled, nowMillis);
        publish.accept(author.follow(term, nextChoiceMillis(nowMillis)), nowMillis);
        wake.accept(nowMillis);
        return term;
    }

    // ---- The steward. Each command throws an IllegalStateException with its refusal.

    /**
     * Lists members. Each gets the highest grant that was signed for it.
     *
     * @param grantMicros null if they are never to get one
     */
    public void admit(List<PeerId> members, @Nullable Long grantMicros, long nowMillis) {
        admitEach(
                members,
                (member, named) -> author.admission(steward.actsHead(), member, grantMicros, named),
                nowMillis);
    }

    /** The same for a decision of the {@link MonetaryPolicy}. */
    public void admit(List<PeerId> members, long grantMicros, PolicyNote note, long nowMillis) {
        admitEach(
                members,
                (member, named) -> author.admission(steward.actsHead(), member, grantMicros, named, note),
                nowMillis);
    }

    private void admitEach(List<PeerId> members, BiFunction<PeerId, List<Hash>, Statement> admission, long nowMillis) {
        require(actRefusal());
        for (PeerId member : members) {
            if (history.roll().removals(member).size() > REMOVALS_MAX) {
                throw new IllegalStateException(
                        member + " was removed over " + REMOVALS_MAX
                                + " times, and an admission must name each; its owner can join with a new identity, and pay that its money");
            }
        }
        for (PeerId member : members) {
            restore.keep(member);
            List<Hash> named = Stream.concat(
                            history.roll().removals(member).stream(), known.openings(publishAt(nowMillis)).stream())
                    .toList();
            publish.accept(admission.apply(member, named), nowMillis);
        }
        wake.accept(nowMillis);
    }

    /** Takes members off the list. An expulsion also changes the network key. */
    public void remove(List<PeerId> members, boolean isExpulsion, long nowMillis) {
        require(actRefusal());
        if (members.contains(author.id())) {
            throw new IllegalArgumentException("the steward has to be on the list");
        }
        members.forEach(member -> require(removalRefusal(member)));
        for (PeerId member : members) {
            restore.keep(member);
            List<Hash> named = known.openings(publishAt(nowMillis));
            publish.accept(author.removal(steward.actsHead(), member, isExpulsion, nowMillis, named), nowMillis);
        }
        if (isExpulsion) {
            steward.changeKey(publishAt(nowMillis), nowMillis);
        }
        wake.accept(nowMillis);
    }

    /**
     * Signs an addition, and returns its id. The member need not be in the base: the steward's old ledger may never have known it.
     *
     * @throws IllegalArgumentException if the total is out of range
     */
    public Hash add(PeerId member, long totalMicros, long nowMillis) {
        if (history.terms().base() == null) {
            throw new IllegalStateException("only a network with a base has differences to settle");
        } else if (totalMicros < 0 || totalMicros > Base.MICROS_MAX) {
            throw new IllegalArgumentException("an addition is 0 to 2^60 micro-credits");
        }
        require(actRefusal());
        Statement addition =
                author.addition(steward.actsHead(), member, totalMicros, known.openings(publishAt(nowMillis)));
        publish.accept(addition, nowMillis);
        wake.accept(nowMillis);
        return addition.id();
    }

    /**
     * Proposes the next term, and returns its id.
     *
     * @param witnesses the next steward first
     * @param isForced whether it begins without sign-offs. That can undo what the present witnesses have made firm.
     * @throws IllegalArgumentException if the witnesses are not 1 to 15 different peers
     */
    public Hash propose(List<PeerId> witnesses, boolean isForced, long nowMillis) {
        if (!isSteward()) {
            require(actRefusal());
        }
        Hash term = signTerm(witnesses, isForced, null, List.of(), nowMillis);
        wake.accept(nowMillis);
        return term;
    }

    private Hash signTerm(
            List<PeerId> witnesses,
            boolean isForced,
            Fact.@Nullable NewKey key,
            List<PeerId> expelled,
            long nowMillis) {
        if (witnesses.isEmpty()
                || witnesses.size() > Members.WITNESSES_MAX
                || witnesses.stream().distinct().count() < witnesses.size()) {
            throw new IllegalArgumentException("a term has 1 to " + Members.WITNESSES_MAX
                    + " witnesses, each once, but " + witnesses.size() + " were named");
        }
        require(termRefusal(isForced));
        wake.accept(nowMillis);
        steward.sealAhead(publishAt(nowMillis), nowMillis);
        Statement term = author.term(
                history.offices().present().id(),
                witnesses,
                isForced,
                key,
                expelled,
                known.needs(publishAt(nowMillis)));
        if (restore.isOn()) {
            term = author.dated(term, nowMillis);
            restore.signedNew(term.id());
        }
        if (history.fact(term.id()) == null) {
            publish.accept(term, nowMillis);
        }
        if (isForced) {
            restore.end();
        }
        return term.id();
    }

    private Consumer<Statement> publishAt(long nowMillis) {
        return statement -> publish.accept(statement, nowMillis);
    }

    private static void require(Optional<String> refusal) {
        if (refusal.isPresent()) {
            throw new IllegalStateException(refusal.get());
        }
    }

    // ---- Reading

    /** Why this node would now admit and remove nobody. */
    public Optional<String> actRefusal() {
        if (!isSteward()
                && !(lags() && Objects.equals(author.id(), history.roll().steward()))) {
            return Optional.of("only the steward can do that, and that is "
                    + history.offices().present().steward());
        }
        return hindrance()
                .or(() ->
                        steward.isInOffice() ? Optional.empty() : Optional.of("this node has not opened its term yet"));
    }

    /**
     * Why the removal of a member would not hold. A handover cannot be taken back, and would make it the steward all the same. After a forced
     * term that can still happen, but the witnesses may be gone for good, and a refusal would then never end.
     */
    public Optional<String> removalRefusal(PeerId member) {
        return history.offices().proposed().stream()
                .filter(term ->
                        term.signer().equals(author.id()) && term.steward().equals(member))
                .findAny()
                .map(term -> "the handover to " + member
                        + " waits for sign-offs, and would still make it the steward. To keep it out for good, the members appoint"
                        + " another with \"omerta node rekey\", who removes it. A forced term lets you remove it here,"
                        + " but that is undone if the missing sign-offs still arrive");
    }

    /** Why this node would now sign no term, as the steward or to be appointed. */
    public Optional<String> termRefusal(boolean isForced) {
        if (history.offices().roster() == null) {
            return Optional.of("this node has no member list yet; connect it to a member");
        } else if (isForced) {
            return Optional.empty();
        }
        return hindrance()
                .or(() -> history.offices().proposed().stream()
                        .filter(term -> term.signer().equals(author.id()))
                        .findAny()
                        .map(term -> "its last term still waits for the witnesses' sign-offs"));
    }

    private Optional<String> hindrance() {
        if (restore.isAlone()) {
            return Optional.of("this node was restored, and no member has sent it what it has missed; wait for one");
        }
        return lags()
                ? Optional.of("this node is still fetching what a newer term names; wait for that")
                : Optional.empty();
    }

    /** Whether the ledgers go by an older term than the roll, for lack of payments or seals that the newer one names. */
    public boolean lags() {
        Terms ahead = history.roll().terms();
        return !ahead.present().id().equals(history.offices().present().id())
                || !ahead.members().equals(history.members());
    }

    /** Whether the present term names this node as the steward. */
    public boolean isSteward() {
        return history.offices().present().steward().equals(author.id());
    }

    /** Whether it does so for the roll too. Where a handover names statements that are lost, only an appointment makes them agree. */
    public boolean isUndisputedSteward() {
        return isSteward() && !lags();
    }

    /** The witnesses that have owed a testimony for 14 days. If they are a third or more, nothing becomes firm. */
    public List<PeerId> silentWitnesses(long nowMillis) {
        return witnessChoice.silent(nowMillis);
    }

    /** When the first statement arrived that a witness has not answered with any testimony; null if none has. */
    public @Nullable Long owingSinceMillis(PeerId witness) {
        return witnessChoice.owingSinceMillis(witness);
    }

    /** Whether the node was restored, and still waits for any peer or for its {@link #unheardPeers}. */
    public boolean isRestoring() {
        return restore.waits();
    }

    /** Whether the node was restored, and has heard too few witnesses to know all that is firm. */
    public boolean mayLackDecisions() {
        return restore.mayLackDecisions();
    }

    /** The members that a restored sole witness still waits for. */
    public List<PeerId> unheardPeers() {
        return restore.unheard();
    }

    /** Whether a restore keeps this node from its duties as the steward or a witness. */
    public boolean dutiesWait() {
        return restore.waits() && (isSteward() || history.members().witnesses().contains(author.id()));
    }
}
