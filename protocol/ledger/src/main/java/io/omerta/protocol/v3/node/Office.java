package io.omerta.protocol.v3.node;

import io.omerta.protocol.v3.exchange.Archive;
import io.omerta.protocol.v3.ledger.Base;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Rule;
import io.omerta.protocol.v3.statement.LedgerList;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A node as the steward or a witness: the commands of its owner, what it knows of member lists and witnesses, and when a restore makes
 * it wait. Commands are inputs of the {@link LedgerNode}.
 */
public final class Office {
    private final PeerId self;
    private final History history;
    private final Archive archive;
    private final NewestList newest;
    private final Steward steward;
    private final WitnessChoice witnessChoice;
    private final Restore restore;
    private final Links links;
    private final BooleanSupplier isSilent;
    private final ObjLongConsumer<Statement> publish;
    private final LongConsumer wake;

    Office(
            PeerId self,
            History history,
            Archive archive,
            NewestList newest,
            Steward steward,
            WitnessChoice witnessChoice,
            Restore restore,
            Links links,
            BooleanSupplier isSilent,
            ObjLongConsumer<Statement> publish,
            LongConsumer wake) {
        this.self = self;
        this.history = history;
        this.archive = archive;
        this.newest = newest;
        this.steward = steward;
        this.witnessChoice = witnessChoice;
        this.restore = restore;
        this.links = links;
        this.isSilent = isSilent;
        this.publish = publish;
        this.wake = wake;
    }

    /**
     * Signs an admission, and returns its id. The member gets at most the list's grant.
     *
     * @throws IllegalStateException if this node is not the steward
     */
    public Hash admit(PeerId member, long grantMicros, long nowMillis) {
        if (!isSteward()) {
            throw new IllegalStateException("only the steward admits members, and that is "
                    + history.members().steward());
        }
        return publishNow(steward.admission(member, grantMicros, nowMillis), nowMillis);
    }

    /**
     * Signs an addition, and returns its id. The member need not be in the base: the steward's old ledger may never have known it.
     *
     * @throws IllegalStateException if the network has no base, or this node is not the steward
     * @throws IllegalArgumentException if the total is out of range
     */
    public Hash add(PeerId member, long totalMicros, long nowMillis) {
        if (history.terms().base() == null) {
            throw new IllegalStateException("only a network with a base has differences to settle");
        } else if (!steward.isInOffice() || !newest.steward().equals(self)) {
            throw new IllegalStateException("only the steward signs additions; ask its owner to run this command");
        } else if (totalMicros < 0 || totalMicros > Base.MICROS_MAX) {
            throw new IllegalArgumentException("an addition is 0 to 2^60 micro-credits");
        }
        return publishNow(steward.addition(member, totalMicros, nowMillis), nowMillis);
    }

    private Hash publishNow(Statement statement, long nowMillis) {
        publish.accept(statement, nowMillis);
        wake.accept(nowMillis);
        return statement.id();
    }

    /**
     * Prepares the next member list, which the host must sign and {@link LedgerNode#follow} before any other input. The steward may hand over,
     * and a node that its owner has appointed may name itself.
     *
     * @param witnesses the next steward first
     * @throws IllegalStateException if this node is neither steward, or is {@link #isRestoring restored}; or if the steward changes and
     *     the node lacks heads that the newest list names. If those are lost for good, the host can follow {@link #withoutMissingHeads}.
     * @throws IllegalArgumentException if the grant would fall, or the witnesses are not 1 to 15 different peers
     */
    public LedgerList nextList(List<PeerId> witnesses, long grantMicros, long nowMillis) {
        if (witnesses.isEmpty()) {
            throw new IllegalArgumentException("a member list needs at least one witness: its steward");
        }
        listRefusal(witnesses.get(0)).ifPresent(why -> {
            throw new IllegalStateException(why);
        });
        wake.accept(nowMillis);
        LedgerList next = steward.nextList(
                newest.list(),
                witnesses.get(0),
                witnesses,
                grantMicros,
                seal -> publish.accept(seal, nowMillis),
                nowMillis);
        wake.accept(nowMillis);
        return next;
    }

