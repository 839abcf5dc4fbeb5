package io.omerta.node.rent.offer;

import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.CanonicalDecoder;
import io.omerta.protocol.wire.CanonicalEncoder;
import io.omerta.protocol.wire.Decoded;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import io.omerta.protocol.wire.ValueMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A question between two nodes, or its answer: values by name, in the canonical encoding. Who reads one ignores names that it
 * does not know, so that later versions may say more.
 */
public final class Note {
    /** The name under which a question says what it is about. */
    private static final String ABOUT = "about";

    /** The name under which an answer says why it is none. */
    private static final String REFUSAL = "refusal";

    private static final int TEXT_MAX = 70_000;

    private final Map<Text, Value> values = new TreeMap<>();

    public static Note about(String what) {
        return new Note().with(ABOUT, new Text(what));
    }

    public static Note refusal(String why) {
        return new Note().with(REFUSAL, new Text(why));
    }

    public Note with(String name, Value value) {
        values.put(new Text(name), value);
        return this;
    }

    public Note with(String name, long value) {
        return with(name, new Value.Int(value));
    }

    public Note with(String name, String value) {
        return with(name, new Text(value));
    }

    public byte[] encode() {
        return CanonicalEncoder.encode(ValueMap.of(values));
    }

    /** Reads a note, or gives null if the bytes are none. */
    public static @Nullable Note read(byte[] bytes) {
        if (new CanonicalDecoder().decode(bytes) instanceof Decoded.Accepted accepted
                && accepted.value() instanceof ValueMap map) {
            Note note = new Note();
            for (Value key : map.keys()) {
                Value value = map.get(key);
                if (key instanceof Text name && value != null) {
                    note.values.put(name, value);
                }
            }
            return note;
        }
        return null;
    }

    public String about() {
        return text(ABOUT);
    }

    /** Why this is no answer, or an empty text. */
    public String refusal() {
        return text(REFUSAL);
    }

    /** A text, or an empty one; shown to people only without what could command a terminal. */
    public String text(String name) {
        return values.get(new Text(name)) instanceof Text text && text.text().length() <= TEXT_MAX ? text.text() : "";
    }

    /** A number, or 0. */
    public long number(String name) {
        return number(name, 0);
    }

    public long number(String name, long otherwise) {
        return values.get(new Text(name)) instanceof Value.Int number ? number.value() : otherwise;
    }

    public boolean truth(String name) {
        return values.get(new Text(name)) instanceof Value.Bool bool && bool.value();
    }

    public @Nullable Hash hash(String name) {
        return values.get(new Text(name)) instanceof Hash hash ? hash : null;
    }

    public ByteString bytes(String name) {
        return values.get(new Text(name)) instanceof ByteString bytes ? bytes : ByteString.of(new byte[0]);
    }

    /** A list, or an empty one. */
    List<Value> list(String name) {
        return values.get(new Text(name)) instanceof ValueList list ? list.elements() : List.of();
    }
}
