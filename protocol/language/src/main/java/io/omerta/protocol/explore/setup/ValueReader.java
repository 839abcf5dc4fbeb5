package io.omerta.protocol.explore.setup;

import io.omerta.protocol.language.model.FieldModel;
import io.omerta.protocol.language.model.RecordModel;
import io.omerta.protocol.language.model.TriggerModel;
import io.omerta.protocol.language.model.Type;
import io.omerta.protocol.language.model.VariableModel;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads values that people write: numbers, {@code true}, members of enums, {@code "text"}, {@code null}, members of the
 * session by name, {@code [lists]}, the name of a role for the list of its members, and {@code {field value, ...}} where
 * fields that are missing have the usual value.
 */
public final class ValueReader {
    private static final Pattern TOKEN = Pattern.compile(
            "\\s*(\"(?:[^\"\\\\]++|\\\\.)*+\"|[A-Za-z_]\\w*(?:\\[\\d+])?" + "|-?\\d+(?:\\.\\d+)?|[\\[\\]{},()|:.=])");

    private final Cast cast;
    private final String text;
    private final Matcher matcher;
    private int at;

    public ValueReader(Session session, Domains domains, String text) {
        this(new SessionCast(session, domains), text);
    }

    /** @param cast whom and what the text can name */
    public ValueReader(Cast cast, String text) {
        this.cast = cast;
        this.text = text;
        this.matcher = TOKEN.matcher(text);
    }

    /** Whether everything has been read. */
    public boolean isAtEnd() {
        return text.substring(at).isBlank();
    }

    /**
     * Reads the arguments of a call, in parentheses, with which the text has to end.
     *
     * @throws IllegalArgumentException if they are not those of the trigger
     */
    public List<Value> arguments(TriggerModel trigger) {
        List<Value> arguments = new ArrayList<>();
        expect("(");
        for (VariableModel parameter : trigger.parameters()) {
            if (!arguments.isEmpty()) {
                expect(",");
            }
            arguments.add(value(parameter.name(), parameter.type()));
        }
        expect(")");
        if (!isAtEnd()) {
            throw new IllegalArgumentException("\"" + text + "\": nothing may follow the last )");
        }
        return arguments;
    }

    /** Reads a word or punctuation mark if it comes next. */
    boolean accept(String token) {
        if (token.equals(peek())) {
            at = matcher.end();
            return true;
        }
        return false;
    }

    /**
     * Reads a word or punctuation mark that has to come next.
     *
     * @throws IllegalArgumentException if something else does
     */
    public void expect(String token) {
        if (!accept(token)) {
            throw wrong(token);
        }
    }

    /**
     * Reads a word or punctuation mark.
     *
     * @param what is due, for the message
     * @throws IllegalArgumentException if nothing comes next
     */
    public String next(String what) {
        String token = peek();
        if (token.isEmpty()) {
            throw wrong(what);
        }
        at = matcher.end();
        return token;
    }

    private String peek() {
        return matcher.find(at) && text.substring(at, matcher.start()).isBlank() ? matcher.group(1) : "";
    }

    /**
     * Reads a value of a type.
     *
     * @param name of what it is for
     * @throws IllegalArgumentException if there is none
     */
    public Value value(String name, Type type) {
        if (accept("null")) {
            return Value.Absent.INSTANCE;
        }
        if (type instanceof Type.ListOf list) {
            return list(name, list);
        }
        if (type instanceof Type.RecordOf record) {
            return record(record.record());
        }
        String token = next(name + " of type " + type.notation());
        Value word = cast.word(token, type);
        if (word != null) {
            return word;
        }
        if (type instanceof Type.EnumOf members && members.members().contains(token)) {
            return new Value.EnumMember(token);
        }
        if (type instanceof Type.Scalar scalar) {
            return scalar(name, scalar, token);
        }
        throw wrong(name + " of type " + type.notation() + ", but found " + token);
    }

    private Value scalar(String name, Type.Scalar type, String token) {
        try {
            switch (type) {
                case BOOL -> {
                    if (token.equals("true") || token.equals("false")) {
                        return new Value.Bool(token.equals("true"));
                    }
                }
                case INT, DURATION -> {
                    return new Value.Int(Long.parseLong(token));
                }
                case UINT -> {
                    long number = Long.parseLong(token);
                    if (number >= 0) {
                        return new Value.Int(number);
                    }
                }
                case FIXED -> {
                    return new Value.Fixed(
                            new BigDecimal(token).movePointRight(6).longValueExact());
                }
                case TIMESTAMP -> {
                    return new Value.Timestamp(Long.parseLong(token));
                }
                case STRING -> {
                    if (token.startsWith("\"")) {
                        return new Text(token.substring(1, token.length() - 1).replaceAll("\\\\(.)", "$1"));
                    }
                }
                case PEER_ID -> {
                    PeerId member = cast.member(token);
                    if (member != null) {
                        return member;
                    }
                    throw new IllegalArgumentException(
                            "there is no " + token + "; the members are " + String.join(", ", cast.members()));
                }
                case HASH, BYTES, SIGNATURE -> {
                    Value known = token.equals("known") ? cast.usual(name, type) : null;
                    if (known != null) {
                        return known;
                    }
                }
            }
        } catch (NumberFormatException | ArithmeticException notOfTheType) {
            throw wrong(name + " of type " + type.notation() + ", but found " + token);
        }
        throw wrong(name + " of type " + type.notation() + ", but found " + token);
    }

    private Value list(String name, Type.ListOf type) {
        if (type.element() == Type.Scalar.PEER_ID && !"[".equals(peek())) {
            String role = next("[ or the name of a role");
            List<PeerId> members = cast.role(role);
            if (members == null) {
                throw wrong("[ or the name of a role");
            }
            return ValueList.of(members);
        }
        expect("[");
        List<Value> elements = new ArrayList<>();
        while (!accept("]")) {
            if (!elements.isEmpty()) {
                expect(",");
            }
            elements.add(value(name, type.element()));
        }
        return ValueList.of(elements);
    }

    private Value record(RecordModel record) {
        List<@Nullable Value> values = new ArrayList<>();
        for (FieldModel field : record.fields()) {
            values.add(cast.usual(field.name(), field.type()));
        }
        expect("{");
        boolean first = true;
        while (!accept("}")) {
            if (!first) {
                expect(",");
            }
            first = false;
            String field = next("a field of " + record.name());
            int place = record.indexOf(field);
            if (place < 0) {
                throw wrong("a field of " + record.name() + " ("
                        + String.join(", ", record.shape().fields()) + "), but found " + field);
            }
            values.set(place, value(field, record.fields().get(place).type()));
        }
        List<Value> all = new ArrayList<>();
        for (int place = 0; place < values.size(); place++) {
            Value value = values.get(place);
            if (value == null) {
                throw wrong("the field " + record.fields().get(place).name() + " of " + record.name() + " before");
            }
            all.add(value);
        }
        return Struct.of(record.shape(), all);
    }

    private IllegalArgumentException wrong(String expected) {
        return new IllegalArgumentException("\"" + text + "\": expected " + expected + " at character " + (at + 1));
    }
}
