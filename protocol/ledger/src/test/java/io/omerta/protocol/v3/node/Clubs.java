package io.omerta.protocol.v3.node;

import io.omerta.protocol.v3.fuzz.Club;
import io.omerta.protocol.v3.fuzz.Identity;
import io.omerta.protocol.v3.fuzz.Member;
import io.omerta.protocol.v3.ledger.Fact.StewardAct;
import io.omerta.protocol.v3.ledger.LedgerTerms;
import io.omerta.protocol.v3.statement.Kind;
import io.omerta.protocol.v3.statement.Refusal;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import java.util.ArrayList;
import java.util.List;

/** Clubs that are ready for a test, and what tests ask of their members. */
final class Clubs {
    private Clubs() {}

    /** Fully linked members with a grant each. The first ones are the witnesses. */
    static Club of(int size, int witnesses) {
        Club club = unlinked(1, LedgerTerms.STANDARD, size, witnesses);
        club.linkAll(club.members);
        club.run(Club.MINUTE);
        return club;
    }

    static Club unlinked(long seed, LedgerTerms terms, int size, int witnesses) {
        Club club = new Club(seed, terms);
        club.found(size, witnesses);
        return club;
    }

    /** A new identity with a grant. It has no node. */
    static Identity funded(Club club, boolean isListed) {
        Identity identity = club.identity();
        Member steward = club.get(0);
        if (isListed) {
            steward.admit(identity.id);
        } else {
            steward.submit(steward.identity.author.firstAdmission(moneyHead(steward), identity.id, Club.GRANT));
        }
        club.run(Club.MINUTE);
        return identity;
    }

    /** The end of a steward's chain of seals and first admissions. */
    static Hash moneyHead(Member steward) {
        return steward.history().heads(steward.id).stream()
                .filter(head -> steward.history().fact(head) instanceof StewardAct act && !act.isWitnessed())
                .findFirst()
                .orElseThrow();
    }

    static Statement list(Member member) {
        return member.node()
                .archive()
                .statement(member.history().offices().path().getFirst().id());
    }

    static long refused(Member member, Refusal reason) {
        return member.node().refusals().getOrDefault(reason, 0L);
    }

    /** The statements of a kind that a member holds. */
    static long count(Member member, Kind kind) {
        List<Statement> all = new ArrayList<>();
        member.node().archive().forEach(all::add);
        return all.stream().filter(statement -> statement.kind() == kind).count();
    }
}
