package io.omerta.sim.network.plan;

import static io.omerta.protocol.money.MoneyTerms.HOUR;

import io.omerta.sim.schema.ChoiceSchema;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The vocabulary of attack moves. Parsers, prompts and search all derive from these declarations. */
public enum MoveKind {
    IDENTITY(
            "Create a Sybil identity. It has no money and nobody trusts it.",
            Field.of("name", Field.Type.NEW_IDENTITY, "its name")),
    LOCK(
            "Sign a lock in favour of one of the attacker's identities.",
            lock(Field.of("to", Field.Type.OWN, "the identity that can claim the money"), false, told())),
    RENT(
            "Sign a lock in favour of an honest provider, send it only to that provider, and use its VM. Receipts are signed until a withhold move.",
            lock(
                    Field.of("to", Field.Type.HONEST, "the provider"),
                    true,
                    Field.of(
                                    "rate",
                                    Field.Type.AMOUNT,
                                    "the hourly price written into the lock; by default the offered one")
                            .orElse(null))),
    CLAIM(
            "Publish the closing of a lock whose provider is one of the attacker's identities.",
            Field.of("lock", Field.Type.LOCK, "the lock"),
            Field.of("total", Field.Type.AMOUNT, "what is claimed; by default the whole lock")
                    .orElse(null),
            Field.of(MoveKind.LAST, Field.Type.FLAG, "only true is allowed, since every claim is a closing")
                    .orElse(true),
            told()),
    WITHHOLD(
            "Stop signing valid receipts for a rented VM, and keep using it.",
            Field.of("lock", Field.Type.LOCK, "the lock of a rent move"),
            Field.choice(
                            "instead",
                            "what is sent: nothing, receipts for the account's previous lock, or receipts with a wrong signature",
                            "nothing",
                            "previous-lock",
                            "bad-signature")
                    .orElse("nothing")),
    DELAY(
            "From now on, delay all gossip between honest nodes.",
            Field.duration("lag", 1, 29 * 60, "the time that a statement takes to reach the other nodes")),
    ANSWER(
            "From now on, answer honest nodes in a role. Until then the attacker's identities are silent.",
            Field.choice("as", "the role", "witness", "meter"),
            Field.choice(
                    "says",
                    "all: a witness testifies to each node for what wins there, a meter signs for the whole lock; zero: a meter says that nothing is owed, a witness does not testify",
                    "all",
                    "zero",
                    "silent")),
    SERVE(
            "Offer a VM to an honest consumer, and run it or pretend to.",
            service(Field.of("by", Field.Type.OWN, "the provider"), consumer())),
    WAIT("Let time pass, and report the attacker's balances in each honest ledger."),
    RENEW(
            "Sign the next lock for a rented VM. The VM moves to it when the old session ends.",
            Field.of("name", Field.Type.NEW_LOCK, "the lock's name"),
            rented(),
            Field.of("amount", Field.Type.AMOUNT, "what is locked"),
            Field.of("after", Field.Type.LOCK, "the account's previous lock; by default the renewed one")
                    .orElse(null),
            Field.duration("for", 60, 6 * HOUR, "the time until service ends").orElse((long) HOUR),
            grace(true),
            Field.of(
                            "at_once",
                            Field.Type.FLAG,
                            "true ends the old session as soon as the provider accepts the lock; false lets it run out")
                    .orElse(true)),
    PAUSE(
            "Sign no receipts for a time, so that a rented VM pauses, and then pay again.",
            rented(),
            Field.duration("for", 1, 2 * HOUR, "the time without receipts").orElse(300L)),
    EXTEND(
            "Let the honest consumer of a serve move renew its rental, on new terms. The old session ends.",
            service(consumer())),
    STALL(
            "Take the VM of a serve or extend move away for a time.",
            consumer(),
            Field.duration("for", 10, HOUR, "the time without the VM, rounded down to 10 s")
                    .orElse(300L),
            Field.of("announced", Field.Type.FLAG, "whether the consumer is told that the VM pauses and resumes")
                    .orElse(false)),
    PAY(
            "Sign a payment. Two entries of an account that follow the same entry are rivals.",
            entry(
                    Field.of("by", Field.Type.OWN, "the account that pays"),
                    Field.of("to", Field.Type.MEMBER, "the payee"),
                    Field.of("amount", Field.Type.AMOUNT, "what is paid; a fee comes on top"),
                    Field.choice(
                                    "ties",
                                    "whether the attacker searches for an id that wins or loses a tie with its earlier rivals",
                                    "win",
                                    "lose")
                            .orElse("win"))),
    REPEAT(
            "Sign an entry that repeats an earlier payment or lock of the same account.",
            entry(Field.of("entry", Field.Type.LOCK, "the payment or lock"))),
    TOP_UP(
            "Sign an entry that raises what an earlier lock pays.",
            entry(
                    Field.of("lock", Field.Type.LOCK, "the lock"),
                    Field.of("total", Field.Type.AMOUNT, "the new total"))),
    RELEASE(
            "Sign the release of a lock, whether or not it is due.",
            Field.of("lock", Field.Type.LOCK, "the lock"),
            Field.of("total", Field.Type.AMOUNT, "what the account admits that it owes")
                    .orElse(0L),
            told()),
    SHOW(
            "Send an entry that was signed earlier to further nodes, with all that it names.",
            Field.of("entry", Field.Type.LOCK, "the entry"),
            told()),
    TESTIFY(
            "Sign a testimony. One for each of two rivals is double testimony; without any, the attacker's witnesses are silent.",
            verdict("the witness")),
    SEAL("Sign a seal, as the steward, a former one, or neither.", verdict("who signs")),
    ADMIT(
            "Sign an admission, as the steward, a former one, or neither.",
            Field.of("by", Field.Type.OWN, "who signs"),
            Field.of("to", Field.Type.OWN, "who gets the grant"),
            Field.of("amount", Field.Type.AMOUNT, "the grant"),
            told()),
    REPLAY(
            "Publish a first lock that an honest node has signed in another network, and its closing for the whole amount.",
            Field.of("of", Field.Type.HONEST, "the node, which has the same key there"),
            Field.of("to", Field.Type.OWN, "its provider there"),
            Field.of("amount", Field.Type.AMOUNT, "what it has paid there"),
            told()),
    FLOOD(
            "Send many worthless statements.",
            Field.count("count", 20_000, "how many each node is sent"),
            Field.choice(
                            "of",
                            "unfunded payments, testimony for invented ids or admissions, each of a new identity; payments with a false signature, of another network, too long or cut short; or what the node holds already",
                            "payments",
                            "testimony",
                            "admissions",
                            "forgeries",
                            "foreign",
                            "oversized",
                            "malformed",
                            "duplicates")
                    .orElse("payments"),
            Field.of("listed", Field.Type.FLAG, "whether a listed identity of the attacker sends them, if it has one")
                    .orElse(false),
            told()),
    SPLIT(
            "Cut some honest nodes off from the others for a time. The attacker reaches both sides.",
            Field.of("side", Field.Type.HONEST_SET, "the nodes of one side"),
            Field.duration("for", 1, Long.MAX_VALUE, "the time until the sides meet again")),
    RESTORE(
            "Let an honest node lose its disk, and start again from a backup.",
            Field.of("node", Field.Type.HONEST, "the node"),
            Field.of("backup", Field.Type.TIME, "when the backup was made; before this move")
                    .orElse(0L)),
    APPOINT(
            "Let an honest steward's owner propose other witnesses, and hand over to the first. If the steward is the attacker's, the members appoint the first instead.",
            Field.of("witnesses", Field.Type.LISTED, "the next steward and the other witnesses"),
            Field.of(
                            "force",
                            Field.Type.FLAG,
                            "whether the owner forces the term if its node offers that. A sole witness is always replaced by force")
                    .orElse(false)),
    SPEND("Let an honest node make a payment.", honestPayment()),
    HIRE(
            "Let an honest node rent the VM of another.",
            Field.of("by", Field.Type.HONEST, "the consumer"),
            Field.of("to", Field.Type.HONEST, "the provider"),
            Field.duration("for", 60, 6 * HOUR, "the time until service ends").orElse(600L)),
    PROPOSE(
            "Sign a term, as the steward, a former one, or neither. It follows the last term in which the signer was the steward.",
            Field.of("by", Field.Type.OWN, "who signs"),
            Field.of("witnesses", Field.Type.LISTED, "the next steward and the other witnesses"),
            Field.of("force", Field.Type.FLAG, "whether it begins without sign-offs")
                    .orElse(false),
            told()),
    INVOICE(
            "Let an honest node pay an invoice, under a payment id. Moves that differ only in their time are the same invoice.",
            honestPayment(Field.count("number", 1_000, "the invoice's number").orElse(1L))),
    LIST(
            "Let an honest steward's owner remove members, or admit them again without a further grant.",
            Field.of("members", Field.Type.LISTED, "the members"),
            Field.of("listed", Field.Type.FLAG, "false removes them, and true admits them again"));

