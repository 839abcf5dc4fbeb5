package io.omerta.protocol.language.model;

import java.util.List;
import org.apiguardian.api.API;

/**
 * A message.
 *
 * @param number its place among the messages of its protocol
 * @param sender role that sends it
 * @param recipients roles that receive it; {@link #EVERYONE} means every role
 * @param signed whether the payload carries its sender's signature, so that it proves to others what was said
 * @param body its payload, the signature included
 */
@API(status = API.Status.STABLE)
public record MessageModel(
        int number, String name, String sender, List<String> recipients, boolean signed, RecordModel body) {
    /** The recipient that stands for every role. */
    public static final String EVERYONE = "Network";

    /** The field that {@code signed} adds after the declared ones. */
    public static final String SIGNATURE_FIELD = "signature";

    /** The field of type {@code hash} that says to which session a payload belongs. */
    private static final String SESSION_FIELD = "session_id";

    public MessageModel {
        name = name.intern(); // compared with literals at every step
        recipients = List.copyOf(recipients);
    }

    /** Whether who receives it may have one of several roles, so that its sender need not know which. */
    public boolean hasSeveralRecipients() {
        return recipients.size() > 1 || recipients.contains(EVERYONE);
    }

    /** Whether a role may receive it. */
    public boolean isFor(String role) {
        return recipients.contains(role) || recipients.contains(EVERYONE);
    }

    /** Whether a field of the payload says to which session it belongs. */
    public static boolean isSession(FieldModel field) {
        return field.name().equals(SESSION_FIELD) && field.type() == Type.Scalar.HASH;
    }

    /** The place of the field that says to which session a payload belongs, or -1 if none does. */
    public int sessionField() {
        List<FieldModel> fields = body.fields();
        for (int i = 0; i < fields.size(); i++) {
            if (isSession(fields.get(i))) {
                return i;
            }
        }
        return -1;
    }
}
