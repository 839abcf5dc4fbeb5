package io.omerta.protocol.members;

import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.chain.Parsed;
import io.omerta.protocol.chain.RecordCodec;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.TypeDescriptor;
import io.omerta.protocol.wire.ValueList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a node has verified of its network's members. Immutable; one journal entry holds all of it. */
public final class Membership {
    public static final int MEMBERS_MAX = 8_192;

    /** Handovers and key changes under one appointment. */
    public static final int CHANGES_MAX = 100;

    /** Of a journal entry or message with the longest list. */
    public static final int ENCODED_BYTES_MAX = 512 << 10;

    /** Of a node that follows no steward: nobody is listed. */
    public static final Membership NONE = new Membership(null, null, List.of());

    private static final StructShape SHAPE = StructShape.of("Membership", "appointment", "newest", "conflict");

    static final RecordCodec<Membership> CODEC = new RecordCodec<>(
            new TypeDescriptor.StructOf(
                    SHAPE,
                    List.of(
                            OptionalField.type(Appointment.CODEC),
                            OptionalField.type(MemberList.CODEC),
                            new TypeDescriptor.ListOf(ListHeader.CODEC.type()))),
            ENCODED_BYTES_MAX,
            state -> Struct.of(
                    SHAPE,
                    OptionalField.write(Appointment.CODEC, state.appointment),
                    OptionalField.write(MemberList.CODEC, state.list),
                    ValueList.of(state.conflict, ListHeader.CODEC::toStruct)),
            values -> new Membership(
                    OptionalField.read(Appointment.CODEC, values.get(0)),
                    OptionalField.read(MemberList.CODEC, values.get(1)),
                    ListHeader.CODEC.fromStructs(values.get(2))));

    final @Nullable Appointment appointment;
    final @Nullable MemberList list;

    /** Empty, or two headers that contradict each other. */
    final List<ListHeader> conflict;

    final ListDetails details;

    Membership(@Nullable Appointment appointment, @Nullable MemberList list, List<ListHeader> conflict) {
        this.appointment = appointment;
        this.list = list;
        this.conflict = List.copyOf(conflict);
        this.details = list == null ? ListDetails.NONE : ListDetails.of(list.extensions());
    }

    /** Before the first list; null follows nobody. */
    public static Membership under(@Nullable Appointment appointment) {
        return new Membership(appointment, null, List.of());
    }

    /**
     * The first list of a network whose members are known from the beginning.
     *
     * @param steward is listed too
     * @throws IllegalArgumentException if no list can hold them
     */
    public static Membership founding(
            NodeIdentity steward, String keyId, List<PeerId> members, ListProposal.Amended ofLedger) {
        Appointment appointment = new Appointment(steward.peerId(), keyId);
        ListDraft draft = new ListDraft(under(appointment), new MemberCommand.Admit(members));
        return new Membership(appointment, draft.sign(1, ofLedger, steward), List.of());
    }

    /** Needs an appointment. */
    ListHistory history() {
        ListHistory earlier = new ListHistory(Objects.requireNonNull(appointment), details.changes());
        return list == null ? earlier : earlier.with(list.header());
    }

    public Optional<Appointment> appointment() {
        return Optional.ofNullable(appointment);
    }

    /** Who signs the next list. */
    public Optional<PeerId> steward() {
        return (list == null ? appointment() : Optional.of(list.header().next())).map(Appointment::steward);
    }

    /** Of the list in force; 0 before the first. */
    public long number() {
        return list == null ? 0 : list.header().number();
    }

    /** In ascending order. Before its first list, a steward is listed alone. */
    public List<PeerId> listed() {
        return list == null ? steward().stream().toList() : list.members();
    }

    public boolean isListed(PeerId peer) {
        return Collections.binarySearch(listed(), peer) >= 0;
    }

    /** Whether the steward's key has signed two conflicting lists. No later list is taken until the next appointment. */
    public boolean hasConflict() {
        return !conflict.isEmpty();
    }

    /** What an admitted member is paid once; 0 in a network without grants. */
    public long grantMicros() {
        return details.grantMicros();
    }