    /** Why this node would not sign a list with that steward. Ask before an appointment, since nobody is listed until its first list. */
    public Optional<String> listRefusal(PeerId nextSteward) {
        PeerId present = newest.steward();
        boolean holdsNames = !lacksHeads();
        if (!self.equals(present) && !self.equals(nextSteward)) {
            return Optional.of("only the steward signs member lists, and that is " + present);
        } else if (waitsForPeers() && !holdsNames) {
            return Optional.of(
                    "this node was restored, and nobody has sent admissions or seals that the member list names;"
                            + " connect to a member that has them, or confirm the restore");
        } else if (waitsForPeers()) {
            return Optional.of("this node was restored, and "
                    + (restore.unheard().isEmpty()
                            ? "has met no member since; wait for one"
                            : "has not heard from " + restore.unheard().size()
                                    + " of its members; wait for their answers")
                    + ", or confirm the restore");
        } else if (!present.equals(nextSteward) && !holdsNames) {
            return Optional.of(
                    "this node lacks admissions or seals that the member list names, and a new steward would cancel them;"
                            + " connect to a member that has them");
        }
        return Optional.empty();
    }

    /** What the host must {@link LedgerNode#follow} when its owner gives up the heads of a {@link #listWarning}. Its next list then names none of them. */
    public LedgerList withoutMissingHeads() {
        return newest.withoutMissingHeads(history.members(), archive);
    }

    /** The owner's word that a restored steward need not wait for the remaining peers. */
    public void confirmRestore(long nowMillis) {
        restore.confirm();
        wake.accept(nowMillis);
    }

    /** The witnesses that have owed a testimony for 14 days. If they are a third or more, nothing becomes firm. */
    public List<PeerId> silentWitnesses(long nowMillis) {
        return witnessChoice.silent(nowMillis);
    }

    /** When the first statement arrived that a witness has not answered with any testimony; null if none has. */
    public @Nullable Long owingSinceMillis(PeerId witness) {
        return witnessChoice.owingSinceMillis(witness);
    }

    /** For the owner, while the newest member list cannot reach the ledger. Only people can tell a lost head from an absent member. */
    public Optional<String> listWarning() {
        return !lacksHeads() || links.isReconciling()
                ? Optional.empty()
                : Optional.of("member list " + newest.list().number()
                        + " names admissions or seals that no neighbour has sent, so this ledger follows an older list and can differ"
                        + " from others; connect to a member that has them");
    }

    /** Who signs the next member list. While a handover waits for its heads, that is not the steward in force. */
    public PeerId newestSteward() {
        return newest.steward();
    }

    /** Those of the newest member list, which the next one changes. */
    public List<PeerId> newestWitnesses() {
        return newest.list().members().witnesses();
    }

    /** Whether the newest member list names statements that the node lacks, even if they may be on their way. */
    public boolean lacksHeads() {
        return !newest.missingHeads(archive).isEmpty();
    }

    /** Whether the list in force or the newest one names this node as the steward. */
    public boolean isSteward() {
        return steward.isInOffice() || newest.steward().equals(self);
    }

    /** Whether the node was restored, and has neither heard all its peers nor its owner's confirmation. */
    public boolean isRestoring() {
        return !restore.isOver();
    }

    /** The peers that a restored steward still waits for; none while it knows nobody. */
    public List<PeerId> unheardPeers() {
        return restore.unheard();
    }

    /** Whether a restore keeps this node from its duties as the steward or a witness. */
    public boolean dutiesWait() {
        return !maySign() && (isSteward() || history.members().witnesses().contains(self));
    }

    boolean maySign() {
        return !isSilent.getAsBoolean() && !(waitsForPeers() && (isSteward() || restore.isAlone()));
    }

    private boolean waitsForPeers() {
        return !restore.isOver() && history.terms().has(Rule.RESTORED_STEWARD_WAITS);
    }
}
