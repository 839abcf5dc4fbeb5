package io.omerta.cli.node;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.node.api.NodeRequests;
import io.omerta.node.config.InvalidConfigException;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.socket.DeskClient;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Gets the address of a node's page, over the owner's socket and so from that very node. Starts the node if need be. */
record PageStart(NodeFolder folder) {
    private static final long PATIENCE_SECONDS = 120;
    private static final int LOG_LINES = 5;

    /** Where a node stands. */
    enum Stage {
        /** The text is the page's address. */
        RUNNING,
        /** There is no node. */
        NEW,
        /** Its identity needs a passphrase. */
        SEALED,
        /** A release without this page runs it. */
        OLDER,
        /** The text says why it does not start. */
        FAILED
    }

    /** @param once the address of a running node's page with a token for one use, or an empty text */
    record Outcome(Stage stage, String text, String once) {
        Outcome(Stage stage, String text) {
            this(stage, text, "");
        }

        /** @param addresses of {@link io.omerta.node.page.PageServer#addresses} */
        static Outcome running(JsonNode addresses) {
            return new Outcome(
                    Stage.RUNNING,
                    addresses.path("address").asText(),
                    addresses.path("once").asText());
        }
    }

    /** Empty if no node answers, or it is stopping. */
    Optional<Outcome> ask() {
        try {
            JsonNode answer = DeskClient.ask(folder.machineSocket(), new NodeRequests.Page());
            return answer.has("stopping") ? Optional.empty() : Optional.of(Outcome.running(answer));
        } catch (RentException e) {
            String error = String.valueOf(e.getMessage());
            return Optional.of(new Outcome(error.contains("knows no command") ? Stage.OLDER : Stage.FAILED, error));
        } catch (IOException stopped) {
            return Optional.empty();
        }
    }

    /** @param progress is told of each step that takes long */
    Outcome start(char @Nullable [] passphrase, Consumer<String> progress) throws InterruptedException {
        Optional<Outcome> running = ask();
        if (running.isPresent()) {
            return running.get();
        }
        try {
            if (folder.isVacant()) {
                return new Outcome(Stage.NEW, "");
            }
            folder.requireNode();
            Path lock =
                    Files.createDirectories(folder.machineSocket().getParent()).resolve("starting");
            // Of two commands at once, the second finds the node that the first has started.
            try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                    FileLock unused = channel.lock()) {
                return startAlone(passphrase, progress);
            }
        } catch (IOException e) {
            return new Outcome(Stage.FAILED, FileTrouble.describe(e));
        } catch (NodeRefusedException | InvalidConfigException e) {
            return new Outcome(Stage.FAILED, String.valueOf(e.getMessage()));
        }
    }

    private Outcome startAlone(char @Nullable [] passphrase, Consumer<String> progress)
            throws IOException, InterruptedException {
        if (folder.isInUse()) {
            progress.accept("waiting for the node, which is stopping or starting");
        }
        Process process = null;
        long began = System.nanoTime();
        while (System.nanoTime() - began < TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS)) {
            Optional<Outcome> running = ask();
            if (running.isPresent()) {
                return running.get();
            }
            // A node that somebody else is starting or stopping holds the folder.
            if (process == null && !folder.isInUse()) {
                if (folder.isSealed() && passphrase == null) {
                    return new Outcome(Stage.SEALED, "");
                }
                var unused = NodeConfig.read(folder.config());
                progress.accept("starting the node");
                process = DetachedStart.spawn(folder, passphrase);
            } else if (process != null && !process.isAlive() && !folder.isInUse()) {
                return new Outcome(Stage.FAILED, lastWords());
            }
            Thread.sleep(100);
        }
        return new Outcome(
                Stage.FAILED,
                "the node does not answer after " + PATIENCE_SECONDS + " s; " + DetachedStart.log(folder)
                        + " says what it is doing");
    }

    /** The log's error without its time, or else its last lines. */
    private String lastWords() throws IOException {
        List<String> lines = Files.readAllLines(DetachedStart.log(folder));
        String end = String.join("\n", lines.subList(Math.max(0, lines.size() - LOG_LINES), lines.size()));
        return end.isBlank() ? "the node ended without a message" : end.replaceFirst("(?ism).*^(\\S+ +)?error:? +", "");
    }
}
