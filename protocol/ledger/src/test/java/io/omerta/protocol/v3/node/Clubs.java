package io.omerta.protocol.v3.node;

import io.omerta.protocol.v3.fuzz.Club;
import io.omerta.protocol.v3.fuzz.Identity;
import io.omerta.protocol.v3.fuzz.Member;
import io.omerta.protocol.v3.ledger.LedgerTerms;
import io.omerta.protocol.v3.statement.Kind;
import io.omerta.protocol.v3.statement.Refusal;
import io.omerta.protocol.v3.statement.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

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
        Member steward = club.found(size);
        steward.signList(Club.ids(club.members.subList(0, witnesses)), Club.ids(club.members));
        club.members.forEach(member -> member.hear(steward.roll()));
        return club;
    }

    /** A new identity with a grant. It has no node. */
    static Identity funded(Club club, boolean isListed) {
        Identity identity = club.identity();
        Member steward = club.get(0);
        steward.call(node -> node.office().admit(identity.id, Club.GRANT, steward.now()));
        if (isListed) {
            steward.signList(
                    steward.roll().list().members().witnesses(),
                    Stream.concat(steward.roll().listed().stream(), Stream.of(identity.id))
                            .toList());
        }
        club.run(Club.MINUTE);
        return identity;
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
