package io.omerta.cli.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.cli.process.ThisProgram;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.maintenance.NodeBackup;
import io.omerta.node.page.OwnerPage;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes the page's backups in a process with a heap of its own. The passphrases travel on its standard input. */
public final class BackupProcess implements OwnerPage.Backups {
    private static final JsonMapper JSON = new JsonMapper();

    private final NodeFolder folder;
    private final char @Nullable [] passphrase;

    /** @param passphrase of the identity, or null */
    BackupProcess(NodeFolder folder, char @Nullable [] passphrase) {
        this.folder = folder;
        this.passphrase = passphrase;
    }

    @Override
    public synchronized List<String> write(Path file, String seal) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(ThisProgram.words(BackupProcess.class.getName()));
        command.removeIf(word -> word.startsWith("-Xmx"));
        command.addAll(List.of(folder.root().toString(), file.toString()));
        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (OutputStream input = process.getOutputStream()) {
            JSON.writeValue(input, List.of(passphrase == null ? "" : new String(passphrase), seal));
        }
        List<String> lines = process.inputReader().lines().toList();
        if (process.waitFor() != 0) {
            throw new IOException(
                    "no backup was made: " + (lines.isEmpty() ? "the node's log says why" : String.join("; ", lines)));
        }
        return lines;
    }

    /** Takes the node's folder and the file to create, and prints warnings or the failure. */
    public static void main(String[] arguments) throws IOException {
        JsonNode given = JSON.readTree(System.in);
        char[] passphrase = orNull(given.path(0).asText());
        char[] seal = orNull(given.path(1).asText());
        try {
            NodeBackup.write(
                    new NodeFolder(Path.of(arguments[0])),
                    Path.of(arguments[1]),
                    passphrase,
                    seal,
                    System.out::println);
        } catch (RuntimeException e) {
            System.out.println(e.getMessage());
            System.exit(1);
        }
        System.exit(0);
    }

    static char @Nullable [] orNull(String passphrase) {
        return passphrase.isEmpty() ? null : passphrase.toCharArray();
    }
}
