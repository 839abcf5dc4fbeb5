package io.omerta.node.service;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.peer.LiveLedger;
import io.omerta.node.peer.NetworkTerms;
import io.omerta.node.wallet.Amount;
import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.peer.v3.LedgerCommand;
import io.omerta.protocol.v3.ledger.LedgerTerms;
import io.omerta.protocol.v3.node.Office;
import io.omerta.protocol.v3.statement.Refusal;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** What a change of the member list means for the ledger, which creates each grant and fills the witnesses' places. */
final class Admissions {
    private static final JsonMapper JSON = new JsonMapper();

    private final RunningNode node;
    private final NodeMembers members;
    private final LiveLedger ledger;

    Admissions(RunningNode node) {
        this.node = node;
        this.members = new NodeMembers(node);
        this.ledger = node.ledger();
    }

    /**
     * The founder signs the first member list and its own admission. Both follow from the terms alone, so a founder that has lost its
     * disk signs the same bytes again, and no rival of them.
     */
    void found() {
        NetworkTerms terms = node.peer().terms();
        Membership list = node.look(Peer::members);
        if (list.number() <= 1
                && members.isSteward(list)
                && list.appointment().filter(terms::wasCreatedBy).isPresent()
                && ledger.read(own -> own.node().history().heads(node.peerId()).isEmpty())) {
            members.command(new MemberCommand.SetGrant(terms.grantMicros(), List.of()));
        }
    }

    /** Carries out {@code omerta node admit}. */
    ObjectNode admit(List<PeerId> peers, boolean undo, boolean withGrant) {
        found(); // a restore may have kept it from that at the start
        List<PeerId> witnesses = witnesses();
        List<Long> had = grantsMicros(peers);
        if (undo) {
            Membership list = members.membership();
            List<PeerId> unlisted =
                    peers.stream().filter(peer -> !list.isListed(peer)).toList();
            if (members.isSteward(list) && !unlisted.isEmpty()) {
                throw new NodeRefusedException("nobody was removed, because these are not admitted: "
                        + members.names(unlisted) + "; \"omerta node members\" lists those that are");
            }
            members.sign(new MemberCommand.Remove(peers), "nobody was removed");
        } else {
            members.sign(new MemberCommand.Admit(peers, withGrant), "nobody was admitted");
        }
        Membership after = members.membership();
        ObjectNode answer = JSON.createObjectNode()
                .put(undo ? "removed" : "admitted", members.names(peers))
                .put("members", after.listed().size() - 1)
                .put("member_list", members.summary(after));
        if (!undo) {
            describeGrants(peers, had, after, answer);
        }
        return describeWitnesses(witnesses, answer);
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
        List<PeerId> now = witnesses();
        List<PeerId> added = now.stream().filter(peer -> !before.contains(peer)).toList();
        answer.put("witnesses", members.names(now));
        return added.isEmpty()
                ? answer
                : answer.put(
                        "new_witnesses",
                        members.names(added) + "; payments become firm while "
                                + LedgerTerms.STANDARD.quorum(now.size()) + " of " + now.size()
                                + " are online. \"omerta node witnesses\" changes them");
    }

    /** The other members that this node's owner has admitted, by the notes on its own chain. The member list may be a thief's; these are not. */
    List<PeerId> own() {
        return node.look(
                peer -> members.isSteward(peer.members()) && !peer.members().isNewerThan(peer.chain())
                        ? peer.members().listed().stream()
                                .filter(member -> !member.equals(node.peerId()))
                                .toList()
                        : List.of());
    }

    /** Why the ledger keeps this node, as the steward, from signing a list for that steward now. */
    Optional<String> obstacle(PeerId nextSteward) {
        if (node.baseWatch().isPresent()) {
            return node.baseWatch().map(BaseWatch::warning);
        }
        return ledger.read(own -> {
            Office office = own.node().office();
            return office.listRefusal(nextSteward).map(why -> office.isRestoring() ? why + restoreStep(office) : why);
        });
    }

    private String restoreStep(Office office) {
        List<PeerId> unheard = office.unheardPeers();
        return " with \"omerta node restore --confirm\""
                + (unheard.isEmpty() ? "" : ". It waits for " + members.names(unheard));
    }

    /**
     * Gives up what the member list names and no neighbour has sent, so that this node can sign the next list without it.
     *
     * @return whether anything is lost
     * @throws NodeRefusedException starting with the outcome, if it may still arrive
     */
    boolean abandonLostHeads(String outcome) {
        if (!ledger.read(own -> own.node().office().lacksHeads())) {
            return false;
        } else if (ledger.read(own -> own.node().links().isReconciling())) {
            throw new NodeRefusedException(
                    outcome
                            + ", because this node is still asking its neighbours for what the member list names; try again in a moment");
        } else if (ledger.read(own -> own.node().office().isRestoring())) {
            throw new NodeRefusedException(
                    outcome + ", because " + obstacle(node.peerId()).orElse("this node was restored"));
        }
        ledger.order(new LedgerCommand.AbandonLostHeads());
        return true;
    }

    /** Why the ledger keeps this node from appointing itself. */
    Optional<String> appointmentObstacle() {
        if (node.baseWatch().isPresent()) {
            return Optional.empty();
        }
        boolean isRestored = ledger.read(own -> own.node().office().isRestoring());
        return obstacle(node.peerId()).map(why -> isRestored ? why : why + ". If none has, add --abandon-lost-heads");
    }

    /** @param expulsion signs the list, and gives the answer to add to */
    ObjectNode expel(List<PeerId> peers, Supplier<ObjectNode> expulsion) {
        List<PeerId> before = witnesses();
        return describeWitnesses(before, expulsion.get());
    }

    /** Adds to the answer of a handover. */
    ObjectNode handedOver(ObjectNode answer) {
        return answer.put("witnesses", members.names(witnesses()));
    }

    /** For {@code status}. */
    Optional<String> warning() {
        return node.baseWatch().isPresent() ? Optional.empty() : missingList().or(this::foreignStatements);
    }

    /** A newcomer has no list either, but then no ledger that follows an earlier one. */
    private Optional<String> missingList() {
        Membership list = members.membership();
        if (list.number() > 0
                || ledger.read(own -> own.node().history().members().grantMicros()) == 0) {
            return Optional.empty();
        }
        return list.steward()
                .map(steward ->
                        "this node has no member list of the appointed steward, so its ledger follows an earlier list and can differ from others; "
                                + (members.isSteward(list)
                                        ? "if no member sends one, sign it with \"omerta node admit PEER...\""
                                        : "connect to a member that has it. If none has, ask "
                                                + node.names().text(steward)
                                                + " to run \"omerta node admit PEER...\""));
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
