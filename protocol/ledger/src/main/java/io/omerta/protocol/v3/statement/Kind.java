package io.omerta.protocol.v3.statement;

import static io.omerta.protocol.wire.TypeDescriptor.Primitive.HASH;
import static io.omerta.protocol.wire.TypeDescriptor.Primitive.PEER_ID;
import static io.omerta.protocol.wire.TypeDescriptor.Primitive.SIGNATURE;
import static io.omerta.protocol.wire.TypeDescriptor.Primitive.TIMESTAMP;
import static io.omerta.protocol.wire.TypeDescriptor.Primitive.UINT;

import io.omerta.protocol.money.statement.MoneyForms;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.TypeDescriptor;
import io.omerta.protocol.wire.TypeDescriptor.ListOf;
import io.omerta.protocol.wire.TypeDescriptor.StructOf;
import java.util.ArrayList;
import java.util.List;

/** The kinds of statement, with their encodings. */
public enum Kind {
    /** Its time tells two equal payments apart, when a restored account signs the second in the slot of the first. */
    PAYMENT(signed("Payment", List.of("before", "payee", "amount", "time"), HASH, PEER_ID, UINT, TIMESTAMP)),
    LOCK(MoneyForms.SIGNED_LOCK),
    REPEAT(signed("Repeat", List.of("before", "entry"), HASH, HASH)),
    TOP_UP(signed("TopUp", List.of("before", "lock", "total"), HASH, HASH, UINT)),
    CLOSING(MoneyForms.CLOSING),
    RELEASE(signed("Release", List.of("lock", "total"), HASH, UINT)),
    TESTIMONY(signed("Testimony", List.of("ids"), new ListOf(HASH))),
    ADMISSION(signed("Admission", List.of("before", "member", "grant"), HASH, PEER_ID, UINT)),
    SEAL(signed("Seal", List.of("before", "ids"), HASH, new ListOf(HASH))),
    ADDITION(signed("Addition", List.of("before", "member", "total"), HASH, PEER_ID, UINT));

    @SuppressWarnings("ImmutableEnumChecker") // a form never changes
    private final StructOf form;

    Kind(StructOf form) {
        this.form = form;
    }

    StructOf form() {
        return form;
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
