package io.omerta.protocol.members;

import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a node's statements say of its network's members and keys at one moment.
 *
 * @param choice null if the node follows nobody
 * @param list of the first term; null until one has arrived
 * @param number of that list, plus the terms and witnessed acts that count; 0 without a list
 * @param stewards the oldest first
 * @param listed in ascending order. Before its first list, a steward is listed alone.
 * @param denied those that were admitted without a grant, or have been taken off the list before
 * @param expelled and not admitted since. They are no anchors.
 * @param grantMicros what an admitted member is paid once; 0 in a network without grants
 */
public record Membership(
        @Nullable Choice choice,
        @Nullable MemberList list,
        long number,
        List<PeerId> stewards,
        List<PeerId> listed,
        List<PeerId> denied,
        List<PeerId> expelled,
        long grantMicros,
        Keys keys) {
    /** Of a node that follows no steward: nobody is listed. */
    public static final Membership NONE = under(null);

    /**
     * The network's keys.
     *
     * @param ids of the latest that count, the newest last
     * @param isSettled whether the newest has replaced all others
     * @param retired the ids of older ones, and of those whose change a new steward has cancelled
     * @param seeds of the changes that this node has signed
     */
    public record Keys(List<String> ids, boolean isSettled, List<String> retired, List<Hash> seeds) {
        /** Of the {@link #ids}. A member that has missed more changes needs a new invite. */
        public static final int IDS_MAX = 101;

        static Keys of(List<String> ids) {
            return new Keys(ids, true, List.of(), List.of());
        }
    }

    /** Before the first list; null follows nobody. */
    public static Membership under(@Nullable Choice choice) {
        Optional<Appointment> appointment = Optional.ofNullable(choice).map(Choice::appointment);
        List<PeerId> steward = appointment.map(Appointment::steward).stream().toList();
        return new Membership(
                choice,
                null,
                0,
                steward,
                steward,
                List.of(),
                List.of(),
                0,
                Keys.of(appointment.map(Appointment::keyId).stream().toList()));
    }

    public Optional<Appointment> appointment() {
        return Optional.ofNullable(choice).map(Choice::appointment);
    }

    public Optional<PeerId> steward() {
        return stewards.isEmpty() ? Optional.empty() : Optional.of(stewards.getLast());
    }

    public boolean isListed(PeerId peer) {
        return Collections.binarySearch(listed, peer) >= 0;
    }

    /** Whether a peer is listed and not {@link #withoutGrant}. It may have been paid already. */
    public boolean hasGrant(PeerId peer) {
        return mayHaveGrant(peer) && !stewards.getFirst().equals(peer);
    }

    /** Whether a peer is listed and was never denied a grant. Unlike {@link #hasGrant}, this includes the first steward. */
    public boolean mayHaveGrant(PeerId peer) {
        return isListed(peer) && !denied.contains(peer);
    }

    /** The first steward, and those that are {@link #denied} a grant. */
    public List<PeerId> withoutGrant() {
        return Stream.concat(stewards.stream().limit(1), denied.stream())
                .distinct()
                .toList();
    }

    /** The ledger's part of the list: empty without one. */
    public ByteString extension() {
        return list == null ? ByteString.EMPTY : list.extension();
    }

    public List<String> keyIds() {
        return keys.ids();
    }
}
