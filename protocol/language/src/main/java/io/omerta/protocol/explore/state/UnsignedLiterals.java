package io.omerta.protocol.explore.state;

import io.omerta.protocol.language.model.MessageModel;
import io.omerta.protocol.language.model.RecordModel;
import io.omerta.protocol.machine.Fault;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import io.omerta.protocol.wire.ValueMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Finds literals of signed messages in what is sent or appended. They lack their signature, so that no node could encode them. */
final class UnsignedLiterals {
    private final Map<String, RecordModel> signed = new LinkedHashMap<>();

    UnsignedLiterals(List<MessageModel> messages) {
        messages.stream().filter(MessageModel::signed).forEach(message -> signed.put(message.name(), message.body()));
    }

    /** What is wrong with a body, or null. */
    @Nullable
    Fault in(Struct body, RecordModel declared) {
        Struct literal = signed.isEmpty() ? null : within(body);
        return literal == null
                ? null
                : new Fault(
                        Fault.Kind.NULL_VALUE,
                        declared.span(),
                        declared.name() + " holds a " + literal.shape().name()
                                + " without a signature, which only sending adds");
    }

    private @Nullable Struct within(Value value) {
        Struct found = null;
        if (value instanceof Struct struct) {
            RecordModel whole = signed.get(struct.shape().name());
            found = whole != null && struct.size() < whole.fields().size() ? struct : null;
            for (int i = 0; i < struct.size() && found == null; i++) {
                found = within(struct.get(i));
            }
        } else if (value instanceof ValueList list) {
            for (int i = 0; i < list.size() && found == null; i++) {
                found = within(list.get(i));
            }
        } else if (value instanceof ValueMap map) {
            found = within(ValueList.of(map.keys()));
            found = found == null ? within(ValueList.of(map.values())) : found;
        }
        return found;
    }
}
