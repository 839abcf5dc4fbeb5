package io.omerta.node.membership;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.folder.NetworkKeys;
import io.omerta.node.folder.StewardFile;
import io.omerta.node.folder.TermsFile;
import io.omerta.node.identity.Invite;
import io.omerta.node.identity.InviteLink;
import io.omerta.node.identity.NetworkKey;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.peer.NetworkTerms;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.members.Appointment;
import io.omerta.protocol.members.Choice;
import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.members.MemberList;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.peer.v3.PeerLedger;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.PeerId;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Appoints a steward. A member asks for that under a new network key, and the others follow it by taking its invite. */
public final class NodeRekey {
    private static final JsonMapper JSON = new JsonMapper();
    private static final String UNCHANGED = "the key was not changed";

    private final LocalMember node;
    private final NetworkKeys keys;
    private final StewardFile steward;
    private final NodeMembers members;

    public NodeRekey(LocalMember node) {
        this.node = node;
        this.keys = node.folder().networkKeys();
        this.steward = new StewardFile(node.folder());
        this.members = new NodeMembers(node);
    }

    /**
     * @param key nothing for a new key, an invite that holds it, or "done" to forget the former one
     * @param isForced whether the appointment is to hold without the sign-offs of the witnesses
     */
    public ObjectNode rekey(String key, boolean isForced) {
        if (isForced && key.equals("done")) {
            throw new NodeRefusedException(UNCHANGED + ", because \"done\" takes no --force; leave it out");
        }
        ObjectNode details = JSON.createObjectNode();
        if (key.equals("done")) {
            details.put(
                    "next",
                    keys.areChanging()
                            ? "do this on every member; a node with only the old key is excluded within three minutes of the last one"
                            : "nothing; a former key connects only listed members, and \"omerta node expel PEER\" on the steward excludes one");
            node.access().change(keys::forget);
        } else if (key.isEmpty()) {
            if (node.awaitsBase() || members.membership().list() == null) {
                beginAnew(details);
            } else {
                askForAppointment(isForced, details);
            }
        } else {
            Invite invite = InviteLink.parse(key, Instant.now());
            requireSameNetwork(invite);
            if (node.access().get().isRevoked(invite.key().networkId()) && !leadsElsewhere(invite)) {
                throw new NodeRefusedException("the steward has revoked this invite; ask a member for a new one");
            }

            requireForceIfBack(invite, isForced);
            node.access().change(() -> take(invite, details));
            describeChoice(details);
            if (node.connected().isEmpty()) {
                node.connectivity().introduce(invite.bootstrap());
            }
        }
        if (keys.areChanging()) {
            details.put(
                    "next",
                    "send an invite to each member that stays, for \"omerta node rekey -\"; then each runs \"omerta node rekey done\"");
        }
        return JSON.createObjectNode()
                .put("network", node.folder().network().networkId())
                .setAll(details);
    }

