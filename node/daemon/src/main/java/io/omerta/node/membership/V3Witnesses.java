package io.omerta.node.membership;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.api.LedgerRequests;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.peer.LiveLedger;
import io.omerta.node.wallet.LedgerText;
import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.peer.v3.Finality;
import io.omerta.protocol.peer.v3.PeerLedger;
import io.omerta.protocol.v3.ledger.Members;
import io.omerta.protocol.v3.node.WitnessChoice;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.stream.Stream;

/** Shows the witnesses, and lets the steward change them. New ones take over when the present ones have signed off, or by force. */
public final class V3Witnesses {
    private static final String UNCHANGED = "the witnesses are unchanged";

    private final LocalMember node;
    private final NodeMembers members;
    private final LiveLedger ledger;

    public V3Witnesses(LocalMember node) {
        this.node = node;
        this.members = new NodeMembers(node);
        this.ledger = node.ledger();
    }

    public ObjectNode answer(LedgerRequests.Witnesses request) {
        node.requireLedger("there are no witnesses yet");
        PeerLookup lookup = new PeerLookup(node);
        List<PeerId> named = request.peers().stream()
                .map(text -> lookup.isSelf(text) ? node.peerId() : lookup.find(text))
                .distinct()
                .toList();
        if (named.isEmpty() && !request.force()) {
            return describe(JsonNodeFactory.instance.objectNode());
        }
        if (request.force()) {
            requireSteward();
        } else {
            members.requireOffice(UNCHANGED);
            new V3Status(node).waits().term().ifPresent(why -> {
                throw new NodeRefusedException(UNCHANGED + ", because " + why);
            });
        }
        List<PeerId> next = named.isEmpty()
                ? withSteward(listedOf(present()))
                : request.replace() ? replacing(named) : withSteward(named);
        requireFit(next);
        List<PeerId> spares = request.replace()
                ? present().stream()
                        .filter(peer -> !named.contains(peer) && !next.contains(peer))
                        .toList()
                : List.of();
        return change(new MemberCommand.SetWitnesses(next, spares, request.force()));
    }

    private void requireSteward() {
        node.access().requireIn();
        members.otherSteward(members.membership()).ifPresent(why -> {
            throw new NodeRefusedException(UNCHANGED + ", because " + why);
        });
    }

    /** What a forced term of this node could undo, for its owner to read first. */
    public ObjectNode risk(LedgerRequests.ForceRisk request) {
        node.requireLedger("there are no witnesses yet");
        if (!request.appoints()) {
            requireSteward();
        }
        if (!ledger.read(PeerLedger::needsForce)) {
            throw new NodeRefusedException(
                    "nothing was changed, because --force is not needed: enough witnesses are connected to sign off, and nothing waits for it. Leave it out");
        }
        return JsonNodeFactory.instance
                .objectNode()
                .put("can_undo", new V3Status(node).waits().risk(request.appoints()));
    }

    private ObjectNode change(MemberCommand.SetWitnesses command) {
        List<PeerId> next = command.witnesses();
        ObjectNode answer = JsonNodeFactory.instance.objectNode();
        if (!command.isForced() && next.equals(present())) {
            return describe(answer.put("note", UNCHANGED));
        }
        members.sign(command, UNCHANGED);
        answer.put("member_list", members.summary(members.membership()));
        if (WitnessChoice.needsUnanimity(next.size())) {
            answer.put(
                    "warning",
                    "with " + next.size() + " witnesses each must testify; one, or four and more, are safer");
        }
        return describe(answer);
    }

    private List<PeerId> present() {
        return ledger.read(own -> own.node().history().members().witnesses());
    }

    private List<PeerId> listedOf(List<PeerId> peers) {
        return peers.stream().filter(members.membership()::isListed).toList();
    }

    private List<PeerId> withSteward(List<PeerId> others) {
        return Stream.concat(Stream.of(node.peerId()), others.stream())
                .distinct()
                .toList();
    }

    /** Connected members with a grant take the places, unless they were removed before. Where they are too few, the next smaller default number is left. */
    private List<PeerId> replacing(List<PeerId> leaving) {
        List<PeerId> present = present();
        for (PeerId peer : leaving) {
            if (peer.equals(node.peerId())) {
                throw new NodeRefusedException(
                        UNCHANGED
                                + ": the steward is always a witness; \"omerta node handover\" makes another member the steward");
            } else if (!present.contains(peer)) {
                throw new NodeRefusedException(UNCHANGED + ": " + node.names().text(peer)
                        + " is none of them; they are " + members.names(present));
            }
        }
        Membership list = members.membership();
        List<PeerId> removed = ledger.read(PeerLedger::removedWitnesses);
        List<PeerId> fit = Stream.concat(
                        listedOf(present).stream(),
                        ledger.read(PeerLedger::listedNeighbours).stream().filter(list::mayHaveGrant))
                .filter(peer -> !leaving.contains(peer) && !removed.contains(peer))
                .distinct()
                .toList();
        return fit.size() >= present.size()
                ? withSteward(fit.subList(0, present.size()))
                : WitnessChoice.fill(List.of(node.peerId()), fit);
    }

    private void requireFit(List<PeerId> next) {
        Membership list = members.membership();
        List<PeerId> unlisted =
                next.stream().filter(peer -> !list.isListed(peer)).toList();
        if (!unlisted.isEmpty()) {
            throw new NodeRefusedException(UNCHANGED + ", because these are not admitted: " + members.names(unlisted)
                    + "; run \"omerta node admit\" for them first");
        } else if (next.size() > Members.WITNESSES_MAX) {
            throw new NodeRefusedException(UNCHANGED + ": a network has at most " + Members.WITNESSES_MAX
                    + " with the steward, and these are " + next.size());
        }
    }

    private ObjectNode describe(ObjectNode answer) {
        LedgerText text = new V3Status(node).text();
        Finality finality = text.report().finality();
        answer.put("steward", node.names().text(finality.steward()))
                .put("testimonies_needed", finality.quorum())
                .put("undecided_slots", finality.undecided())
                .put("unsealed_slots", finality.unsealed());
        members.addWait(answer);
        finality.contests().stream().map(text::contest).forEach(answer.putArray("contested")::add);
        ArrayNode rows = answer.putArray("witnesses");
        for (Finality.Witness witness : finality.witnesses()) {
            rows.addObject()
                    .put("peer", node.names().text(witness.peer()))
                    .put("connected", witness.peer().equals(node.peerId()) || node.isConnected(witness.peer()))
                    .put("slots_behind", witness.behind())
                    .put("owes_since", LedgerText.owingSince(witness))
                    .put("signed_for_rivals", witness.proof() != null);
        }
        return answer;
    }
}
