package io.omerta.protocol.machine;

import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import org.jspecify.annotations.Nullable;

/** Gathers the messages of distinct members until enough of them agree. */
final class Collect {

    private final int members;
    private final Threshold threshold;
    private final int voterField;
    private final @Nullable Node agreement;
    private final @Nullable Node condition;
    private final int votes;

    Collect(
            int members,
            Node threshold,
            int voterField,
            @Nullable Node agreement,
            @Nullable Node condition,
            int votes) {
        this.members = members;
        this.threshold = new Threshold(threshold, members);
        this.voterField = voterField;
        this.agreement = agreement;
        this.condition = condition;
        this.votes = votes;
    }

    /** Gathers a message, or says why not. */
    @Nullable
    Drop gather(Frame frame, PeerId sender, Struct body) {
        if (!list(frame, members).contains(sender)) {
            return Drop.NOT_A_MEMBER;
        }
        if (!sender.equals(body.get(voterField))) {
            return Drop.WRONG_VOTER;
        }
        ValueList gathered = list(frame, votes);
        for (int i = 0; i < gathered.size(); i++) {
            Struct vote = (Struct) gathered.get(i);
            if (sender.equals(vote.get(voterField))) {
                return vote.equals(body) ? Drop.DUPLICATE : Drop.CONFLICTING;
            }
        }
        if (condition != null) {
            frame.locals[0] = body;
            frame.sender = sender;
            if (!condition.truth(frame)) {
                return Drop.CONDITION_FALSE;
            }
        }
        frame.assign(votes, ListBuiltins.append(threshold.node(), gathered, body));
        return null;
    }

    /** Whether enough of the gathered messages agree. Of the messages of one voter the first counts. */
    boolean isReached(Frame frame) {
        ValueList peers = list(frame, members);
        ValueList gathered = list(frame, votes);
        long needed = threshold.among(peers.size(), frame);
        if (gathered.size() < needed) {
            return false;
        }
        VoteCount count = frame.votes;
        count.begin(peers.size());
        for (int i = 0; i < gathered.size(); i++) {
            Struct vote = (Struct) gathered.get(i);
            Value voter = vote.get(voterField);
            int member = peers.indexOf(voter);
            if (member >= 0 && count.isFirstOf(member)) {
                count.add(agreement == null ? Value.Absent.INSTANCE : agreed(agreement, frame, (PeerId) voter, vote));
            }
        }
        return count.largest() >= needed;
    }

    private static Value agreed(Node agreement, Frame frame, PeerId voter, Struct vote) {
        frame.locals[0] = vote;
        frame.sender = voter;
        return agreement.value(frame);
    }

    private static ValueList list(Frame frame, int slot) {
        return frame.variable(slot) instanceof ValueList list ? list : ValueList.EMPTY;
    }
}
