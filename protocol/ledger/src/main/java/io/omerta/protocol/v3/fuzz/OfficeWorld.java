package io.omerta.protocol.v3.fuzz;

import io.omerta.protocol.v3.statement.Kind;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A club that is split most of the time, while stewards are restored, replaced and appointed, and a cheat spends its money on both sides.
 * Within the assumptions nobody forces a term, and at most a third of each term's witnesses lie or are ever restored.
 */
final class OfficeWorld extends World {
    private static final int SPLITS = 5;

    private enum Event {
        SPEND,
        MEET,
        RELAY,
        COMMAND,
        RESTORE,
        TRADE
    }

    private record Turn(Event event, int side) {}

    private final boolean isWithinAssumptions;
    private final Attacker attacker;
    private final Map<Member, List<Member.Backup>> forgetful = new LinkedHashMap<>();

    OfficeWorld(Club club, Log log, boolean isWithinAssumptions) {
        super(club, log);
        this.isWithinAssumptions = isWithinAssumptions;
        int lying = draws.any(List.of(0, 1, 1, 2));
        attacker = foundedByAttacker(isWithinAssumptions ? 6 + draws.below(2) : 2 + draws.below(5), lying);
        List<Member> restorable = isWithinAssumptions
                ? draws.shuffled(Stream.of(0, 0, 1, 2).map(present::get).toList())
                        .subList(0, 2 - lying)
                : present;
        restorable.forEach(member -> forgetful.put(member, new ArrayList<>()));
        List<PeerId> witnesses = drawWitnesses(present.getFirst());
        log.note("the members are " + present + ", and the witnesses "
                + witnesses.stream().map(club::name).toList());
        attacker.handOver(witnesses);
        forgetful.forEach((member, backups) -> backups.add(member.backup()));
    }

    private List<PeerId> drawWitnesses(Member steward) {
        List<PeerId> others = Stream.concat(Club.ids(present).stream(), attacker.liarIds().stream())
                .filter(id -> !id.equals(steward.id))
                .toList();
        List<PeerId> unreliable = Stream.concat(
                        attacker.liarIds().stream(),
                        forgetful.keySet().stream()
                                .filter(member -> isWithinAssumptions)
                                .map(member -> member.id))
                .toList();
        for (int attempt = 0; attempt < 50; attempt++) {
            List<PeerId> drawn = Stream.concat(
                            Stream.of(steward.id),
                            draws.shuffled(others).stream().limit(draws.any(List.of(0, 3, 3, 3, 6))))
                    .toList();
            if (3 * drawn.stream().filter(unreliable::contains).count() <= drawn.size()) {
                return drawn;
            }
        }
        return Stream.concat(Stream.of(steward.id), others.stream()).toList();
    }

    @Override
    void run() {
        for (int split = 0; split < SPLITS; split++) {
            script.move("split-" + split, this::split);
        }
        judge(isWithinAssumptions);
        endWaits();
    }

    private void split() {
        List<Member> members = draws.shuffled(present);
        int cut = draws.oneIn(2) ? members.size() / 2 : 1 + draws.below(members.size() - 1);
        List<List<Member>> sides = List.of(members.subList(0, cut), members.subList(cut, members.size()));
        log.note("the sides of the network are " + sides);
        Hash head = draws.any(members).ledger().head(attacker.cheat.id);
        List<Turn> turns = Stream.of(Event.values())
                .flatMap(event -> Stream.of(0, 1).map(side -> new Turn(event, side)))
                .toList();
        for (Turn turn : draws.shuffled(turns).subList(0, 10)) {
            script.move(turn.event().name().toLowerCase(Locale.ROOT) + "-" + turn.side(), () -> {
                take(turn.event(), sides.get(turn.side()), head);
                if (draws.oneIn(2)) {
                    club.run(WITNESS_PAUSE_MILLIS);
                }
            });
        }
        script.move("meetings", () -> {
            for (int meetings = draws.below(3); meetings > 0; meetings--) {
                take(
                        draws.any(List.of(Event.MEET, Event.RELAY)),
                        draws.shuffled(members).subList(0, 2 + draws.below(members.size() - 1)),
                        head);
            }
        });
        script.move("rebellion", () -> {
            if (draws.oneIn(4)) {
                rebel(members.getFirst());
            }
        });
        script.move("closings", () -> trade.closeSome(present));
        present.forEach(Member::dropOutsiders);
        // A steward seals once a day.
        club.run(draws.oneIn(3) ? Club.DAY : Club.HOUR);
    }

