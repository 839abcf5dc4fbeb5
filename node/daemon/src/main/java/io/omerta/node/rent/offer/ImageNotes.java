package io.omerta.node.rent.offer;

import io.omerta.node.machine.Image;
import io.omerta.node.platform.Architecture;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayList;
import java.util.List;

/** The parts of an image, as they are named in a question. */
public final class ImageNotes {
    private ImageNotes() {}

    public static Value of(Image image) {
        return ValueList.of(image.parts().stream()
                .map(part ->
                        ValueList.of(new Value.Int(part.role().ordinal()), part.hash(), new Value.Int(part.bytes())))
                .toList());
    }

    public static Image read(Note note) {
        List<Image.Part> parts = new ArrayList<>();
        for (Value value : note.list("parts")) {
            if (!(value instanceof ValueList part
                    && part.size() == 3
                    && part.get(0) instanceof Value.Int role
                    && role.value() >= 0
                    && role.value() < Image.Role.values().length
                    && part.get(1) instanceof Hash hash
                    && part.get(2) instanceof Value.Int bytes)) {
                throw new IllegalArgumentException("an image is a list of parts");
            }
            parts.add(new Image.Part(Image.Role.values()[(int) role.value()], hash, bytes.value()));
        }
        return new Image(parts, architecture(note));
    }

    public static Note write(Note note, Image image) {
        return note.with("parts", of(image))
                .with("architecture", image.architecture().word());
    }

    /** Names the parts that a provider may keep after the last VM. */
    public static Note letKeep(Note reservation, List<Hash> parts) {
        return reservation.with("cached_parts", ValueList.of(parts));
    }

    public static List<Hash> kept(Note reservation) {
        List<Hash> parts = new ArrayList<>();
        for (Value value : reservation.list("cached_parts")) {
            if (value instanceof Hash part) {
                parts.add(part);
            }
        }
        return parts;
    }

    /** amd64 unless the note names another. */
    static Architecture architecture(Note note) {
        return note.text("architecture").isEmpty() ? Architecture.AMD64 : Architecture.parse(note.text("architecture"));
    }
}
