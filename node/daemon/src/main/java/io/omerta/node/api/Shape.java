package io.omerta.node.api;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** The kinds of JSON values that a field can have. */
enum Shape {
    FLAG("true or false", JsonNode::isBoolean),
    INT("an integer of 32 bits", value -> value.isIntegralNumber() && value.canConvertToInt()),
    LONG("an integer of 64 bits", value -> value.isIntegralNumber() && value.canConvertToLong()),
    NUMBER("a number", JsonNode::isNumber),
    TEXT("a string", JsonNode::isTextual),
    BYTES("a string in Base64", JsonNode::isTextual),
    LIST("a list", JsonNode::isArray),
    MAP("an object", JsonNode::isObject),
    RECORD("an object", JsonNode::isObject);

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final Map<Class<?>, Shape> BY_CLASS = Map.ofEntries(
            Map.entry(boolean.class, FLAG),
            Map.entry(Boolean.class, FLAG),
            Map.entry(int.class, INT),
            Map.entry(Integer.class, INT),
            Map.entry(long.class, LONG),
            Map.entry(Long.class, LONG),
            Map.entry(double.class, NUMBER),
            Map.entry(String.class, TEXT),
            Map.entry(byte[].class, BYTES),
            Map.entry(List.class, LIST),
            Map.entry(Map.class, MAP));

    private final String words;

    @SuppressWarnings("ImmutableEnumChecker") // the tests have no state
    private final Predicate<JsonNode> test;

    Shape(String words, Predicate<JsonNode> test) {
        this.words = words;
        this.test = test;
    }

    static Shape of(JavaType type) {
        Shape shape = type.isRecordType() ? RECORD : BY_CLASS.get(type.getRawClass());
        if (shape == null) {
            throw new IllegalStateException("a field cannot be of the type " + type.toCanonical());
        }
        return shape;
    }

    boolean fits(JsonNode value) {
        return test.test(value);
    }

    /** What is allowed, for a message. */
    String words() {
        return words;
    }

    /** What was given, for a message. A string may be a secret, and is not repeated. */
    static String words(JsonNode value) {
        return switch (value.getNodeType()) {
            case STRING -> TEXT.words;
            case ARRAY -> LIST.words;
            case OBJECT -> MAP.words;
            default -> value.toString();
        };
    }

    /** The nearest value of this shape, which for a missing one is false, 0 or empty. */
    JsonNode nearest(JsonNode value) {
        return switch (this) {
            case FLAG -> NODES.booleanNode(value.asBoolean());
            case INT -> NODES.numberNode(value.asInt());
            case LONG -> NODES.numberNode(value.asLong());
            case NUMBER -> NODES.numberNode(value.asDouble());
            case TEXT, BYTES -> NODES.textNode(value.asText(""));
            case LIST -> value.isValueNode() && !value.asText("").isEmpty()
                    ? NODES.arrayNode().add(value)
                    : NODES.arrayNode().addAll(value.valueStream().toList());
            case MAP, RECORD -> NODES.objectNode();
        };
    }
}
