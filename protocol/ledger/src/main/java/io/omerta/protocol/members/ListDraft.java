package io.omerta.protocol.members;

import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The list that a steward's command asks for, before it is signed. */
final class ListDraft {
    private final Membership before;
    private final MemberCommand command;
    private final ListHistory history;
    private final Set<PeerId> members;
    private final Set<PeerId> withoutGrant;
    private final Set<PeerId> expelled;
    private final boolean changesKey;
    private final PeerId steward;
    private final long grantMicros;

    /** @param before has an appointment */
    ListDraft(Membership before, MemberCommand command) {
        this.before = before;
        this.command = command;
        this.history = before.history();
        this.members = new TreeSet<>(before.listed());
        this.withoutGrant = new LinkedHashSet<>(before.details.withoutGrant());
        this.expelled = new LinkedHashSet<>(before.expelled());
        this.changesKey = command instanceof MemberCommand.Expel;
        this.steward = command instanceof MemberCommand.HandOver to
                ? to.successor()
                : history.present().steward();
        this.grantMicros = command instanceof MemberCommand.SetGrant grant ? grant.micros() : before.grantMicros();
        if (command instanceof MemberCommand.Admit admit) {
            members.addAll(admit.peers());
            admit.peers().forEach(expelled::remove);
            if (!admit.withGrant()) {
                withoutGrant.addAll(admit.peers());
            }
        } else if (command instanceof MemberCommand.Remove remove) {
            remove(remove.peers());
        } else if (command instanceof MemberCommand.Expel expel) {
            remove(expel.peers());
            expelled.addAll(expel.peers());
        } else if (command instanceof MemberCommand.SetGrant grant) {
            withoutGrant.addAll(grant.except());
        }
        forgetOldest(withoutGrant, ListDetails.WITHOUT_GRANT_MAX);
        forgetOldest(expelled, ListDetails.EXPELLED_MAX);
    }

    private void remove(List<PeerId> peers) {
        for (PeerId peer : peers) {
            if (members.remove(peer)) {
                withoutGrant.add(peer);
            }
        }
    }

    /** A full list must not prevent an expulsion. The key keeps a forgotten identity out. */
    private void forgetOldest(Set<PeerId> peers, int most) {
        for (Iterator<PeerId> oldest = peers.iterator(); peers.size() > most && oldest.hasNext(); ) {
            if (!members.contains(oldest.next())) {
                oldest.remove();
            }
        }
    }

    private boolean changesAppointment() {
        return changesKey || !steward.equals(history.present().steward());
    }

    boolean changesNothing() {
        return !changesAppointment()
                && !(command instanceof MemberCommand.SetWitnesses)
                && grantMicros == before.grantMicros()
                && List.copyOf(members).equals(before.listed())
                && List.copyOf(withoutGrant).equals(before.details.withoutGrant());
    }

    /** Why it cannot be signed. */
    Optional<String> fault() {
        if (members.size() > Membership.MEMBERS_MAX) {
            return Optional.of("a list has at most " + Membership.MEMBERS_MAX + " members");
        } else if (!members.contains(steward)) {
            return Optional.of("the steward has to be on the list");
        } else if (grantMicros < 0) {
            return Optional.of("a grant cannot be negative");
        } else if (withoutGrant.size() > ListDetails.WITHOUT_GRANT_MAX
                || details(unchanged()).length() > MemberList.EXTENSION_BYTES_MAX) {
            return Optional.of("a list has at most " + ListDetails.WITHOUT_GRANT_MAX + " members without a grant");
        } else if (changesAppointment() && history.changes().size() >= Membership.CHANGES_MAX) {
            return Optional.of("a list holds at most " + Membership.CHANGES_MAX
                    + " key changes and handovers; \"omerta node rekey\" starts a new one");
        }
        return Optional.empty();
    }

    ListProposal proposal() {
        return new ListProposal(
                command,
                steward,
                List.copyOf(members),
                members.stream().filter(peer -> !withoutGrant.contains(peer)).toList(),
                grantMicros);
    }

    private ListProposal.Amended unchanged() {
        return new ListProposal.Amended(grantMicros, before.extension());
    }

    private ByteString details(ListProposal.Amended part) {
        return new ListDetails(
                        part.grantMicros(),
                        List.copyOf(withoutGrant),
                        List.copyOf(expelled),
                        history.changes(),
                        part.extension())
                .encode();
    }

    MemberList sign(long number, ListProposal.Answer ofLedger, NodeIdentity signer) {
        List<PeerId> listed = List.copyOf(members);
        ByteString details = details(ofLedger instanceof ListProposal.Amended part ? part : unchanged());
        Hash content = MemberList.contentHash(listed, details, signer.hasher());
        String keyId = changesKey
                ? SharedKey.derive(signer, history.origin(), number, content).id()
                : history.present().keyId();
        return new MemberList(
                ListHeader.sign(history.origin(), number, new Appointment(steward, keyId), content, signer),
                listed,
                details);
    }
}