    /** Only an owner's force may undo what has become firm. */
    private void requireForceIfBack(Invite invite, boolean isForced) {
        boolean goesBack = StewardFile.namedBy(invite)
                .filter(named -> node.ledger().read(own -> own.node().office().goesBack(named)))
                .isPresent();
        if (goesBack && !isForced) {
            throw new NodeRefusedException(
                    UNCHANGED
                            + ", because this invite is from before a change of steward that this node follows. Taking it can undo"
                            + " all that has become firm since. Ask the steward for a new invite, or add --force if the members have agreed to go back");
        } else if (isForced && !goesBack) {
            throw new NodeRefusedException(UNCHANGED + ", because this invite needs no --force; leave it out");
        }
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

    private static NetworkKey newKey() {
        byte[] secret = new byte[NetworkKey.BYTES];
        new SecureRandom().nextBytes(secret);
        return new NetworkKey(secret);
    }

    /** The key is stored first: after a crash in between, this can be repeated, but a term without its key would stop all invites. */
    private void askForAppointment(boolean isForced, ObjectNode details) {
        node.access().requireIn();
        PeerId former = node.ledger()
                .read(own -> own.node().history().offices().present().steward());
        if (node.ledger().read(own -> own.node().office().isUndisputedSteward())) {
            throw new NodeRefusedException(UNCHANGED
                    + ", because this node is the steward already. \"omerta node expel PEER\" excludes a member"
                    + " under a new key, and \"omerta node expel\" alone revokes all invites");
        }
        if (!isForced) {
            new V3Status(node).waits().appointmentObstacle().ifPresent(why -> {
                throw new NodeRefusedException(UNCHANGED + ", because " + why);
            });
        }
        NetworkKey before = node.folder().network();
        NetworkKey key = newKey();
        node.access().change(() -> {
            keys.replace(key);
            try {
                members.sign(new MemberCommand.Appoint(key.networkId(), isForced), UNCHANGED);
            } catch (NodeRefusedException refused) {
                keys.replace(before);
                throw refused;
            }
        });
        describeChoice(details);
        if (!former.equals(node.peerId())) {
            details.put(
                    details.has("waiting") ? "will_expel" : "expelled",
                    node.names().text(former) + ", whose office this ends; \"omerta node admit\" lets it back in");
        }
        details.put(
                        "members",
                        "the others stay listed, and keep the former key and steward until they take the invite;"
                                + " \"omerta node expel PEER\" excludes one")
                .put("next", "send an invite to each member, for \"omerta node rekey -\"");
    }

    /** A network without a ledger or member list has no witnesses to ask. Its list may be a thief's, so only a steward keeps the members. */
    private void beginAnew(ObjectNode details) {
        Membership former = members.membership();
        long assumedMicros =
                node.ledger().read(own -> own.node().history().members().grantMicros());
        if (!node.awaitsBase() && assumedMicros == 0) {
            throw new NodeRefusedException(
                    UNCHANGED + ", because this node has no member list yet; connect it to a member");
        }
        List<PeerId> others = former.listed().stream()
                .filter(peer -> !peer.equals(node.peerId()))
                .toList();
        List<PeerId> kept = members.isSteward(former) ? others : List.of();
        NetworkKey key = newKey();
        node.access().change(() -> {
            keys.change(key);
            choose(Choice.of(new Appointment(node.peerId(), key.networkId())));
            if (!node.awaitsBase()) {
                members.command(new MemberCommand.SetGrant(assumedMicros));
            } else {
                members.publish(MemberList.first(
                        node.identity().signer(),
                        new Sha256Hasher(),
                        key.networkId(),
                        kept,
                        former.withoutGrant(),
                        former.grantMicros(),
                        ByteString.EMPTY));
            }
        });
        details.put("steward", "this node");
        if (!kept.isEmpty()) {
            details.put(
                    "admitted", members.names(kept) + "; \"omerta node admit --undo PEER\" removes one that leaves");
        } else if (!others.isEmpty()) {
            details.put(
                    "no_longer_listed",
                    members.names(others) + "; \"omerta node admit PEER...\" lists those that stay");
        }
    }

    private void choose(Choice named) {
        Choice choice = named.at(node.ledger()
                .read(own -> own.node().office().nextChoiceMillis(node.peer().nowMillis())));
        steward.write(choice);
        members.command(new MemberCommand.Follow(choice));
        var unused = members.synced();
    }

    /** A node that has the key already takes only the steward. */
    private void take(Invite invite, ObjectNode details) {
        Optional<Choice> named = StewardFile.namedBy(invite);
        boolean hasKey = invite.key().networkId().equals(node.folder().network().networkId());
        if (steward.isNamedBy(invite)) {
            keys.replace(invite.key());
        } else if (!hasKey || named.isEmpty()) {
            keys.change(invite.key());
        }
        named.ifPresentOrElse(
                this::choose,
                () -> details.put(
                        "note",
                        "the invite names no steward; if the network has one, repeat this with an invite from it"));
    }

    private void describeChoice(ObjectNode details) {
        Membership now = members.membership();
        details.put(
                "steward",
                now.steward()
                        .map(peer -> peer.equals(node.peerId())
                                ? "this node"
                                : node.names().text(peer))
                        .orElse("none"));
        if (!node.awaitsBase()) {
            members.addWait(details);
        }
    }

    /** Whether an invite is newer than the owner's last choice, and names another. A key that is revoked here may be the present one there. */
    private boolean leadsElsewhere(Invite invite) {
        Choice own = members.membership().choice();
        return own != null
                && own.chosenMillis() / 1_000 <= invite.createdAt().getEpochSecond()
                && StewardFile.namedBy(invite)
                        .filter(named -> !named.equals(own.at(0)))
                        .isPresent()
                && (own.chosenMillis() > 0
                        || !node.ledger()
                                .read(ledger -> isOnPath(
                                        ledger, StewardFile.namedBy(invite).orElseThrow())));
    }

    private boolean isOnPath(PeerLedger ledger, Choice named) {
        return ledger.members().appointment().equals(Optional.of(named.appointment()))
                && (named.term() == null
                        || ledger.node().history().roll().terms().isOnPath(named.term()));
    }

    /** For {@code status}. */
    public Optional<String> warning() {
        return keys.areChanging() && !node.access().get().hasChanged()
                ? Optional.of(
                        "the former network key still works here, so an excluded member can connect and trade through this node; run \"omerta node rekey done\" once all that stay have the new key")
                : Optional.empty();
    }
}
