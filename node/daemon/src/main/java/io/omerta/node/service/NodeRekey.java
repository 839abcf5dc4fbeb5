package io.omerta.node.service;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.identity.Invite;
import io.omerta.node.identity.InviteLink;
import io.omerta.node.identity.NetworkKey;
import io.omerta.node.peer.NetworkTerms;
import io.omerta.protocol.members.Appointment;
import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.PeerId;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Changes the network key. The member that creates a key becomes the steward, and the others accept that with its invite. */
final class NodeRekey {
    private static final JsonMapper JSON = new JsonMapper();
    private static final String UNCHANGED = "the key was not changed";

    private final RunningNode node;
    private final NetworkKeys keys;
    private final StewardFile steward;
    private final NodeMembers members;

    NodeRekey(RunningNode node) {
        this.node = node;
        this.keys = node.folder().networkKeys();
        this.steward = new StewardFile(node.folder());
        this.members = new NodeMembers(node);
    }

    /**
     * @param key nothing for a new key, an invite that holds it, or "done" to forget the former one
     * @param abandonsLostHeads whether a new steward may cancel statements of the former one that no neighbour has sent
     */
    ObjectNode rekey(String key, boolean abandonsLostHeads) {
        if (abandonsLostHeads && !key.isEmpty()) {
            throw new NodeRefusedException(
                    UNCHANGED + ", because --abandon-lost-heads is only for the member that creates it; leave it out");
        }
        ObjectNode details = JSON.createObjectNode();
        if (key.equals("done")) {
            node.access().change(keys::forget);
            details.put(
                    "next",
                    "do this on every member; a node with only the old key is excluded within three minutes of the last one");
        } else if (key.isEmpty()) {
            if (abandonsLostHeads && node.admissions().abandonLostHeads(UNCHANGED)) {
                details.put("abandoned", "the admissions and seals that no neighbour has sent");
            }
            node.admissions().appointmentObstacle().ifPresent(why -> {
                throw new NodeRefusedException(UNCHANGED + ", because " + why);
            });
            node.access().change(() -> create(details));
        } else {
            Invite invite = InviteLink.parse(key, Instant.now());
            requireSameNetwork(invite);
            if (node.access().get().isRevoked(invite.key().networkId()) && !isListInDoubt()) {
                throw new NodeRefusedException("the steward has revoked this invite; ask a member for a new one");
            }
            boolean wasOut = node.access().get().isOut();
            node.access().change(() -> take(invite, details));
            if (wasOut) {
                node.connectivity().introduce(invite.bootstrap());
            }
        }
        if (keys.areChanging()) {
            details.put(
                    "next",
                    "send an invite to each member that stays, for \"omerta node rekey INVITE\"; then each runs \"omerta node rekey done\"");
        }
        return JSON.createObjectNode()
                .put("network", node.folder().network().networkId())
                .setAll(details);
    }

    /** A ledger is bound to its network, and would take nothing of another. */
    private void requireSameNetwork(Invite invite) {
        NetworkTerms own = node.peer().terms();
        NetworkTerms theirs = TermsFile.of(invite);
        boolean isSame = own.awaitsBase()
                ? theirs.isImported()
                : own.network()
                        .id()
                        .equals(Objects.requireNonNullElse(
                                theirs.base(), theirs.network().id()));
        if (!isSame) {
            throw new NodeRefusedException(
                    "nothing was changed, because this invite is of another network, or of a member that lacks the base; ask another member for one, or run \"omerta node join\" with another folder");
        }
    }

    /** The former list may be a thief's, so the new one has only those whom this node's owner has admitted. */
    private void create(ObjectNode details) {
        Membership former = members.membership();
        List<PeerId> admitted = node.admissions().own().stream()
                .filter(peer -> !former.expelled().contains(peer))
                .toList();
        String dropped = former.listed().stream()
                .filter(peer -> !admitted.contains(peer) && !peer.equals(node.peerId()))
                .map(node.names()::text)
                .collect(Collectors.joining(", "));
        byte[] secret = new byte[NetworkKey.BYTES];
        new SecureRandom().nextBytes(secret);
        NetworkKey key = new NetworkKey(secret);
        keys.change(key);
        steward.appoint(node.peerId(), key);
        members.follow();
        Consumer<MemberCommand> signer =
                node.baseWatch().isPresent() ? new BaselessLists(node, ByteString.EMPTY)::sign : members::command;
        if (former.grantMicros() > 0) {
            signer.accept(new MemberCommand.SetGrant(former.grantMicros(), former.withoutGrant()));
        }
        signer.accept(new MemberCommand.Admit(admitted));
        details.put("steward", "this node");
        if (!admitted.isEmpty()) {
            details.put(
                    "admitted",
                    members.names(admitted) + "; \"omerta node admit --undo PEER\" removes one that leaves");
        }
        if (!dropped.isEmpty()) {
            details.put("no_longer_listed", dropped + "; \"omerta node admit PEER...\" lists those that stay");
        }
    }

    /** A node that has the key already takes only the steward. */
    private void take(Invite invite, ObjectNode details) {
        Optional<Appointment> named = StewardFile.namedBy(invite);
        boolean hasKey = invite.key().networkId().equals(node.folder().network().networkId());
        boolean isSameList = steward.isNamedBy(invite);
        if (isSameList
                && (isListInDoubt()
                        || (!hasKey
                                && !members.membership()
                                        .keyIds()
                                        .contains(invite.key().networkId())))) {
            keys.replace(invite.key());
            members.command(new MemberCommand.Follow(null)); // the neighbours send the list again
        } else if (isSameList && !hasKey) {
            keys.replace(invite.key());
        } else if (!hasKey || named.isEmpty() || isSameList) {
            keys.change(invite.key());
        }
        // Without a new steward the former one is dropped too: it may be the member that is being excluded.
        steward.write(named.orElse(null));
        members.follow();
        details.put(
                "steward",
                named.map(appointment -> node.names()
                                .text(
                                        isSameList
                                                ? members.membership().steward().orElse(appointment.steward())
                                                : appointment.steward()))
                        .orElse(
                                "none, because the invite names none; if the network has one, repeat this with an invite from it"));
    }

    private boolean isListInDoubt() {
        return members.membership().hasConflict() || members.fork().isPresent();
    }

    /** For {@code status}. */
    Optional<String> warning() {
        return keys.areChanging() && !node.access().get().hasChanged()
                ? Optional.of(
                        "the former network key still works here, so an excluded member can connect and trade through this node; run \"omerta node rekey done\" once all that stay have the new key")
                : Optional.empty();
    }
}
