package io.omerta.protocol.money;

import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.members.ListProposal;
import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** What a host tells a ledger. Times are by the host's clock, which may be set back; the ledger's own time never goes back. */
public interface LedgerInputs {
    /** How long an announcement waits for more statements, so that one message carries them all. */
    long NEWS_MILLIS = 300;

    /** The {@link #tickDueMillis} of a ledger that waits for nothing. */
    long NO_TICK = Long.MAX_VALUE;

    /** Sets where the effects of the next inputs go. */
    void writeTo(MoneyEffects effects);

    // ---- Journal

    /** Replays the journal; the first input. With an empty journal, the peer trusts its introducers. */
    void start(List<byte[]> entries, long nowMillis);

    /** Hands a started ledger to another host, with the entries that were added to its journal meanwhile. */
    void resume(List<byte[]> laterEntries, long nowMillis);

    /** A short journal that replays to the same state. Its entries may be read from storage, and only until the next input. */
    List<byte[]> lazyCheckpoint();

    // ---- Time

    /** Precedes every other input after the start. */
    void advance(long nowMillis);

    /** When the host is to call {@link #tick} next, or {@link #NO_TICK}. Any input may change it. */
    long tickDueMillis();

    void tick(long nowMillis);

    /** Whether a tick comes every {@link MoneyClock#TICK_MILLIS}. If not, the member list needs a timer of its own. */
    default boolean ticksEveryMinute() {
        return true;
    }

    /** Once a day: the ledger may forget which locks belong to sessions other than these. */
    void forgetOld(Supplier<Set<Hash>> rememberedSessions);

    // ---- Neighbours

    void join(PeerId neighbour, long nowMillis);

    void leave(PeerId neighbour);

    void receive(PeerId from, Parcel payload, long nowMillis);

    /** Whether something waits to be announced or requested: then {@link #announce} is due {@link #NEWS_MILLIS} later. */
    boolean hasNews();

    void announce(long nowMillis);

    // ---- The steward's and the owner's decisions

    /** The member list in force. It is not in the ledger's journal: the host sets it after each start that finds one. */
    void follow(Membership members);

    /** The ledger's part of a list that its node is about to sign. */
    default ListProposal.Answer propose(ListProposal proposal) {
        return proposal.withoutLedgerPart();
    }

    /** The list in force is what this command of the owner has asked for. */
    default void obeyed(MemberCommand command) {}

    /**
     * Names the members of a simulated network that has no steward.
     *
     * @param members must not change afterwards, so that all nodes can share one set
     */
    void listMembers(Set<PeerId> members);

    /** The owner replaces the trust limit of a peer. */
    void trust(PeerId peer, long micros);
}
