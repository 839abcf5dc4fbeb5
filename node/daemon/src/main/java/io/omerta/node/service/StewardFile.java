package io.omerta.node.service;

import io.omerta.node.file.DurableFile;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.identity.Invite;
import io.omerta.node.identity.NetworkKey;
import io.omerta.node.peer.NetworkTerms;
import io.omerta.protocol.chain.Parsed;
import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.members.Appointment;
import io.omerta.protocol.text.Utf8;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The file that names the steward whose member list a node follows: one line with its key and the network's id at the time. */
public final class StewardFile {
    private static final Pattern LINE = Pattern.compile("\\s*(\\p{XDigit}{64})\\s+([0-9a-f]{16})\\s*");

    private final Path file;

    public StewardFile(NodeFolder folder) {
        this.file = folder.root().resolve("steward");
    }

    /**
     * The steward that an invite names; none if its maker follows none.
     *
     * @throws NodeRefusedException if this program cannot read it
     */
    public static Optional<Appointment> namedBy(Invite invite) {
        return invite.steward().map(encoded -> {
            if (Appointment.CODEC.parse(encoded) instanceof Parsed.Read<Appointment> read
                    && LINE.matcher(line(read.record())).matches()) {
                return read.record();
            }
            throw new NodeRefusedException(
                    "this program cannot read the steward in the invite; upgrade it, or ask for another invite");
        });
    }

    /** Whether an invite names the steward of this folder. Its key is then one of the same member list. */
    boolean isNamedBy(Invite invite) {
        Optional<Appointment> named = namedBy(invite);
        return named.isPresent() && named.equals(read());
    }

    /** The invite with this node's steward, if it has one. */
    Invite addTo(Invite invite, Signer inviter) {
        return read().map(appointment ->
                        invite.withSteward(ByteString.of(Appointment.CODEC.encode(appointment)), inviter))
                .orElse(invite);
    }

    /** @throws NodeRefusedException if the file is there and cannot be read */
    Optional<Appointment> read() {
        try {
            Matcher line = LINE.matcher(Utf8.decode(Files.readAllBytes(file)));
            if (!line.matches()) {
                throw new NodeRefusedException(
                        file + ": expected the steward's key and the network's id; copy this file from another member");
            }
            return Optional.of(new Appointment(PeerId.of(HexFormat.of().parseHex(line.group(1))), line.group(2)));
        } catch (NoSuchFileException none) {
            return Optional.empty();
        } catch (IOException e) {
            throw new NodeRefusedException(file + ": cannot be read: " + FileTrouble.reason(e), e);
        }
    }

    /**
     * Names the founder, unless the file is there. Without it a node would follow no member list.
     *
     * @throws NodeRefusedException if the terms cannot tell, since the key is not the one with which the network was created
     */
    void complete(NetworkTerms terms, NetworkKey key) {
        if (read().isPresent()) {
            return;
        }
        Appointment first = new Appointment(terms.founder(), key.networkId());
        if (!terms.wasCreatedBy(first)) {
            throw new NodeRefusedException("the keys and terms do not say who the steward is; give --invite with an"
                    + " invite of a member, or copy the file \"steward\" of one to the keys");
        }
        write(first);
    }

    /** Names a steward under a network key. */
    public void appoint(PeerId steward, NetworkKey key) {
        write(new Appointment(steward, key.networkId()));
    }

    /** @param appointment null for none */
    public void write(@Nullable Appointment appointment) {
        try {
            if (appointment != null) {
                DurableFile.write(file, line(appointment));
            } else if (Files.deleteIfExists(file)) {
                DurableFile.syncFolderOf(file);
            }
        } catch (IOException e) {
            throw new NodeRefusedException(file + ": cannot be written: " + FileTrouble.reason(e), e);
        }
    }

    private static String line(Appointment appointment) {
        return appointment.steward().toHex() + " " + appointment.keyId() + "\n";
    }
}
