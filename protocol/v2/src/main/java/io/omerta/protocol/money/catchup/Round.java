package io.omerta.protocol.money.catchup;

import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** One question to the jury, and the votes that it has brought so far. */
final class Round {
    /** QUERY_TIMEOUT of transaction 03. Votes are counted only then, so that nobody decides by answering first. */
    private static final long ANSWER_SECONDS = 30;

    private final Map<PeerId, JurorAnswer> answers = new LinkedHashMap<>();

    private final List<PeerId> asked;
    private final List<Hash> locks;
    private final List<PeerId> accounts;
    private final long askedSeconds;

    Round(List<PeerId> asked, List<Hash> locks, List<PeerId> accounts, long askedSeconds) {
        this.asked = asked;
        this.locks = locks;
        this.accounts = accounts;
        this.askedSeconds = askedSeconds;
    }

    List<Hash> locks() {
        return locks;
    }

    List<PeerId> accounts() {
        return accounts;
    }

    /** The own account is always included, so that a juror that knows none of the locks still answers. */
    Question question(PeerId self, boolean allowsAbstentions) {
        Stream<Hash> marker =
                allowsAbstentions && !locks.isEmpty() ? Stream.of(JurorAnswer.ABSTENTIONS) : Stream.empty();
        return new Question(
                asked,
                Stream.concat(locks.stream(), marker).toList(),
                Stream.concat(accounts.stream(), Stream.of(self)).distinct().toList());
    }

    /** Takes an answer in place of an earlier one; false if that peer was not asked. */
    boolean add(PeerId juror, JurorAnswer answer) {
        if (!asked.contains(juror)) {
            return false;
        }
        answers.put(juror, answer);
        return true;
    }

    boolean isOver(long nowSeconds) {
        return nowSeconds - askedSeconds >= ANSWER_SECONDS;
    }

    Set<PeerId> answered() {
        return answers.keySet();
    }

    void countVotes(Answers into) {
        answers.forEach((juror, answer) -> locks.forEach(lock -> into.vote(juror, lock, answer.vote(lock))));
    }
}
