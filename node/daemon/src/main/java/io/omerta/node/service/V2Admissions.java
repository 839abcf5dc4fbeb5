package io.omerta.node.service;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.supply.Steward;
import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.peer.Recovery;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Keeps the receivers of this node's reserve in step with the member list. */
final class V2Admissions implements Admissions {
    private static final JsonMapper JSON = new JsonMapper();

    private final RunningNode node;
    private final NodeMembers members;

    V2Admissions(RunningNode node) {
        this.node = node;
        this.members = new NodeMembers(node);
    }

    /** Admits peers to this node's reserve or removes them, and changes the member list likewise if it can. */
    @Override
    public ObjectNode admit(List<PeerId> peers, boolean undo, boolean withGrant) {
        NodeMoney money = new NodeMoney(node);
        money.terms();
        node.access().requireIn();
        money.requireActing();
        Membership before = members.membership();
        Optional<String> obstacle = members.obstacle(
                before, undo ? new MemberCommand.Remove(peers) : new MemberCommand.Admit(peers, withGrant));
        if (!withGrant) {
            members.sign(new MemberCommand.Admit(peers, false), "nobody was admitted"); // before a portion can be paid
        }
        List<PeerId> onChain = node.community().steward().admitted();
        ObjectNode answer = JSON.createObjectNode();
        List<PeerId> done = new ArrayList<>();
        try {
            for (PeerId peer : peers) {
                // A restored chain may lack the admission of a listed member.
                if (!undo || onChain.contains(peer) || !members.isSteward(before) || !before.isListed(peer)) {
                    answer = new NodeSupply(node).admit(peer, undo);
                }
                done.add(peer);
            }
        } catch (NodeRefusedException e) {
            throw done.isEmpty()
                    ? e
                    : new NodeRefusedException(e.getMessage() + ". Done only for " + members.names(done), e);
        } finally {
            if (obstacle.isEmpty()) {
                members.command(undo ? new MemberCommand.Remove(done) : new MemberCommand.Admit(done, withGrant));
                node.access().refresh();
            }
        }
        if (obstacle.isPresent()) {
            answer.put(
                    "warning",
                    undo
                            ? "only portions from this node's own reserve have stopped; the member list is unchanged"
                            : "admitted only to portions from this node's own reserve; the member list is unchanged");
        }
        Membership after = members.synced();
        List<PeerId> unpaid =
                done.stream().filter(peer -> !after.hasGrant(peer)).toList();
        if (obstacle.isEmpty() && after.grantMicros() > 0 && !unpaid.isEmpty()) {
            answer.put(
                    "no_grant",
                    members.names(unpaid)
                            + "; a grant ends for good with --no-grant, --undo or an expulsion. \"omerta node pay\" can make up for it");
        }
        return answer.put(undo ? "removed" : "admitted", members.names(done))
                .put(
                        "members",
                        obstacle.isEmpty()
                                ? after.listed().size() - 1
                                : node.community().steward().admitted().size())
                .put(
                        "member_list",
                        obstacle.map(why -> "unchanged, because " + why)
                                .orElseGet(() -> members.summary(members.membership())));
    }

    @Override
    public List<PeerId> own() {
        return node.community().steward().admitted();
    }

    @Override
    public Optional<String> obstacle(PeerId nextSteward) {
        return node.look(Recovery::isAsking)
                ? Optional.of(
                        "this node was restored, and a peer that has not answered yet may hold a newer list. Repeat this command when all have answered, or after \"omerta node restore --confirm\"")
                : Optional.empty();
    }

    @Override
    public Optional<String> appointmentObstacle() {
        return Optional.empty();
    }

    /** A list of protocol v2 names no statements. */
    @Override
    public boolean abandonLostHeads(String outcome) {
        return false;
    }

    @Override
    public ObjectNode expel(List<PeerId> peers, Supplier<ObjectNode> expulsion) {
        List<PeerId> stewards = members.membership().stewards();
        List<PeerId> holders = peers.stream()
                .filter(peer -> node.community().isSteward(peer) || stewards.contains(peer))
                .toList();
        ObjectNode answer = expulsion.get();
        Steward steward = node.community().steward();
        steward.admitted().stream().filter(peers::contains).forEach(peer -> steward.setAdmitted(peer, false));
        return holders.isEmpty()
                ? answer
                : answer.put(
                        "reserve",
                        "any reserve of " + members.names(holders)
                                + " pays no more grants or portions; to move it, admit that member again and ask for \"omerta node pay --from-reserve\"");
    }

    @Override
    public ObjectNode handedOver(ObjectNode answer) {
        return node.community().steward().hasReserve()
                ? answer.put("note", "the reserve stays on this node; \"omerta node pay --from-reserve\" moves it")
                : answer;
    }

    @Override
    public Optional<String> warning() {
        Membership list = members.membership();
        if (!members.isSteward(list) || node.peer().listening().isPresent()) {
            return Optional.empty();
        }
        List<PeerId> missing = node.community().steward().admitted().stream()
                .filter(peer -> !list.isListed(peer) && !list.expelled().contains(peer))
                .toList();
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of("admitted here but not on the member list: " + members.names(missing)
                        + "; run \"omerta node admit\" for them again, or with --undo");
    }
}
