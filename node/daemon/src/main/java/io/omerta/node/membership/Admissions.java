package io.omerta.node.membership;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.peer.LiveLedger;
import io.omerta.node.peer.NetworkTerms;
import io.omerta.node.wallet.Amount;
import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.v3.ledger.LedgerTerms;
import io.omerta.protocol.v3.statement.Refusal;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Admits and removes members, and tells the owner of the grants and witnesses that follow. */
public final class Admissions {
    private static final JsonMapper JSON = new JsonMapper();

    private final LocalMember node;
    private final NodeMembers members;
    private final LiveLedger ledger;

    Admissions(LocalMember node) {
        this.node = node;
        this.members = new NodeMembers(node);
        this.ledger = node.ledger();
    }

    /** The founder signs the first member list and its own admission, which follow from the terms alone. */
    public void found() {
        NetworkTerms terms = node.peer().terms();
        Membership list = members.membership();
        if (list.list() == null
                && members.isSteward(list)
                && list.appointment().filter(terms::wasCreatedBy).isPresent()) {
            members.command(new MemberCommand.SetGrant(terms.grantMicros()));
        }
    }

    /** Carries out {@code omerta node admit}. */
    public ObjectNode admit(List<PeerId> peers, boolean undo, boolean withGrant) {
        members.requireOffice(undo ? "nobody was removed" : "nobody was admitted");
        List<PeerId> witnesses = witnesses();
        List<Long> had = grantsMicros(peers);
        List<PeerId> before = node.policy().waiting();
        List<PeerId> waiting = List.of();
        if (undo) {
            Membership list = members.membership();
            List<PeerId> unlisted = peers.stream()
                    .filter(peer -> !list.isListed(peer) && !before.contains(peer))
                    .toList();
            if (!unlisted.isEmpty()) {
                throw new NodeRefusedException("nobody was removed, because these are not admitted: "
                        + members.names(unlisted) + "; \"omerta node members\" lists those that are");
            }
            node.policy().withdraw(peers);
            members.sign(new MemberCommand.Remove(peers), "nobody was removed");
        } else {
            waiting = withGrant ? node.policy().approve(peers) : List.of();
            List<PeerId> rest = without(peers, waiting);
            if (!rest.isEmpty()) {
                members.sign(new MemberCommand.Admit(rest, withGrant), "nobody was admitted");
            }
        }
        Membership after = members.membership();
        List<PeerId> done = without(peers, waiting);
        ObjectNode answer = JSON.createObjectNode()
                .put(undo ? "removed" : "admitted", done.isEmpty() ? "nobody yet" : members.names(done))
                .put("members", after.listed().size() - 1)
                .put("member_list", members.summary(after));
        if (!waiting.isEmpty()) {
            answer.put(
                    "approved",
                    members.names(waiting)
                            + "; the monetary policy releases them in turn, and \"omerta node status\" shows its pace");
        }
        if (!undo) {
            describeGrants(
                    done,
                    done.stream().map(peer -> had.get(peers.indexOf(peer))).toList(),
                    after,
                    answer);
        }
        return describeWitnesses(witnesses, answer);
    }

    private static List<PeerId> without(List<PeerId> peers, List<PeerId> others) {
        return peers.stream().filter(peer -> !others.contains(peer)).toList();
    }

    private void describeGrants(List<PeerId> peers, List<Long> hadMicros, Membership list, ObjectNode answer) {
        List<Long> haveMicros = grantsMicros(peers);
        Map<Long, List<PeerId>> created = new TreeMap<>();
        for (int i = 0; i < peers.size(); i++) {
            if (haveMicros.get(i) > hadMicros.get(i)) {
                created.computeIfAbsent(haveMicros.get(i) - hadMicros.get(i), any -> new ArrayList<>())
                        .add(peers.get(i));
            }
        }
        List<PeerId> without =
                peers.stream().filter(peer -> !list.mayHaveGrant(peer)).toList();
        if (!created.isEmpty()) {
            answer.put(
                    "grant",
                    created.entrySet().stream()
                            .map(each -> Amount.text(each.getKey()) + " credits created for "
                                    + (each.getValue().size() > 1 ? "each of " : "") + members.names(each.getValue()))
                            .collect(Collectors.joining("; ")));
        } else if (without.size() < peers.size()) {
            answer.put("grant", "none created, since a member gets it only once");
        }
        if (!without.isEmpty()) {
            answer.put(
                    "no_grant",
                    members.names(without)
                            + "; a grant ends for good with --no-grant, --undo or an expulsion. \"omerta node pay\" can make up for it");
        }
    }

    private List<Long> grantsMicros(List<PeerId> peers) {
        return ledger.read(own -> peers.stream()
                .map(peer -> own.node().history().ledger().account(peer).grantMicros())
                .toList());
    }

    private List<PeerId> witnesses() {
        return ledger.read(own -> own.node().history().members().witnesses());
    }

    private ObjectNode describeWitnesses(List<PeerId> before, ObjectNode answer) {
        members.describeTerm(answer);
        List<PeerId> now = witnesses();
        List<PeerId> added = now.stream().filter(peer -> !before.contains(peer)).toList();
        return added.isEmpty()
                ? answer
                : answer.put(
                        "new_witnesses",
                        members.names(added) + "; payments become firm while " + LedgerTerms.STANDARD.quorum(now.size())
                                + " of " + now.size() + " are online. \"omerta node witnesses\" changes them");
    }

    /** Why the ledger keeps this node, as the steward, from acting now. */
    public Optional<String> obstacle() {
        if (node.awaitsBase()) {
            return node.baseWarning();
        } else if (members.membership().list() == null) {
            return Optional.of("this node has no member list yet; connect it to a member");
        }
        return ledger.read(own -> own.node().office().actRefusal())
                .map(why -> why + ". \"omerta node status\" gives the next step");
    }

    /** @param expulsion signs it, and gives the answer to add to */
    ObjectNode expel(Supplier<ObjectNode> expulsion) {
        List<PeerId> before = witnesses();
        return describeWitnesses(before, expulsion.get());
    }

    /** For {@code status}. */
    Optional<String> warning() {
        return node.awaitsBase() ? Optional.empty() : missingList().or(this::foreignStatements);
    }

    /** A newcomer has no list either, but then no ledger that follows an earlier one. Only release 0.5 has left a node so. */
    private Optional<String> missingList() {
        return members.membership().list() != null
                        || ledger.read(own -> own.node().history().members().grantMicros()) == 0
                ? Optional.empty()
                : Optional.of(
                        "this node has no member list of the appointed steward, so its ledger follows an earlier list and can differ from others;"
                                + " connect to a member that has it. If none has, agree on a member that runs \"omerta node rekey\"");
    }

    private Optional<String> foreignStatements() {
        long foreign = ledger.read(own -> own.node().refusals().getOrDefault(Refusal.FOREIGN, 0L));
        // Other terms are the usual cause, and have their own warning.
        return foreign == 0 || !node.neighbourTerms().differences().isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "a neighbour has sent statements of another network, which were refused and change no balance ("
                                + foreign
                                + " since the start); if that goes on, ask the owners of the neighbours in \"omerta node peers\" who has copied files from another network");
    }
}
