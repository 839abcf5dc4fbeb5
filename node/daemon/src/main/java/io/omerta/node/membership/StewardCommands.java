package io.omerta.node.membership;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.members.MemberList;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.stream.Stream;

/** The commands that only the steward can run: expelling members, and handing the office over. */
public final class StewardCommands {
    private static final JsonMapper JSON = new JsonMapper();
    private static final String NOT_EXPELLED = "nobody was expelled";
    private static final String NOT_HANDED_OVER = "nothing was handed over";

    private final LocalMember node;
    private final NodeMembers members;
    private final PeerLookup lookup;

    public StewardCommands(LocalMember node) {
        this.node = node;
        this.members = new NodeMembers(node);
        this.lookup = new PeerLookup(node);
    }

    /** @param dropsUnlisted whether the owner accepts that identities which were never admitted lose their access too */
    public ObjectNode expel(List<String> named, boolean dropsUnlisted) {
        members.requireOffice(NOT_EXPELLED);
        if (named.stream().anyMatch(lookup::isSelf)) {
            throw new NodeRefusedException(
                    "the steward cannot be expelled; run \"omerta node handover PEER\", and then expel this node there");
        }
        List<PeerId> peers = named.stream().map(lookup::findAnybody).distinct().toList();
        List<PeerId> unlisted =
                members.waiting().stream().filter(peer -> !peers.contains(peer)).toList();
        if (!unlisted.isEmpty() && !dropsUnlisted) {
            throw new NodeRefusedException(
                    NOT_EXPELLED + ", because a new key would also lock out these unlisted identities: "
                            + members.names(unlisted)
                            + ". Admit those that stay with \"omerta node admit PEER...\", and add --drop-unlisted for the rest; \"omerta node members\" shows all");
        }

        List<PeerId> all = Stream.concat(unlisted.stream().limit(MemberList.MEMBERS_MAX), peers.stream())
                .toList();
        List<PeerId> relays = node.meshStatus().peers().stream()
                .flatMap(peer -> Stream.ofNullable(peer.relay()))
                .filter(all::contains)
                .distinct()
                .toList();
        return node.admissions().expel(() -> {
            members.sign(new MemberCommand.Expel(all), NOT_EXPELLED);
            return report(peers, unlisted, relays);
        });
    }

    private ObjectNode report(List<PeerId> peers, List<PeerId> dropped, List<PeerId> relays) {
        Membership list = members.membership();
        ObjectNode answer = JSON.createObjectNode().put("expelled", peers.isEmpty() ? "nobody" : members.names(peers));
        if (!dropped.isEmpty()) {
            answer.put("dropped", members.names(dropped) + "; they count as expelled until \"omerta node admit\"");
        }
        answer.put("member_list", members.summary(list))
                .put("network", node.folder().network().networkId())
                .put("invites", "all earlier ones are revoked");
        if (!relays.isEmpty()) {
            answer.put(
                    "warning",
                    "members were connected through " + members.names(relays)
                            + ", and now need another relay; see \"omerta node status\"");
        }
        List<PeerId> successors = node
                .ledger()
                .read(own -> own.node().history().offices().passedOver())
                .stream()
                .filter(peer -> peers.contains(peer) || dropped.contains(peer))
                .toList();
        if (!successors.isEmpty()) {
            answer.put(
                    "handover",
                    "your handover to " + members.names(successors)
                            + " undoes this if its missing sign-offs still arrive. To prevent that, the members appoint another steward with \"omerta node rekey\", who expels again");
        }
        return answer.put(
                "next",
                list.listed().size() > 1 && node.connected().isEmpty()
                        ? "keep this node running until a member connects; no other node has the new key yet"
                        : "nothing; members get the new key when they connect, and \"omerta node status\" names those that cannot");
    }

    /** A handover is final, so the successor has to show that it can take the office. */
    public ObjectNode handOver(String named) {
        members.requireOffice(NOT_HANDED_OVER);
        PeerId successor = lookup.find(named);
        String name = node.names().text(successor);
        Membership list = members.membership();
        if (!list.isListed(successor)) {
            throw new NodeRefusedException(name + " is not on the member list; run \"omerta node admit\" for it first");
        }
        if (!node.isConnected(successor)) {
            node.call(successor);
            throw new NodeRefusedException(
                    NOT_HANDED_OVER + ", because " + name + " is not connected; try again when it is online");
        }
        node.neighbourTerms().refresh();
        node.neighbourTerms()
                .difference(successor)
                .or(() -> new V3Status(node).waits().otherSteward(successor))
                .or(new V3Status(node).waits()::term)
                .ifPresent(why -> {
                    throw new NodeRefusedException(NOT_HANDED_OVER + ", because " + why);
                });
        members.sign(new MemberCommand.HandOver(successor), NOT_HANDED_OVER);
        return members.describeTerm(members.describe(JSON.createObjectNode()));
    }
}
