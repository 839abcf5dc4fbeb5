package io.omerta.protocol.members;

import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.crypto.Verifier;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The handovers and key changes since an appointment. They lead from the steward that a node's owner has accepted to the present one.
 *
 * @param changes in ascending order
 */
record ListHistory(Appointment origin, List<ListHeader> changes) {
    ListHistory {
        changes = List.copyOf(changes);
    }

    /** The steward and key once the list of a number is in force. */
    Appointment after(long number) {
        Appointment found = origin;
        for (ListHeader change : changes) {
            if (change.number() <= number) {
                found = change.next();
            }
        }
        return found;
    }

    Appointment present() {
        return after(ListHeader.NUMBER_MAX);
    }

    /** Of the last change, or 0. */
    long number() {
        return changes.isEmpty() ? 0 : changes.get(changes.size() - 1).number();
    }

    /** With a header, if that is a later change. */
    ListHistory with(ListHeader header) {
        return header.number() <= number() || header.next().equals(present())
                ? this
                : new ListHistory(
                        origin,
                        Stream.concat(changes.stream(), Stream.of(header)).toList());
    }

    /** Whether a header is signed by the steward of its time. */
    boolean verifies(ListHeader header, Hasher hasher, Verifier verifier) {
        return header.origin().equals(origin)
                && header.isSignedBy(after(header.number() - 1).steward(), hasher, verifier);
    }

    List<ListHeader> handovers() {
        return changesOf(Appointment::steward);
    }

    List<ListHeader> keyChanges() {
        return changesOf(Appointment::keyId);
    }

    private List<ListHeader> changesOf(Function<Appointment, Object> part) {
        List<ListHeader> found = new ArrayList<>();
        Appointment before = origin;
        for (ListHeader change : changes) {
            if (!part.apply(change.next()).equals(part.apply(before))) {
                found.add(change);
            }
            before = change.next();
        }
        return found;
    }
}
