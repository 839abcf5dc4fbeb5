package io.omerta.protocol.v3.statement;

import static io.omerta.protocol.wire.TypeDescriptor.Primitive.BOOL;
import static io.omerta.protocol.wire.TypeDescriptor.Primitive.HASH;
import static io.omerta.protocol.wire.TypeDescriptor.Primitive.PEER_ID;
import static io.omerta.protocol.wire.TypeDescriptor.Primitive.SIGNATURE;
import static io.omerta.protocol.wire.TypeDescriptor.Primitive.STRING;
import static io.omerta.protocol.wire.TypeDescriptor.Primitive.TIMESTAMP;
import static io.omerta.protocol.wire.TypeDescriptor.Primitive.UINT;

import io.omerta.protocol.members.MemberList;
import io.omerta.protocol.money.statement.MoneyForms;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.TypeDescriptor;
import io.omerta.protocol.wire.TypeDescriptor.ListOf;
import io.omerta.protocol.wire.TypeDescriptor.OptionalOf;
import io.omerta.protocol.wire.TypeDescriptor.StructOf;
import java.util.ArrayList;
import java.util.List;

/** The kinds of statement, with their encodings. */
public enum Kind {
    /** Its time tells two equal payments apart, when a restored account signs the second in the slot of the first. */
    PAYMENT(
            signed("Payment", List.of("before", "payee", "amount", "time"), HASH, PEER_ID, UINT, TIMESTAMP),
            signed(
                    "RequestedPayment",
                    List.of("before", "payee", "amount", "time", "request"),
                    HASH,
                    PEER_ID,
                    UINT,
                    TIMESTAMP,
                    HASH)),
    LOCK(MoneyForms.SIGNED_LOCK),
    REPEAT(signed("Repeat", List.of("before", "entry"), HASH, HASH)),
    TOP_UP(signed("TopUp", List.of("before", "lock", "total"), HASH, HASH, UINT)),
    CLOSING(MoneyForms.CLOSING),
    RELEASE(signed("Release", List.of("lock", "total"), HASH, UINT)),
    /** That of the first term names none. */
    TESTIMONY(
            signed("Testimony", List.of("ids"), new ListOf(HASH)),
            signed("TermTestimony", List.of("term", "ids"), HASH, new ListOf(HASH))),
    /** The first form belongs to a member list. The second has no grant for a member that is never to get one. */
    ADMISSION(
            signed("Admission", List.of("before", "member", "grant"), HASH, PEER_ID, UINT),
            signed(
                    "WitnessedAdmission",
                    List.of("before", "member", "grant", "offices"),
                    HASH,
                    PEER_ID,
                    new OptionalOf(UINT),
                    new ListOf(HASH)),
            signed(
                    "PolicyAdmission",
                    List.of("before", "member", "grant", "offices", "day", "raises", "cause", "median"),
                    HASH,
                    PEER_ID,
                    UINT,
                    new ListOf(HASH),
                    UINT,
                    BOOL,
                    UINT,
                    UINT)),
    SEAL(signed("Seal", List.of("before", "ids"), HASH, new ListOf(HASH))),
    ADDITION(
            signed("Addition", List.of("before", "member", "total"), HASH, PEER_ID, UINT),
            signed(
                    "WitnessedAddition",
                    List.of("before", "member", "total", "offices"),
                    HASH,
                    PEER_ID,
                    UINT,
                    new ListOf(HASH))),
    /** Its time tells it from one that a restored steward has forgotten, and which an admission has overridden. */
    REMOVAL(signed(
            "Removal",
            List.of("before", "member", "expels", "signed_at", "offices"),
            HASH,
            PEER_ID,
            BOOL,
            TIMESTAMP,
            new ListOf(HASH))),
    KEY_CHANGE(signed(
            "KeyChange",
            List.of("before", "key", "replaced", "seed", "offices"),
            HASH,
            STRING,
            new ListOf(STRING),
            HASH,
            new ListOf(HASH))),
    MEMBER_LIST(MemberList.CODEC.type()),
    /** Its first witness is its steward. A restored node signs the second form, whose time tells it from any that the node has forgotten. */
    TERM(term("Term", List.of()), term("DatedTerm", List.of("signed_at"), TIMESTAMP)),
    SIGN_OFF(signed(
            "SignOff",
            List.of("term", "ids", "whole", "offices", "money"),
            HASH,
            new ListOf(HASH),
            BOOL,
            new ListOf(HASH),
            new ListOf(HASH))),
    OPENING(signed(
            "Opening",
            List.of("term", "pinned", "offices", "money"),
            HASH,
            new ListOf(HASH),
            new ListOf(HASH),
            new ListOf(HASH))),
    FOLLOW(signed("Follow", List.of("term", "chosen"), HASH, TIMESTAMP)),
    BATCH(signed("Batch", List.of("pinned", "offices", "money"), new ListOf(HASH), new ListOf(HASH), new ListOf(HASH)));

    @SuppressWarnings("ImmutableEnumChecker") // a form never changes
    private final List<StructOf> forms;

    Kind(StructOf... forms) {
        this.forms = List.of(forms);
    }

    List<StructOf> forms() {
        return forms;
    }

    private static StructOf term(String name, List<String> lastFields, TypeDescriptor... lastTypes) {
        List<String> fields = new ArrayList<>(
                List.of("term", "witnesses", "forced", "key", "replaced", "expelled", "offices", "money"));
        List<TypeDescriptor> types = new ArrayList<>(List.of(
                HASH,
                new ListOf(PEER_ID),
                BOOL,
                new OptionalOf(STRING),
                new ListOf(STRING),
                new ListOf(PEER_ID),
                new ListOf(HASH),
                new ListOf(HASH)));
        fields.addAll(lastFields);
        types.addAll(List.of(lastTypes));
        return signed(name, fields, types.toArray(TypeDescriptor[]::new));
    }

    /** Puts the network and the signer before the fields of a kind, and the signature after them. */
    private static StructOf signed(String name, List<String> fields, TypeDescriptor... types) {
        List<String> allFields = new ArrayList<>(List.of("network", "signer"));
        List<TypeDescriptor> allTypes = new ArrayList<>(List.of(HASH, PEER_ID));
        allFields.addAll(fields);
        allTypes.addAll(List.of(types));
        allFields.add("signature");
        allTypes.add(SIGNATURE);
        return new StructOf(StructShape.of(name, allFields), allTypes);
    }
}
