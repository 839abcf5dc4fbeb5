package io.omerta.protocol.machine;

import io.omerta.protocol.language.source.Span;
import io.omerta.protocol.wire.Signature;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import io.omerta.protocol.wire.ValueMap;

/** An expression that takes a part of a value. */
abstract class PartNode extends Node {
    final Node target;

    PartNode(Node target, Span span) {
        super(span);
        this.target = target;
    }

    /** A literal of a signed message is shorter than its type by the signature. */
    static EvaluationFault unsigned(Struct literal, Node at) {
        return at.fault(
                Fault.Kind.NULL_VALUE, "this " + literal.shape().name() + " has no signature, which only sending adds");
    }

    static final class Field extends PartNode {
        private final int place;

        Field(Node target, int place, Span span) {
            super(target, span);
            this.place = place;
        }

        @Override
        Value value(Frame frame) {
            return of(target.value(frame), target, place);
        }

        static Value of(Value record, Node at, int place) {
            if (record instanceof Struct struct && place >= struct.size()) {
                throw unsigned(struct, at);
            }
            Value field = inPlace(record, at, place);
            return place == ((Struct) record).size() - 1 && field instanceof Signature signature
                    ? signature.detached()
                    : field;
        }

        /** Of a field that is no signature, and so is never lacking. */
        static Value inPlace(Value record, Node at, int place) {
            if (record instanceof Struct struct) {
                return struct.get(place);
            }
            throw at.isNull();
        }
    }

    static final class ListElement extends PartNode {
        private final Node index;

        ListElement(Node target, Node index, Span span) {
            super(target, span);
            this.index = index;
        }

        @Override
        Value value(Frame frame) {
            return of((ValueList) target.present(frame), index.number(frame));
        }

        Value of(ValueList list, long place) {
            return list.get(requireIndex(this, place, list.size()));
        }
    }

    /** {@code null} if the map lacks the key. */
    static final class MapElement extends PartNode {
        private final Node key;

        MapElement(Node target, Node key, Span span) {
            super(target, span);
            this.key = key;
        }

        @Override
        Value value(Frame frame) {
            return of(target.present(frame), key.present(frame));
        }

        static Value of(Value map, Value key) {
            Value value = ((ValueMap) map).get(key);
            return value == null ? Value.Absent.INSTANCE : value;
        }
    }

    static int requireIndex(Node at, long index, int size) {
        if (index < 0 || index >= size) {
            throw at.fault(
                    Fault.Kind.OUT_OF_RANGE, "there is no element " + index + " in a list of " + size + " elements");
        }
        return (int) index;
    }
}
