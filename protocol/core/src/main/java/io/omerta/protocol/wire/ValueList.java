package io.omerta.protocol.wire;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apiguardian.api.API;

/** Values in an order; they need not be of one kind. */
@API(status = API.Status.STABLE)
public final class ValueList extends Value {
    public static final ValueList EMPTY = new ValueList(new Value[0]);

    final Value[] elements;

    /** Whether it was found to have no element twice: the witnesses of a session are asked that for every broadcast. */
    private boolean isDistinct;

    /** @param elements owned by this value from now on */
    ValueList(Value[] elements) {
        super(Kind.LIST, 1 + Tag.lengthBytes(elements.length), elements);
        this.elements = elements;
    }

    /** A list whose {@link #encodedBytes} and {@link #depth} are known. */
    ValueList(Value[] elements, long encodedBytes, int depth) {
        super(Kind.LIST, encodedBytes, depth);
        this.elements = elements;
    }

    /** @throws IllegalArgumentException if the list would exceed {@link Limits} */
    public static ValueList of(List<? extends Value> elements) {
        return elements.isEmpty() ? EMPTY : new ValueList(elements.toArray(new Value[elements.size()]));
    }

    /** @throws IllegalArgumentException if the list would exceed {@link Limits} */
    public static ValueList of(Value... elements) {
        return new ValueList(elements.clone());
    }

    /**
     * The values that stand for things.
     *
     * @throws IllegalArgumentException if the list would exceed {@link Limits}
     */
    public static <T> ValueList of(List<T> things, Function<? super T, ? extends Value> value) {
        Value[] elements = new Value[things.size()];
        for (int i = 0; i < elements.length; i++) {
            elements[i] = value.apply(things.get(i));
        }
        return new ValueList(elements);
    }

    /**
     * Like {@link #of(List)}, but without a copy.
     *
     * @param elements owned by this value from now on
     */
    public static ValueList ofOwned(Value... elements) {
        return new ValueList(elements);
    }

    /**
     * This list with one more element.
     *
     * @throws IllegalArgumentException if it would exceed {@link Limits}
     */
    public ValueList followedBy(Value last) {
        int size = elements.length;
        Value[] more = new Value[size + 1];
        System.arraycopy(elements, 0, more, 0, size);
        more[size] = last;
        return new ValueList(
                more,
                (long) encodedBytes() - Tag.lengthBytes(size) + Tag.lengthBytes(size + 1) + last.encodedBytes(),
                Math.max(depth(), 1 + last.depth()));
    }

    /** Place of the first element that equals a value, or -1. */
    @SuppressWarnings(
            "ReferenceEquality") // among distinct ones that very object is the first, and no other need be read
    public int indexOf(Value sought) {
        for (int i = 0; isDistinct && i < elements.length; i++) {
            if (elements[i] == sought) {
                return i;
            }
        }
        for (int i = 0; i < elements.length; i++) {
            if (Value.areEqual(sought, elements[i])) {
                return i;
            }
        }
        return -1;
    }

    /** Whether an element equals a value. */
    public boolean contains(Value sought) {
        return isAmong(sought, elements, elements.length);
    }

    /** Whether no two elements are equal. The first answer takes time in the square of their number. */
    public boolean isDistinct() {
        for (int i = 1; !isDistinct && i < elements.length; i++) {
            if (indexOf(elements[i]) != i) {
                return false;
            }
        }
        isDistinct = true;
        return true;
    }

    /** The first so many elements, at most all. */
    public ValueList first(int count) {
        return count >= elements.length ? this : new ValueList(Arrays.copyOf(elements, count));
    }

    public int size() {
        return elements.length;
    }

    /** @throws IndexOutOfBoundsException if there is no such element */
    public Value get(int index) {
        return elements[index];
    }

    /** The elements, unmodifiable. */
    public List<Value> elements() {
        return Collections.unmodifiableList(Arrays.asList(elements));
    }

    /**
     * The elements of a list whose type says what they are, unmodifiable.
     *
     * @throws ClassCastException if one is something else
     */
    public <T extends Value> List<T> elements(Class<T> type) {
        List<T> typed = new ArrayList<>(elements.length);
        for (Value element : elements) {
            typed.add(type.cast(element));
        }
        return List.copyOf(typed);
    }

    @Override
    public boolean equals(Object other) {
        return this == other || (other instanceof ValueList that && areAllEqual(elements, that.elements));
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(elements);
    }

    @Override
    public String toString() {
        return Arrays.stream(elements).map(Value::toString).collect(Collectors.joining(", ", "[", "]"));
    }
}