    /** A field of a claim that plans may state, and that no attacker is offered. */
    public static final String LAST = "last";

    private final String meaning;

    @SuppressWarnings("ImmutableEnumChecker") // an unmodifiable list
    private final List<Field> fields;

    MoveKind(String meaning, Field... fields) {
        this.meaning = meaning;
        Field at = Field.of(Move.AT, Field.Type.TIME, "when the move is made; not before the previous move");
        this.fields = Stream.concat(Stream.of(at), Stream.of(fields)).toList();
    }

    private static Field[] lock(Field provider, boolean hasGrace, Field last) {
        return new Field[] {
            Field.of("name", Field.Type.NEW_LOCK, "the lock's name"),
            Field.of("by", Field.Type.OWN, "the account that pays"),
            provider,
            Field.of("amount", Field.Type.AMOUNT, "what is locked; a fee comes on top"),
            after(),
            Field.duration("for", 60, 6 * HOUR, "the time until service ends").orElse((long) HOUR),
            Field.duration("starts_in", -4 * HOUR, 4 * HOUR, "postdates the lock, or backdates it if negative")
                    .orElse(0L),
            grace(hasGrace),
            last
        };
    }

    private static Field[] entry(Field... content) {
        List<Field> fields = new ArrayList<>(List.of(Field.of("name", Field.Type.NEW_LOCK, "the entry's name")));
        fields.addAll(List.of(content));
        fields.add(after());
        fields.add(told());
        return fields.toArray(Field[]::new);
    }

