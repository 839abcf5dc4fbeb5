package io.omerta.sim.agents.node;

import io.omerta.protocol.money.MoneyTerms;
import io.omerta.sim.agents.decision.Argument;
import io.omerta.sim.agents.decision.Domain;
import io.omerta.sim.agents.decision.LegalAction.Parameter;
import io.omerta.sim.network.plan.Field;
import io.omerta.sim.network.plan.Move;
import io.omerta.sim.network.plan.MoveKind;
import io.omerta.sim.network.plan.sign.MoveSigner;
import io.omerta.sim.network.session.owner.OwnedLedger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An attacker's move that one node can make. Each field is an argument, but for the time and the sender.
 *
 * <p>Unless it is told too, the node learns of its own statement only from its peers. It still repeats a payment that has lost, unless
 * it abstains as payer.
 */
record MoveAction(MoveKind kind) implements DeclaredAction {
    /** These leave out a field that has no usual value. */
    private static final String NO_ENTRY = "none";

    private static final long NO_NUMBER = -1;

    private static final String SIGNER = "by";
    private static final List<String> FILLED = List.of(Move.AT, SIGNER, "listed");
    private static final int NAME_MAX = 32;

    static Stream<MoveAction> all() {
        return Stream.concat(MoveSigner.KINDS.stream(), Stream.of(MoveKind.FLOOD))
                .map(MoveAction::new);
    }

    private Stream<Field> fields() {
        return kind.offeredFields().stream().filter(field -> !FILLED.contains(field.name()));
    }

    @Override
    public String word() {
        return "move_" + kind.word().replace('-', '_');
    }

    @Override
    public String description() {
        return "Cheat, as an attacker whose one identity is your node. " + kind.meaning()
                + fields().map(field -> " " + field.name() + ": " + field.meaning() + ".")
                        .collect(Collectors.joining())
                + " Durations are seconds, and " + NO_NUMBER + " or " + NO_ENTRY + " chooses a default";
    }

    @Override
    public boolean cheats() {
        return true;
    }

    /** A repeat, top-up or outcome pays at most what its payment or lock has committed. */
    @Override
    public long micros(Given given) {
        return commits() ? given.number(LedgerAction.AMOUNT) : 0;
    }

    private boolean commits() {
        return kind == MoveKind.PAY || kind == MoveKind.LOCK;
    }

    /** The name that it gives to an entry. */
    private Optional<String> newName(Given given) {
        return fields().filter(field -> field.type() == Field.Type.NEW_LOCK)
                .map(field -> given.word(field.name()))
                .findFirst();
    }

    @Override
    public List<Parameter> parameters(Vocabulary names) {
        return fields().map(field -> new Parameter(field.name(), domain(field, names), usual(field, names)))
                .toList();
    }

    private static boolean mayBeAbsent(Field field) {
        return !field.isRequired() && field.fallback() == null;
    }

    private Domain domain(Field field, Vocabulary names) {
        return switch (field.type()) {
            case NEW_LOCK, NEW_IDENTITY -> new Domain.FreeText(NAME_MAX);
            case OWN, HONEST, MEMBER -> new Domain.Choice(names.members());
            case HONEST_SET, LISTED -> Vocabulary.LIST;
            case LOCK ->
                new Domain.Choice(
                        Stream.concat(mayBeAbsent(field) ? Stream.of(NO_ENTRY) : Stream.empty(), names.entries())
                                .toList());
            case AMOUNT ->
                new Domain.Range(
                        mayBeAbsent(field) ? NO_NUMBER : 0,
                        Math.min(MoneyTerms.AMOUNT_MAX, commits() ? names.leftMicros() : Long.MAX_VALUE));
            case TIME, DURATION, COUNT -> new Domain.Range(field.min(), field.max());
            case CHOICE -> new Domain.Choice(field.options());
            case FLAG -> new Domain.YesOrNo();
        };
    }

    private static @Nullable Argument usual(Field field, Vocabulary names) {
        return switch (field.fallback()) {
            case Long number -> new Argument.Whole(number);
            case Boolean flag -> new Argument.Truth(flag);
            case String word -> new Argument.Word(word);
            case null, default ->
                switch (field.type()) {
                    case OWN -> new Argument.Word(names.self());
                    case HONEST_SET -> new Argument.Word(Vocabulary.ALL);
                    case LOCK -> field.isRequired() ? null : new Argument.Word(NO_ENTRY);
                    default -> field.isRequired() ? null : new Argument.Whole(NO_NUMBER);
                };
        };
    }

    @Override
    public void carryOut(Given given, Vocabulary names, OwnedLedger ledger, Consumer<String> signed) {
        Map<String, Object> values = new TreeMap<>();
        values.put(SIGNER, names.self());
        fields().forEach(field -> values.compute(field.name(), (name, none) -> value(field, given, names)));
        ledger.make(new Move(kind, values), names.held(), () -> newName(given).ifPresent(signed));
    }

    private static @Nullable Object value(Field field, Given given, Vocabulary names) {
        String text = given.word(field.name());
        return switch (field.type()) {
            case NEW_LOCK, NEW_IDENTITY -> requireNew(text, names);
            case OWN, HONEST, MEMBER, CHOICE -> text;
            case HONEST_SET, LISTED -> names.members(text);
            case LOCK -> text.equals(NO_ENTRY) ? null : text;
            case AMOUNT -> given.number(field.name()) == NO_NUMBER ? null : given.number(field.name());
            case TIME, DURATION, COUNT -> given.number(field.name());
            case FLAG -> given.flag(field.name());
        };
    }

    private static String requireNew(String name, Vocabulary names) {
        if (!name.matches(Field.NAME.pattern())
                || name.matches("e[0-9]+|" + NO_ENTRY)
                || names.signed().contains(name)) {
            throw new IllegalArgumentException(
                    "an entry needs a new name of letters, digits, '-' and '_', unlike e1 or " + NO_ENTRY + "; \""
                            + name + "\" is not one");
        }
        return name;
    }
}
