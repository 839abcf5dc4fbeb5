package io.omerta.cli.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.cli.process.ThisProgram;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.page.PageServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Serves the setup page in the background, until a node's own page takes over or the browser has gone. */
public final class SetupProcess {
    private static final JsonMapper JSON = new JsonMapper();

    private SetupProcess() {}

    /** Returns the page's addresses. The secrets travel through pipes. */
    static PageStart.Outcome start(
            NodeFolder folder, PageStart.Outcome outcome, String invite, char @Nullable [] passphrase)
            throws IOException {
        Process process = new ProcessBuilder(
                        DetachedStart.inOwnSession(ThisProgram.words(SetupProcess.class.getName())))
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try (OutputStream input = process.getOutputStream()) {
            JSON.writeValue(
                    input,
                    JSON.createObjectNode()
                            .put("folder", folder.root().toString())
                            .put("stage", outcome.stage().name())
                            .put("text", outcome.text())
                            .put("invite", invite)
                            .put("passphrase", passphrase == null ? "" : new String(passphrase)));
        }
        try (BufferedReader output = process.inputReader()) {
            String line = output.readLine();
            if (line == null || !line.startsWith("{")) {
                throw new IOException(line == null ? "its process has ended" : line);
            }
            return PageStart.Outcome.running(JSON.readTree(line));
        }
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        JsonNode given = JSON.readTree(System.in);
        SetupPage page = new SetupPage(
                new NodeFolder(Path.of(given.path("folder").asText())),
                new PageStart.Outcome(
                        PageStart.Stage.valueOf(given.path("stage").asText()),
                        given.path("text").asText()),
                given.path("invite").asText(),
                BackupProcess.orNull(given.path("passphrase").asText()));
        try (PageServer server = new PageServer("setup.html", page.calls())) {
            System.out.println(server.addresses());
            page.awaitEnd();
        } catch (IOException e) {
            System.out.println(e.getMessage());
        }
        System.exit(0);
    }
}
