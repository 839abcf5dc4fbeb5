package io.omerta.node.service;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.identity.ShortPeerId;
import io.omerta.protocol.members.Appointment;
import io.omerta.protocol.members.KeyAccess;
import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The member list as the owner of a node sees and changes it. */
final class NodeMembers {
    private static final JsonMapper JSON = new JsonMapper();
    private static final int NAMED_MAX = 8;

    private static final String NO_STEWARD =
            "this node follows no steward; \"omerta node rekey\" appoints one, and \"omerta node rekey INVITE\" takes an invite's";
    private static final String CONFLICT =
            "the steward's key has signed two conflicting member lists, after a restore or a theft, so the list no longer changes; appoint a steward with \"omerta node rekey\". If other members have no such warning, run \"omerta node rekey INVITE\" with an invite from one of them";

    private final RunningNode node;

    NodeMembers(RunningNode node) {
        this.node = node;
    }

    /** Makes the peer follow the steward that the folder names. */
    void follow() {
        Optional<Appointment> named = new StewardFile(node.folder()).read();
        if (!named.equals(node.look(Peer::members).appointment())) {
            command(new MemberCommand.Follow(named.orElse(null)));
        }
    }

    void command(MemberCommand command) {
        node.command(command.toInput());
    }

    /** Returns the list once all commands so far are on the disk. Before that, a crash would undo what the owner is told. */
    Membership synced() {
        return node.peer().lookWhenSynced(Peer::members).join();
    }

    Membership membership() {
        KeyAccess access = node.access().get();
        return access.isOut() ? access.list() : node.look(Peer::members);
    }

    boolean isSteward(Membership list) {
        return list.steward().equals(Optional.of(node.peerId()));
    }

    /** @throws NodeRefusedException starting with the outcome, if this node cannot sign that list now */
    void requireSignable(MemberCommand command, String outcome) {
        node.access().requireIn();
        obstacle(membership(), command).ifPresent(why -> {
            throw new NodeRefusedException(outcome + ", because the member list cannot be changed: " + why);
        });
    }

    /** Signs a list, brings it to the disk and applies it. */
    void sign(MemberCommand command, String outcome) {
        requireSignable(command, outcome);
        Membership before = node.look(Peer::members);
        var unused = node.peer().book().takeListRefusal();
        command(command);
        if (synced().equals(before)) {
            node.peer().book().takeListRefusal().ifPresent(why -> {
                throw new NodeRefusedException(outcome + ", because " + why);
            });
        }
        node.access().refresh();
    }

    /** The unlisted identities that this node has seen or that have an account, except the expelled ones that have stayed away. */
    List<PeerId> waiting() {
        Membership list = membership();
        return new PeerLookup(node)
                .everybody()
                .distinct()
                .filter(peer -> !list.isListed(peer)
                        && (node.isConnected(peer) || !list.expelled().contains(peer)))
                .toList();
    }

    /** Why this node cannot sign a list now. */
    Optional<String> obstacle(Membership list, MemberCommand command) {
        PeerId next = command instanceof MemberCommand.HandOver to ? to.successor() : node.peerId();
        return (isSteward(list) && !list.hasConflict() ? node.admissions().obstacle(next) : Optional.<String>empty())
                .or(() -> obstacleOfList(list, command));
    }

    /** The same without asking the ledger. */
    Optional<String> obstacleOfList(Membership list, MemberCommand command) {
        if (!isSteward(list)) {
            return Optional.of(list.steward()
                    .map(steward -> "only the steward " + node.names().text(steward)
                            + " signs it; ask its owner to run this command")
                    .orElse(NO_STEWARD));
        }
        return frozen(list).or(() -> node.look(peer -> peer.memberNode().refusal(command, peer.chain())));
    }

    private static Optional<String> frozen(Membership list) {
        return list.hasConflict() ? Optional.of(CONFLICT) : Optional.empty();
    }

    /** Adds the steward and a summary of the list to an answer. */
    ObjectNode describe(ObjectNode answer) {
        Membership list = membership();
        answer.put(
                        "steward",
                        list.steward()
                                .map(steward -> isSteward(list)
                                        ? "this node"
                                        : node.names().text(steward))
                                .orElse("none"))
                .put("member_list", summary(list))
                .put("listed", list.isListed(node.peerId()));
        List<PeerId> waiting = isSteward(list) ? waiting() : List.of();
        return waiting.isEmpty()
                ? answer
                : answer.put("waiting_for_admission", names(waiting) + "; \"omerta node admit PEER...\" lists them");
    }

    String summary(Membership list) {
        return list.steward().isEmpty() ? "none" : "number " + list.number() + " with " + names(list.listed());
    }

    /** All listed identities, and then the unlisted ones that the node knows of. */
    ObjectNode table() {
        Membership list = membership();
        ObjectNode answer = describe(JSON.createObjectNode());
        if (list.steward().isEmpty()) {
            answer.put("note", NO_STEWARD);
        }
        ArrayNode rows = answer.putArray("members");
        Stream.of(list.listed().stream(), Stream.of(node.peerId()), new PeerLookup(node).everybody())
                .flatMap(peers -> peers)
                .distinct()
                .forEach(peer -> rows.addObject()
                        .put("short_id", ShortPeerId.of(peer).hex())
                        .put("name", node.names().of(peer))
                        .put("listed", list.isListed(peer))
                        .put("connected", peer.equals(node.peerId()) || node.isConnected(peer))
                        .put("expelled", list.expelled().contains(peer)));
        return answer;
    }

    /** For {@code status}. */
    Optional<String> warning() {
        Membership list = membership();
        return frozen(list).or(this::fork).or(() -> otherSteward(list)).or(node.admissions()::warning);
    }

    /** A warning if peers contradict a handover. */
    Optional<String> fork() {
        return node.look(peer -> Optional.of(peer.memberNode().forked()))
                .map(neighbours -> Stream.concat(neighbours.stream(), node.access().contradicting().stream())
                        .distinct()
                        .toList())
                .filter(peers -> !peers.isEmpty())
                .map(
                        peers -> "a former steward has signed conflicting lists, and these peers follow another one: "
                                + names(peers)
                                + ". Ask the members who the steward is. Whoever shows the wrong one must run \"omerta node rekey INVITE\" with an invite from the right one");
    }

    /** Anybody can claim a steward, so only trusted neighbours are reported. */
    private Optional<String> otherSteward(Membership list) {
        List<PeerId> others = node.look(peer -> peer.ledger().neededPeers().stream()
                .filter(witness -> peer.memberNode()
                        .appointmentOf(witness)
                        .filter(theirs -> !Optional.of(theirs).equals(list.appointment()))
                        .isPresent())
                .toList());
        return others.isEmpty() || node.folder().networkKeys().areChanging()
                ? Optional.empty()
                : Optional.of(
                        "trusted peers follow a steward's list that this node does not: " + names(others)
                                + ". If that is the steward whom the members have agreed on, run \"omerta node rekey INVITE\" with a new invite from it");
    }

    String names(List<PeerId> peers) {
        return peers.stream().limit(NAMED_MAX).map(node.names()::text).collect(Collectors.joining(", "))
                + (peers.size() > NAMED_MAX ? " and " + (peers.size() - NAMED_MAX) + " more" : "");
    }
}
