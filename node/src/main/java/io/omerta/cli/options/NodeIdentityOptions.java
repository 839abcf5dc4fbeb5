package io.omerta.cli.options;

import io.omerta.node.file.FileTrouble;
import io.omerta.node.folder.NodeFolder;
import io.omerta.protocol.text.Utf8;
import io.omerta.scenarios.model.InvalidInputException;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Which node a command is about, and what its identity is sealed with. */
public final class NodeIdentityOptions {
    @Mixin
    private NodeFolderOptions node;

    @Option(
            names = "--passphrase-file",
            paramLabel = "FILE",
            description = "The first line of this file is the identity's passphrase (default: no encryption).")
    private @Nullable Path passphraseFile;

    /** Kept because the file may be a pipe, and a command may create a node and then start it. */
    private char @Nullable [] entered;

    public NodeFolder folder() {
        return node.folder();
    }

    /** Null if the identity is not sealed. */
    public char @Nullable [] passphrase() {
        return entered == null ? firstLine(passphraseFile) : entered.clone();
    }

    /** The same for a command that seals the identity if that is not sealed yet. */
    public char @Nullable [] newPassphrase() {
        entered = folder().isSealed() ? passphrase() : sealing(passphraseFile);
        return passphrase();
    }

    /** The passphrase in a file, for something that is sealed now; null without one. */
    public static char @Nullable [] sealing(@Nullable Path file) {
        char[] passphrase = firstLine(file);
        if (passphrase != null && passphrase.length == 0) {
            throw new InvalidInputException(
                    file + ": its first line is empty, which would encrypt nothing; write the passphrase there");
        }
        return passphrase;
    }

    /** The passphrase in a file; null without one. */
    public static char @Nullable [] firstLine(@Nullable Path file) {
        if (file == null) {
            return null;
        }
        try {
            return Utf8.decode(Files.readAllBytes(file))
                    .lines()
                    .findFirst()
                    .orElse("")
                    .toCharArray();
        } catch (CharacterCodingException e) {
            throw new InvalidInputException(file + ": the passphrase is not UTF-8 text; save it as that", e);
        } catch (IOException e) {
            throw new InvalidInputException(file + ": the passphrase cannot be read: " + FileTrouble.reason(e), e);
        }
    }
}
