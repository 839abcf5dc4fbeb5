package io.omerta.node.folder;

import io.omerta.node.file.DurableFile;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.identity.Invite;
import io.omerta.node.identity.NetworkKey;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.peer.NetworkTerms;
import io.omerta.protocol.chain.Parsed;
import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.members.Appointment;
import io.omerta.protocol.members.Choice;
import io.omerta.protocol.text.Utf8;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The file with a node's {@link Choice}: one line with the first steward's key and the network's id at that time. After a change of
 * steward, its term and the time of the owner's choice follow. */
public final class StewardFile {
    private static final Pattern LINE =
            Pattern.compile("\\s*(\\p{XDigit}{64})\\s+([0-9a-f]{16})(?:\\s+(\\p{XDigit}{64}|-)\\s+([0-9]{1,18}))?\\s*");

    private final Path file;

    public StewardFile(NodeFolder folder) {
        this.file = folder.root().resolve("steward");
    }

    /**
     * Whom an invite names; nobody if its maker follows none.
     *
     * @throws NodeRefusedException if this program cannot read it
     */
    public static Optional<Choice> namedBy(Invite invite) {
        return invite.steward().map(encoded -> {
            Choice choice = Choice.CODEC.parse(encoded) instanceof Parsed.Read<Choice> read
                    ? read.record().at(0)
                    : Appointment.CODEC.parse(encoded) instanceof Parsed.Read<Appointment> earlier
                            ? Choice.of(earlier.record())
                            : null;
            if (choice == null || !LINE.matcher(line(choice)).matches()) {
                throw new NodeRefusedException(
                        "this program cannot read the steward in the invite; upgrade it, or ask for another invite");
            }
            return choice;
        });
    }

    /** Makes a node that has not started follow whom an invite names. Its owner chooses that now. */
    public void take(Choice named) {
        write(named.term() == null ? named : named.at(System.currentTimeMillis()));
    }

    /** Whether an invite names the first steward of this folder. Its key is then one of the same members. */
    public boolean isNamedBy(Invite invite) {
        Optional<Appointment> named = namedBy(invite).map(Choice::appointment);
        return named.isPresent() && named.equals(read().map(Choice::appointment));
    }

    /** The invite with this node's steward, if it has one. */
    public Invite addTo(Invite invite, Signer inviter) {
        return read().map(choice -> invite.withSteward(ByteString.of(Choice.CODEC.encode(choice.at(0))), inviter))
                .orElse(invite);
    }

    /** @throws NodeRefusedException if the file is there and cannot be read */
    public Optional<Choice> read() {
        try {
            Matcher line = LINE.matcher(Utf8.decode(Files.readAllBytes(file)));
            if (!line.matches()) {
                throw new NodeRefusedException(
                        file + ": expected the steward's key and the network's id; copy this file from another member");
            }
            Appointment first = new Appointment(PeerId.of(HexFormat.of().parseHex(line.group(1))), line.group(2));
            String term = line.group(3);
            return Optional.of(
                    term == null
                            ? Choice.of(first)
                            : new Choice(
                                    first,
                                    term.equals("-")
                                            ? null
                                            : Hash.of(HexFormat.of().parseHex(term)),
                                    Long.parseLong(line.group(4))));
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
    public void complete(NetworkTerms terms, NetworkKey key) {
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

    public void write(Appointment appointment) {
        write(Choice.of(appointment));
    }

    public void write(Choice choice) {
        try {
            DurableFile.write(file, line(choice));
        } catch (IOException e) {
            throw new NodeRefusedException(file + ": cannot be written: " + FileTrouble.reason(e), e);
        }
    }

    private static String line(Choice choice) {
        Appointment first = choice.appointment();
        Hash term = choice.term();
        return first.steward().toHex() + " " + first.keyId()
                + (choice.equals(Choice.of(first))
                        ? ""
                        : " " + (term == null ? "-" : term.toHex()) + " " + choice.chosenMillis())
                + "\n";
    }
}
