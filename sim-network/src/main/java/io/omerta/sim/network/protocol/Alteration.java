package io.omerta.sim.network.protocol;

import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.language.model.FieldModel;
import io.omerta.protocol.language.model.MessageModel;
import io.omerta.protocol.language.model.RecordModel;
import io.omerta.protocol.language.model.Type;
import io.omerta.protocol.machine.SignedBody;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import io.omerta.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.List;

/** What a liar says in place of what its machine says: one field has another value of its type. */
final class Alteration {
    private static final long HOUR_MILLIS = 3_600_000;

    private final RandomStream stream;
    private final List<Member> members;
    private final Signer signer;
    private final Hasher hasher;

    /**
     * @param members whom it can name instead of others
     * @param signer the liar, who signs what it says
     */
    Alteration(RandomStream stream, List<Member> members, Signer signer, Hasher hasher) {
        this.stream = stream;
        this.members = members;
        this.signer = signer;
        this.hasher = hasher;
    }

    /** Another payload, or the same if nothing in it can be otherwise. */
    Struct of(MessageModel message, Struct body) {
        int declared = message.body().fields().size() - (message.signed() ? 1 : 0);
        Struct altered = altered(message.body(), body, declared);
        return message.signed() && !altered.equals(body) ? signed(altered, declared) : altered;
    }

    private Struct signed(Struct body, int declared) {
        List<Value> values = new ArrayList<>(body.values().subList(0, declared));
        StructShape shape =
                StructShape.of(body.shape().name(), body.shape().fields().subList(0, declared));
        values.add(signer.sign(hasher.hash(SignedBody.DOMAIN, Struct.of(shape, List.copyOf(values)))));
        return Struct.of(body.shape(), values);
    }

    /** Tries the fields from a random one on, until one takes another value. */
    private Struct altered(RecordModel record, Struct body, int fields) {
        int first = fields == 0 ? 0 : stream.nextInt(fields);
        for (int i = 0; i < fields; i++) {
            int place = (first + i) % fields;
            FieldModel field = record.fields().get(place);
            Value value = body.get(place);
            Value other = MessageModel.isSession(field) ? value : other(field.type(), value);
            if (!other.equals(value)) {
                List<Value> values = new ArrayList<>(body.values());
                values.set(place, other);
                return Struct.of(body.shape(), values);
            }
        }
        return body;
    }

    private Value other(Type type, Value value) {
        if (value instanceof Value.Int number) {
            boolean mayFall = number.value() > 0 || (type == Type.Scalar.INT && number.value() > Long.MIN_VALUE);
            boolean mayRise = number.value() < Long.MAX_VALUE;
            return new Value.Int(number.value() + (mayRise && (!mayFall || stream.nextBoolean()) ? 1 : -1));
        }
        if (value instanceof Value.Bool truth) {
            return new Value.Bool(!truth.value());
        }
        if (value instanceof Value.Fixed number) {
            return new Value.Fixed(number.micros() / 2 + 1);
        }
        if (value instanceof Value.Timestamp time) {
            return new Value.Timestamp(time.millis() + HOUR_MILLIS);
        }
        if (value instanceof Value.EnumMember member && type instanceof Type.EnumOf of) {
            List<String> others = of.members().stream()
                    .filter(each -> !each.equals(member.name()))
                    .toList();
            return others.isEmpty() ? value : new Value.EnumMember(others.get(stream.nextInt(others.size())));
        }
        if (value instanceof PeerId) {
            List<Member> others =
                    members.stream().filter(each -> !each.peer.equals(value)).toList();
            return others.isEmpty() ? value : others.get(stream.nextInt(others.size())).peer;
        }
        if (value instanceof Hash) {
            return hasher.hash(SignedBody.DOMAIN, ValueList.of(value));
        }
        if (value instanceof Text text) {
            return new Text(text.text() + "'");
        }
        if (value instanceof ValueList list && list.size() > 0) {
            return ValueList.of(list.elements().subList(0, list.size() - 1));
        }
        return value instanceof Struct struct && type instanceof Type.RecordOf of
                ? altered(of.record(), struct, of.record().fields().size())
                : value;
    }
}
