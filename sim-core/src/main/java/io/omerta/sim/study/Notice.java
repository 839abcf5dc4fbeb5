package io.omerta.sim.study;

import io.omerta.sim.record.Warning;
import io.omerta.sim.record.WarningId;
import java.io.Serializable;
import java.util.Objects;

/**
 * A warning from one replication. The console and the report show each subject once.
 *
 * @param subject what it is about, usually a scenario key
 * @param sentence for the user, in lower case and without a full stop
 * @param unanimous whether it is shown only if every replication reports it
 * @param id what programs know it by
 */
public record Notice(String subject, String sentence, boolean unanimous, WarningId id) implements Serializable {
    public Notice {
        // Shards of earlier releases have none.
        id = Objects.requireNonNullElse(id, WarningId.UNCLASSIFIED);
    }

    /** One of a plug-in or a program, which programs know as {@link WarningId#MODEL}. */
    public Notice(String subject, String sentence, boolean unanimous) {
        this(subject, sentence, unanimous, WarningId.MODEL);
    }

    /** A setting or file that this replication did not use. It is shown if no replication used it. */
    public static Notice unused(String key, String reason) {
        return new Notice(key, Warning.unused(key, reason).message(), true, WarningId.UNUSED_SETTING);
    }

    /** An attack, behaviour or deviation that had no occasion to act. If so in every replication, the run is inconclusive. */
    public static Notice neverActed(String key, String reason) {
        return new Notice(key, key + " never acted: " + reason, true, WarningId.NEVER_ACTED);
    }

    /** Something that may make the results misleading. It is shown if any replication reports it. */
    public static Notice warning(String subject, String sentence) {
        return new Notice(subject, sentence, false);
    }

    /** The same with an id that says more than {@link WarningId#MODEL}. */
    public static Notice warning(WarningId id, String subject, String sentence) {
        return new Notice(subject, sentence, false, id);
    }
}
