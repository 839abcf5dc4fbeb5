package io.omerta.node.membership;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.folder.StewardFile;
import io.omerta.node.identity.ShortPeerId;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.members.MemberList;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.peer.v3.LedgerCommand;
import io.omerta.protocol.peer.v3.PeerLedger;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The member list as the owner of a node sees and changes it. */
public final class NodeMembers {
    private static final JsonMapper JSON = new JsonMapper();
    private static final int NAMED_MAX = 8;
    private static final int TERM_POLLS = 150;
    private static final long POLL_NANOS = 20_000_000;

    private static final String NO_STEWARD =
            "this node follows no steward; \"omerta node rekey\" appoints one, and \"omerta node rekey -\" takes an invite's";

    private final LocalMember node;

    public NodeMembers(LocalMember node) {
        this.node = node;
    }

    /** Makes the peer follow the steward that the folder names. */
    public void follow() {
        new StewardFile(node.folder()).read().ifPresent(choice -> command(new MemberCommand.Follow(choice)));
    }

    /** Gives the peer a member list that this node has signed, and returns when that is on the disk. */
    public void publish(MemberList list) {
        node.ledger().order(new LedgerCommand.Publish(ByteString.of(MemberList.CODEC.encode(list))));
    }

    void command(MemberCommand command) {
        node.command(command.toInput());
    }

    /** Returns the list once all commands so far are on the disk. Before that, a crash would undo what the owner is told. */
    Membership synced() {
        return node.peer().lookWhenSynced(Peer::members).join();
    }

    public Membership membership() {
        return node.look(Peer::members);
    }

    public boolean isSteward(Membership list) {
        return list.steward().equals(Optional.of(node.peerId()));
    }

    /** @throws NodeRefusedException starting with the outcome, if this node cannot act as the steward now */
    void requireOffice(String outcome) {
        node.access().requireIn();

        obstacle(membership()).ifPresent(why -> {
            throw new NodeRefusedException(outcome + ", because " + why);
        });
    }

    /** Carries a command out, brings it to the disk and applies it. A term that it proposes gets a moment to begin. */
    void sign(MemberCommand command, String outcome) {
        // The peer has one place for a refusal.
        synchronized (node.access()) {
            var unusedRefusal = node.peer().book().takeListRefusal();
            command(command);
            var unused = synced();
            node.peer().book().takeListRefusal().ifPresent(why -> {
                throw new NodeRefusedException(outcome + ", because " + why);
            });
        }
        node.access().refresh();
        for (int i = 0; i < TERM_POLLS && node.ledger().read(this::expectsSignOffs); i++) {
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    /** Whether this steward's term waits, and enough witnesses are connected to begin it. */
    private boolean expectsSignOffs(PeerLedger ledger) {
        History history = ledger.node().history();
        Fact.Term present = history.offices().present();
        return ledger.node().office().isSteward()
                && !ledger.node().office().dutiesWait()
                && !history.offices().proposed().isEmpty()
                && history.terms()
                        .isQuorum(
                                present,
                                present.witnesses().stream()
                                        .filter(witness -> witness.equals(node.peerId()) || node.isConnected(witness))
                                        .toList());
    }

    /** Adds the witnesses to the answer of a command, and what its term waits for. */
    ObjectNode describeTerm(ObjectNode answer) {
        answer.put(
                "witnesses",
                names(node.ledger().read(own -> own.node().history().members().witnesses())));
        return addWait(answer);
    }

    ObjectNode addWait(ObjectNode answer) {
        return new V3Status(node)
                .waits()
                .term()
                .map(text -> answer.put("waiting", text))
                .orElse(answer);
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

    /** Why this node cannot act as the steward now. */
    Optional<String> obstacle(Membership list) {
        return otherSteward(list).or(node.admissions()::obstacle);
    }

    /** Empty if this node is the steward. */
    public Optional<String> otherSteward(Membership list) {
        return isSteward(list)
                ? Optional.empty()
                : Optional.of(list.steward()
                        .map(steward -> "only the steward " + node.names().text(steward)
                                + " can do that; ask its owner to run this command")
                        .orElse(NO_STEWARD));
    }

    /** Adds the steward and a summary of the list to an answer. */
    public ObjectNode describe(ObjectNode answer) {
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
        List<PeerId> approved = node.policy().waiting();
        List<PeerId> waiting = isSteward(list)
                ? waiting().stream().filter(peer -> !approved.contains(peer)).toList()
                : List.of();
        return waiting.isEmpty()
                ? answer
                : answer.put("waiting_for_admission", names(waiting) + "; \"omerta node admit PEER...\" lists them");
    }

    String summary(Membership list) {
        return list.steward().isEmpty() ? "none" : "number " + list.number() + " with " + names(list.listed());
    }

    /** All listed identities, and then the unlisted ones that the node knows of. */
    public ObjectNode table() {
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
    public Optional<String> warning() {
        return node.admissions().warning();
    }

    public String names(List<PeerId> peers) {
        return peers.stream().limit(NAMED_MAX).map(node.names()::text).collect(Collectors.joining(", "))
                + (peers.size() > NAMED_MAX ? " and " + (peers.size() - NAMED_MAX) + " more" : "");
    }
}