    /** Whether a peer is listed and not {@link #withoutGrant}. It may have been paid already. */
    public boolean hasGrant(PeerId peer) {
        return appointment != null
                && isListed(peer)
                && !appointment.steward().equals(peer)
                && !details.withoutGrant().contains(peer);
    }

    /** Whether a peer is listed and was never denied a grant. Unlike {@link #hasGrant}, this includes the first steward. */
    public boolean mayHaveGrant(PeerId peer) {
        return isListed(peer) && !details.withoutGrant().contains(peer);
    }

    /** The ledger's part of the list: empty before the first list. */
    public ByteString extension() {
        return details.extensions();
    }

    /** The first steward, those admitted without a grant, and those that have been taken off the list before. */
    public List<PeerId> withoutGrant() {
        return Stream.concat(appointment().map(Appointment::steward).stream(), details.withoutGrant().stream())
                .distinct()
                .toList();
    }

    /** Those that were expelled or dropped, and not admitted since. They are no anchors. */
    public List<PeerId> expelled() {
        return details.expelled();
    }

    /** The oldest first. */
    public List<PeerId> stewards() {
        return since(ListHistory::handovers).map(Appointment::steward).toList();
    }

    /** Of the network's keys, the oldest first. */
    public List<String> keyIds() {
        return since(ListHistory::keyChanges).map(Appointment::keyId).toList();
    }

    private Stream<Appointment> since(Function<ListHistory, List<ListHeader>> changes) {
        return appointment == null
                ? Stream.empty()
                : Stream.concat(
                        Stream.of(appointment),
                        changes.apply(history()).stream().map(ListHeader::next));
    }

    /** The list in force, for a peer that is not let in; empty before the first. */
    public byte[] notice() {
        return list == null ? new byte[0] : MemberList.CODEC.encode(list);
    }

    /** What holds after another node's {@link #notice}; empty if that is old or invalid. */
    public Optional<Membership> afterNotice(byte[] notice, NodeIdentity checker) {
        return MemberList.CODEC.parse(notice) instanceof Parsed.Read<MemberList> read
                ? after(read.record(), checker)
                : Optional.empty();
    }

    /**
     * Whether another node's {@link #notice} is validly signed and contradicts this list, whichever is newer. Nodes on two such lists may
     * turn each other away, and then never compare them as neighbours.
     */
    public boolean isContradictedBy(byte[] notice, NodeIdentity checker) {
        if (appointment == null
                || list == null
                || !(MemberList.CODEC.parse(notice) instanceof Parsed.Read<MemberList> read)
                || !read.record().isSignedUnder(appointment, checker)) {
            return false;
        }
        Membership other = new Membership(appointment, read.record(), List.of());
        return list.header().conflictsWith(read.record().header())
                || !history().agreesWith(other.history(), Math.min(number(), other.number()));
    }

    /**
     * A list that omits a key change would let the expelled back in, so it is a conflict. A handover is final: a former steward can neither
     * sign a list nor cause a conflict.
     */
    Optional<Membership> after(MemberList next, NodeIdentity checker) {
        if (appointment == null || !wants(next.header().number()) || !next.isSignedUnder(appointment, checker)) {
            return Optional.empty();
        }
        Membership taken = new Membership(appointment, next, conflict);
        ListHistory own = history();
        if (list == null || own.agreesWith(taken.history(), number())) {
            return Optional.of(taken);
        }
        return own.agreesWith(taken.history(), own.handoverNumber())
                ? Optional.of(new Membership(appointment, list, List.of(list.header(), next.header())))
                : Optional.empty();
    }

    /** Whether the list in force is missing from its steward's chain, as after a restore. */
    public boolean isNewerThan(Chain chain) {
        return appointment != null && number() > ListBlocks.lastNumber(chain, appointment);
    }

    /** Whether a valid list of this number would replace the present one. */
    boolean wants(long number) {
        return number > number() && (!hasConflict() || number <= conflict.get(0).number());
    }

    /** What neighbours compare. */
    List<ListHeader> headers() {
        if (list == null) {
            return conflict;
        }
        return Stream.of(history().handovers(), List.of(list.header()), conflict)
                .flatMap(List::stream)
                .distinct()
                .toList();
    }
}