    private void take(Event event, List<Member> side, @Nullable Hash head) {
        Member member = draws.any(side);
        List<Member> others =
                side.stream().filter(other -> !other.equals(member)).toList();
        switch (event) {
            case SPEND -> spend(attacker.cheat, head, side);
            case MEET -> meet(member, others);
            case RELAY -> {
                Kind withheld = draws.any(List.of(Kind.PAYMENT, Kind.TESTIMONY, Kind.SEAL, Kind.SIGN_OFF));
                log.note("the attacker relays between " + member + " and " + others + ", but no " + withheld);
                for (Member other : others) {
                    attacker.relay(other, member, statement -> statement.kind() != withheld);
                    attacker.relay(member, other, statement -> statement.kind() != withheld);
                }
            }
            case COMMAND -> command(side);
            case RESTORE -> {
                List<Member.Backup> backups = forgetful.get(member);
                if (backups != null && draws.oneIn(2)) {
                    restore(member, draws.any(backups));
                } else if (backups != null) {
                    backups.add(member.backup());
                }
            }
            case TRADE -> {
                if (!others.isEmpty()) {
                    Member payee = draws.any(others);
                    club.link(member, payee);
                    trade.draw(member, payee);
                    club.meet(member, payee);
                }
            }
        }
    }

    private void meet(Member member, List<Member> others) {
        log.note(member + " meets " + others);
        others.forEach(other -> club.link(member, other));
        club.run(draws.oneIn(2) ? 4 * Club.SECOND : WITNESS_PAUSE_MILLIS + Club.MINUTE);
        club.isolate(member);
    }

    /** Some victims get the liars' testimony, and the others only in the end. */
    private void spend(Identity payer, @Nullable Hash head, List<Member> victims) {
        log.note(club.name(payer.id) + " pays where " + victims + " see it");
        log.count(Count.DOUBLE_SPENDS, 1);
        Statement payment =
                payer.author.payment(head, draws.any(victims).id, 1 + draws.below(Club.GRANT / 10), club.now());
        List<Statement> backed = attacker.backed(List.of(payment));
        victims.forEach(victim -> attacker.show(victim, draws.oneIn(2) ? backed : attacker.signed(List.of(payment))));
    }

    private void command(List<Member> side) {
        if (draws.below(10) < 3) {
            owners.changeMembers(side).ifPresent(late -> spend(late, null, side));
        } else if (draws.below(10) < 6) {
            owners.changeOffices(side, this::drawWitnesses, !isWithinAssumptions)
                    .ifPresent(term -> {
                        List<Statement> lies = attacker.signOffs(term);
                        attacker.show(draws.any(side), lies);
                        if (!draws.oneIn(3)) {
                            meet(side.getFirst(), side.subList(1, side.size()));
                        }
                    });
        }
    }

    /** The founder, once the only witness, forks its old term or testifies there for a rival. */
    private void rebel(Member victim) {
        log.note("the founder shows " + victim + " statements of its old term");
        if (draws.oneIn(2)) {
            attacker.show(victim, attacker.rebellion());
            return;
        }
        Hash head = victim.ledger().head(attacker.cheat.id);
        Statement payment = attacker.cheat.author.payment(head, victim.id, 9, club.now());
        attacker.show(
                victim,
                attacker.signed(List.of(payment, attacker.founder.author.testimony(null, List.of(payment.id())))));
        spend(
                attacker.cheat,
                head,
                present.stream().filter(other -> !other.equals(victim)).toList());
    }
}
