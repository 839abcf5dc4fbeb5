package io.omerta.node.folder;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.identity.Invite;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.wire.ByteString;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * What an invite tells a newcomer besides the terms and the steward.
 *
 * @param grantMicros of the inviter's member list
 */
public record InviteDetails(long grantMicros) {
    private static final InviteDetails NONE = new InviteDetails(0);
    private static final JsonMapper JSON = new JsonMapper();

    /** @throws NodeRefusedException if they cannot be read */
    public static InviteDetails of(Invite invite) {
        Invite.Agreed part = invite.details();
        if (part == null) {
            return NONE;
        }
        try {
            JsonNode root = JSON.readTree(part.terms().toByteArray());
            return new InviteDetails(Math.max(0, root.path("grant").asLong()));
        } catch (IOException e) {
            throw new NodeRefusedException(
                    "this program cannot read all of the invite; upgrade it, or ask for another invite", e);
        }
    }

    public Invite addTo(Invite invite, Signer inviter) {
        ObjectNode root = JSON.createObjectNode().put("grant", grantMicros);
        return equals(NONE)
                ? invite
                : invite.withDetails(ByteString.of(root.toString().getBytes(StandardCharsets.UTF_8)), inviter);
    }
}
