package io.omerta.node.service;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.file.DurableFile;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.identity.Invite;
import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.text.Utf8;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * What an invite tells a newcomer besides the terms and the steward.
 *
 * @param grantMicros of the inviter's member list
 * @param anchors to trust in place of the founders; empty if those are still there
 */
public record InviteDetails(long grantMicros, Optional<List<PeerId>> anchors) {
    private static final InviteDetails NONE = new InviteDetails(0, Optional.empty());
    private static final JsonMapper JSON = new JsonMapper();
    private static final String FILE = "anchors";

    /** @throws NodeRefusedException if they cannot be read */
    public static InviteDetails of(Invite invite) {
        Invite.Agreed part = invite.details();
        if (part == null) {
            return NONE;
        }
        try {
            JsonNode root = JSON.readTree(part.terms().toByteArray());
            List<PeerId> anchors = new ArrayList<>();
            root.path("anchors").forEach(anchor -> anchors.add(peer(anchor.asText())));
            return new InviteDetails(
                    Math.max(0, root.path("grant").asLong()),
                    root.has("anchors") ? Optional.of(anchors) : Optional.empty());
        } catch (IOException | IllegalArgumentException e) {
            throw new NodeRefusedException(
                    "this program cannot read all of the invite; upgrade it, or ask for another invite", e);
        }
    }

    private static PeerId peer(String hex) {
        return PeerId.of(HexFormat.of().parseHex(hex));
    }

    Invite addTo(Invite invite, Signer inviter) {
        ObjectNode root = JSON.createObjectNode().put("grant", grantMicros);
        anchors.ifPresent(named -> named.stream().map(PeerId::toHex).forEach(root.putArray("anchors")::add));
        return equals(NONE)
                ? invite
                : invite.withDetails(ByteString.of(root.toString().getBytes(StandardCharsets.UTF_8)), inviter);
    }

    /** Stores the anchors in a new node's folder. */
    public void writeAnchors(NodeFolder folder) {
        Path file = folder.root().resolve(FILE);
        try {
            if (anchors.isPresent()) {
                DurableFile.write(
                        file, anchors.get().stream().map(PeerId::toHex).toList());
            }
        } catch (IOException e) {
            throw new NodeRefusedException(file + ": cannot be written: " + FileTrouble.reason(e), e);
        }
    }

    static Optional<List<PeerId>> anchorsIn(NodeFolder folder) {
        Path file = folder.root().resolve(FILE);
        try {
            return Optional.of(Utf8.decode(Files.readAllBytes(file))
                    .lines()
                    .map(String::strip)
                    .filter(line -> !line.isEmpty())
                    .map(InviteDetails::peer)
                    .toList());
        } catch (NoSuchFileException none) {
            return Optional.empty();
        } catch (IOException e) {
            throw new NodeRefusedException(file + ": cannot be read: " + FileTrouble.reason(e), e);
        } catch (IllegalArgumentException e) {
            throw new NodeRefusedException(
                    file
                            + ": expected one peer's key of 64 hexadecimal digits on each line; correct or delete the file",
                    e);
        }
    }
}
