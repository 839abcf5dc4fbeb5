package io.omerta.node.rent.consumer;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.identity.ShortPeerId;
import io.omerta.node.rent.RentException;
import io.omerta.protocol.wire.PeerId;

/** Port: what the node knows about other members, by their short ids. For use by several threads. */
public interface Members {
    /** For a node whose peers have no names and no member list. */
    Members UNKNOWN = new Members() {};

    /** An empty text if it has none. */
    default String nameOf(String shortId) {
        return "";
    }

    /** Adds the member's name after each short id in a text. */
    default String annotate(String text) {
        return text;
    }

    default boolean isExpelled(String shortId) {
        return false;
    }

    /** Why this node trades with nobody, or an empty text. */
    default String ownExclusion() {
        return "";
    }

    /** @throws RentException if this node trades with nobody */
    default void requireIn() {
        String why = ownExclusion();
        if (!why.isEmpty()) {
            throw new RentException(why);
        }
    }

    static String shortId(String keyOrShortId) {
        return keyOrShortId.matches("[0-9a-f]{64}")
                ? ShortPeerId.of(PeerId.ofHex(keyOrShortId)).hex()
                : keyOrShortId;
    }

    /** Adds {@code FIELD_id} and {@code FIELD_name} to an answer whose field has a member's key or short id. */
    default ObjectNode identify(ObjectNode answer, String field) {
        String id = shortId(answer.path(field).asText());
        return answer.put(field + "_id", id).put(field + "_name", nameOf(id));
    }
}
