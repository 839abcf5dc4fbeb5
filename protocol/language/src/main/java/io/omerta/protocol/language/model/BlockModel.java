package io.omerta.protocol.language.model;

import java.util.List;
import org.apiguardian.api.API;

/**
 * A block for an actor's own chain.
 *
 * @param writers roles that may append it
 */
@API(status = API.Status.STABLE)
public record BlockModel(String name, List<String> writers, RecordModel body) {
    public BlockModel {
        writers = List.copyOf(writers);
    }
}