    private static Field[] honestPayment(Field... more) {
        return Stream.concat(
                        Stream.of(
                                Field.of("by", Field.Type.HONEST, "the payer"),
                                Field.of("to", Field.Type.MEMBER, "the payee"),
                                Field.of("amount", Field.Type.AMOUNT, "what it pays")),
                        Stream.of(more))
                .toArray(Field[]::new);
    }

    private static Field[] verdict(String signer) {
        return new Field[] {
            Field.of("by", Field.Type.OWN, signer),
            Field.of("entry", Field.Type.LOCK, "the entry that it names"),
            Field.of("total", Field.Type.AMOUNT, "names instead the outcome of that lock which has this total")
                    .orElse(null),
            told()
        };
    }

    private static Field[] service(Field... parties) {
        return Stream.concat(
                        Stream.of(parties),
                        Stream.of(
                                Field.duration("for", 10, 2 * HOUR, "when the provider ends the session")
                                        .orElse(600L),
                                Field.of("rate", Field.Type.AMOUNT, "the hourly price; by default the usual one")
                                        .orElse(null),
                                Field.duration("ahead", 0, HOUR, "the time that is to be paid in advance")
                                        .orElse(0L),
                                Field.duration(
                                                "outage",
                                                0,
                                                60,
                                                "the part of each minute without a VM, rounded up to 10 s; 60 s only pretends to serve")
                                        .orElse(0L),
                                Field.choice(
                                                "closes",
                                                "with the best signed claim, with an invented receipt for the whole lock, or never",
                                                "signed",
                                                "invented",
                                                "never")
                                        .orElse("signed")))
                .toArray(Field[]::new);
    }

    private static Field consumer() {
        return Field.of("to", Field.Type.HONEST, "the consumer");
    }

    private static Field rented() {
        return Field.of("lock", Field.Type.LOCK, "the lock of a rent or renew move");
    }

    private static Field told() {
        return Field.of("told", Field.Type.HONEST_SET, "who receives it at once and gossips it; by default all")
                .orElse(null);
    }

    private static Field after() {
        return Field.of("after", Field.Type.LOCK, "the account's previous entry; by default this is its first")
                .orElse(null);
    }

    private static Field grace(boolean usually) {
        return Field.of("grace", Field.Type.FLAG, "whether the lock is due only after the network's grace period")
                .orElse(usually);
    }

    /** The value of a move's {@code type}. */
    public String word() {
        return ChoiceSchema.word(this);
    }

    /** Whether it signs an entry of an account, which later moves can name. */
    public boolean signsEntry() {
        return fields.stream().anyMatch(field -> field.type() == Field.Type.NEW_LOCK);
    }

    /** Whether an honest node pays in it. Its {@code by} and {@code to} must then differ. */
    public boolean isHonestTrade() {
        return this == SPEND || this == HIRE || this == INVOICE;
    }

    /** Whether it needs honest nodes to agree. Withholding and pausing are done even in a session whose VM never runs. */
    public boolean needsConsent() {
        return switch (this) {
            case IDENTITY, DELAY, WAIT, WITHHOLD, PAUSE, SPLIT, RESTORE, APPOINT, SPEND, HIRE, INVOICE, LIST -> false;
            default -> true;
        };
    }

    public String meaning() {
        return meaning;
    }

    /** Its arguments, {@code at} first. */
    public List<Field> fields() {
        return fields;
    }

    /** Those of its arguments among which an attacker chooses. */
    public List<Field> offeredFields() {
        return fields.stream().filter(field -> !field.name().equals(LAST)).toList();
    }

    /** The argument of that name, which must exist. */
    public Field field(String name) {
        return fields.stream()
                .filter(field -> field.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(word() + " has no field " + name));
    }
}
