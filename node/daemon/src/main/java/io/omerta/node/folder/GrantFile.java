package io.omerta.node.folder;

import io.omerta.node.file.DurableFile;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.wallet.Amount;
import io.omerta.protocol.text.Utf8;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** The grant of an imported network when this node founded or joined it; other networks have it in their terms. Without one, prices stay fixed. */
public final class GrantFile {
    /** What a new node of a network with a grant is told. */
    public static final String PRICING =
            "pricing: by-balance, so this node's prices rise and fall with its money; \"machines.pricing: fixed\" turns that off";

    private final Path file;

    public GrantFile(NodeFolder folder) {
        this.file = folder.root().resolve("grant");
    }

    /**
     * 0 without the file.
     *
     * @throws NodeRefusedException if it cannot be read
     */
    public long micros() {
        try {
            return Amount.micros(Utf8.decode(Files.readAllBytes(file)).strip());
        } catch (NoSuchFileException none) {
            return 0;
        } catch (IOException e) {
            throw new NodeRefusedException(file + ": cannot be read: " + FileTrouble.reason(e), e);
        } catch (IllegalArgumentException e) {
            throw new NodeRefusedException(
                    file + ": expected the network's grant in credits, such as 160; copy this file from another member",
                    e);
        }
    }

    /** Writes nothing for 0. */
    public void write(long micros) {
        try {
            if (micros > 0) {
                DurableFile.write(file, Amount.text(micros) + "\n");
            }
        } catch (IOException e) {
            throw new NodeRefusedException(file + ": cannot be written: " + FileTrouble.reason(e), e);
        }
    }
}
