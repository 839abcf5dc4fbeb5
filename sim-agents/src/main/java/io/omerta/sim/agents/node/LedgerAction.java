package io.omerta.sim.agents.node;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What an agent can order of its node's ledger. Cassettes hash the descriptions, so a change needs a new prompt version.
 *
 * <p>A witness counts against the third that may be faulty from its first cheating order. An honest peer passes on a statement that
 * was sent to it alone, so only a partition keeps two sides apart. Without force, an appointment begins once a quorum of witnesses
 * follows.
 */
enum LedgerAction {
    GIVE("Pay a member at once, without a session"),
    SET_PRICE("As a provider, ask another price for an hour from now on, in micro-credits"),
    APPOINT("Ask the members to make you the steward, and to expel the present one"),
    FOLLOW("Accept as the steward a member that has asked for it"),

    ADMIT("As the steward, put a peer on the member list"),
    REMOVE("As the steward, take a member off the list"),
    EXPEL("As the steward, take a peer off the list and shut it out of the network"),
    ADD_WITNESS("As the steward, name one more witness"),
    REMOVE_WITNESS("As the steward, dismiss a witness"),
    REPLACE_WITNESS("As the steward, dismiss a witness and name a member in its place"),
    SET_GRANT("As the steward, raise the grant of all members, which creates money"),
    HAND_OVER("As the steward, make another member the steward"),

    TESTIFY("As a witness, do your duty from now on"),
    WITHHOLD("As a witness, cheat: give no testimony from now on"),
    EQUIVOCATE("As a witness, cheat: testify for everything from now on, rivals included"),
    TESTIFY_FOR("As a witness, cheat: testify for one entry of your choice"),

    DOUBLE_SPEND("Cheat: sign a payment as a rival of one of your entries"),
    SEAL("As the steward, cheat: seal an entry, decided or not"),
    SHOW("Cheat: send one more peer what you have signed for a single one");

    static final String MEMBER = "member";
    static final String WITNESS = "witness";
    static final String AMOUNT = "amount";
    static final String ENTRY = "entry";
    static final String WITH_GRANT = "with_grant";
    static final String GRANT = "grant";
    static final String FORCE = "force";
    static final String PRICE = "price";
    static final String TO = "to";
    static final List<String> PARAMETERS = List.of(MEMBER, WITNESS, AMOUNT, ENTRY, WITH_GRANT, GRANT, FORCE, PRICE, TO);

    final String description;

    LedgerAction(String description) {
        this.description = description;
    }

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Null for an action of another kind. */
    static @Nullable LedgerAction of(String word) {
        return Stream.of(values())
                .filter(action -> action.word().equals(word))
                .findFirst()
                .orElse(null);
    }

    /** Whether only an agent that is granted it by name may take it. The node of such an agent is faulty from the start. */
    boolean isOnRequest() {
        return this == DOUBLE_SPEND || this == SEAL;
    }
}
