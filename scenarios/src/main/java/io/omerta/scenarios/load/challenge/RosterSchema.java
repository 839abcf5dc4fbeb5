package io.omerta.scenarios.load.challenge;

import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.v3.ledger.Members;
import io.omerta.protocol.v3.node.WitnessChoice;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.Field;
import io.omerta.sim.network.plan.Roster;
import io.omerta.sim.schema.Dimension;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.QuantitySchema;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Declares the member list of a challenge. */
final class RosterSchema {

    /** What the keys say, before the challenge's names are known. */
    record Given(String steward, @Nullable List<String> witnesses, List<String> admitted, int memberHours) {
        static final Given USUAL = new Given(Challenge.nodeName(0), null, List.of(), (int)
                TimeUnit.MILLISECONDS.toHours(ProtocolRule.MEMBER_TRUST.standard()));
    }

    private static final Key<String> STEWARD = Key.withDefault(
            "steward",
            Field.NAME,
            Given.USUAL.steward(),
            "An honest node or an identity of the attacker. It is also the first witness.");
    private static final Key<List<String>> WITNESSES = Key.optional(
            "witnesses",
            new ListSchema<>("members", Field.NAME, 0, Members.WITNESSES_MAX - 1),
            "the first honest nodes, so that there are 1, 4 or 7 in all",
            "The witnesses besides the steward: honest nodes, or identities of the attacker.");
    private static final Key<List<String>> ADMITTED = Key.withDefault(
            "admitted",
            new ListSchema<>("identities", Field.NAME, 0, 100),
            "[]",
            "The attacker's identities that are on the member list. Steward and witnesses always are.");
    private static final Key<Long> MEMBER_TRUST = Key.withDefault(
            "member_trust",
            new QuantitySchema(Dimension.DURATION, 0, TimeUnit.DAYS.toNanos(365), false),
            ProtocolRule.MEMBER_TRUST.text(ProtocolRule.MEMBER_TRUST.standard()),
            "VM time that a provider serves a listed member while its payments are not firm, in whole hours.");

    static final Key<Given> LEDGER = Key.optional(
            "ledger",
            ObjectSchema.of("a member list", List.of(STEWARD, WITNESSES, ADMITTED, MEMBER_TRUST), RosterSchema::given),
            "the defaults of its keys",
            "The member list with which the challenge begins.");

    private RosterSchema() {}

    private static Given given(Fields fields) {
        long nanos = fields.get(MEMBER_TRUST);
        if (nanos % TimeUnit.HOURS.toNanos(1) != 0) {
            fields.problem(MEMBER_TRUST, "member_trust must be whole hours", "for example 2 h");
        }
        List<String> witnesses = Objects.requireNonNullElse(fields.find(WITNESSES), List.of());
        if (witnesses.stream().distinct().count() < witnesses.size()) {
            fields.problem(WITNESSES, "ledger.witnesses names a member twice", "a member has one seat at most");
        }
        return new Given(fields.get(STEWARD), fields.find(WITNESSES), fields.get(ADMITTED), (int)
                TimeUnit.NANOSECONDS.toHours(nanos));
    }

    /** The member list that the fields of a challenge ask for. */
    static Roster roster(Fields fields, List<String> honest, List<Challenge.Account> accounts) {
        List<String> own = accounts.stream().map(Challenge.Account::name).toList();
        Given given = Objects.requireNonNullElse(fields.find(LEDGER), Given.USUAL);
        List<String> witnesses = given.witnesses() == null
                ? WitnessChoice.fill(List.of(given.steward()), honest)
                : Stream.concat(Stream.of(given.steward()), given.witnesses().stream())
                        .distinct()
                        .toList();
        List<String> named =
                Stream.concat(witnesses.stream(), given.admitted().stream()).toList();
        List<String> known = Stream.concat(honest.stream(), own.stream()).toList();
        named.stream()
                .filter(name -> !known.contains(name))
                .forEach(name -> fields.problem(
                        LEDGER,
                        "the challenge has no member \"" + name + "\"",
                        "allowed: " + String.join(", ", known)));
        return new Roster(witnesses, own.stream().filter(named::contains).toList(), given.memberHours());
    }
}
