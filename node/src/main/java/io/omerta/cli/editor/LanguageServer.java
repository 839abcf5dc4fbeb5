package io.omerta.cli.editor;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.scenarios.model.InvalidInputException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;
import java.util.function.Function;

/**
 * Serves one editor (Language Server Protocol 3.17 over JSON-RPC 2.0): tells the diagnostics of all open documents when
 * one of them changes, and answers one message after the other.
 */
public final class LanguageServer {
    private static final int PARSE_ERROR = -32700;
    private static final int INVALID_REQUEST = -32600;
    private static final int METHOD_NOT_FOUND = -32601;
    private static final int NOT_INITIALIZED = -32002;

    private static final int FULL_TEXT = 1;

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final LspFrames frames;
    private final OmtWorkspace workspace = new OmtWorkspace();
    private Phase phase = Phase.NEW;

    private enum Phase {
        /** Only "initialize" is answered. */
        NEW,
        /** Everything is. */
        RUNNING,
        /** After "shutdown": only "exit" is awaited. */
        SHUT_DOWN
    }

    public LanguageServer(InputStream in, OutputStream out) {
        this.frames = new LspFrames(in, out);
    }

    /**
     * Serves until the editor says "exit" or closes the stream.
     *
     * @return whether it said "shutdown" before
     * @throws InvalidInputException if what comes is not the protocol
     */
    public boolean run() throws IOException {
        Optional<byte[]> content = frames.read();
        while (content.isPresent()) {
            JsonNode message = parsed(content.get());
            if (message.path("method").asText().equals("exit")) {
                break;
            }
            handle(message);
            content = frames.read();
        }
        return phase == Phase.SHUT_DOWN;
    }

    /** An empty object, already answered, if it is not JSON. */
    private JsonNode parsed(byte[] content) throws IOException {
        try {
            return JSON.readTree(content);
        } catch (JsonProcessingException e) {
            fail(NullNode.getInstance(), PARSE_ERROR, "the message is not JSON");
            return JsonNodeFactory.instance.objectNode();
        }
    }

    private void handle(JsonNode message) throws IOException {
        JsonNode id = message.path("id");
        String method = message.path("method").asText();
        if (method.isEmpty()) {
            return; // an answer, though nothing was asked
        }
        if (id.isMissingNode()) {
            if (phase == Phase.RUNNING) {
                heed(method, message.path("params"));
            }
        } else if (phase == Phase.NEW && !method.equals("initialize")) {
            fail(id, NOT_INITIALIZED, "\"initialize\" comes first");
        } else if (phase == Phase.SHUT_DOWN || (phase == Phase.RUNNING && method.equals("initialize"))) {
            fail(id, INVALID_REQUEST, "\"" + method + "\" is not awaited now");
        } else {
            answer(id, method, message.path("params"));
        }
    }

    private void answer(JsonNode id, String method, JsonNode params) throws IOException {
        switch (method) {
            case "initialize" -> {
                workspace.addRoot(params.path("rootUri").asText());
                params.path("workspaceFolders")
                        .forEach(folder -> workspace.addRoot(folder.path("uri").asText()));
                phase = Phase.RUNNING;
                reply(id, capabilities());
            }
            case "shutdown" -> {
                phase = Phase.SHUT_DOWN;
                reply(id, NullNode.getInstance());
            }
            case "textDocument/hover" -> reply(
                    id, about(params, open -> LspNames.hover(open, params.path("position"))));
            case "textDocument/definition" -> reply(
                    id, about(params, open -> LspNames.places(open, params.path("position"))));
            case "textDocument/codeAction" -> reply(
                    id, about(params, open -> LspFindings.mends(open, params.path("range"))));
            case "textDocument/formatting" -> reply(id, about(params, LspFindings::layout));
            default -> fail(id, METHOD_NOT_FOUND, "\"" + method + "\" is not offered");
        }
    }

    /** A notification; those that mean nothing here are passed over, as the protocol has it. */
    private void heed(String method, JsonNode params) throws IOException {
        String uri = params.path("textDocument").path("uri").asText();
        switch (method) {
            case "textDocument/didOpen" -> workspace.put(
                    uri, params.path("textDocument").path("text").asText());
            case "textDocument/didChange" -> {
                JsonNode changes = params.path("contentChanges");
                workspace.put(uri, changes.path(changes.size() - 1).path("text").asText());
            }
            case "textDocument/didClose" -> {
                workspace.remove(uri);
                publish(uri, JsonNodeFactory.instance.arrayNode());
            }
            case "textDocument/didSave" -> {} // it may have had no file until now
            default -> {
                return;
            }
        }
        for (String open : workspace.uris()) { // one of them may import the one that has changed
            publish(open, LspFindings.diagnostics(workspace.document(open).orElseThrow()));
        }
    }

    private static ObjectNode capabilities() {
        ObjectNode result = JsonNodeFactory.instance.objectNode();
        ObjectNode capabilities = result.putObject("capabilities");
        capabilities.put("textDocumentSync", FULL_TEXT);
        capabilities.put("hoverProvider", true);
        capabilities.put("definitionProvider", true);
        capabilities.put("codeActionProvider", true);
        capabilities.put("documentFormattingProvider", true);
        result.putObject("serverInfo").put("name", "omerta");
        return result;
    }

    /** The answer to a question about an open document; null for one that is not open. */
    private JsonNode about(JsonNode params, Function<OmtWorkspace.Document, JsonNode> question) {
        return workspace
                .document(params.path("textDocument").path("uri").asText())
                .map(question)
                .orElse(NullNode.getInstance());
    }

    private void publish(String uri, ArrayNode diagnostics) throws IOException {
        ObjectNode message = message();
        message.put("method", "textDocument/publishDiagnostics");
        message.putObject("params").put("uri", uri).set("diagnostics", diagnostics);
        frames.write(JSON.writeValueAsBytes(message));
    }

    private void reply(JsonNode id, JsonNode result) throws IOException {
        ObjectNode message = message();
        message.set("id", id);
        message.set("result", result);
        frames.write(JSON.writeValueAsBytes(message));
    }

    private void fail(JsonNode id, int code, String why) throws IOException {
        ObjectNode message = message();
        message.set("id", id);
        message.putObject("error").put("code", code).put("message", why);
        frames.write(JSON.writeValueAsBytes(message));
    }

    private static ObjectNode message() {
        return JsonNodeFactory.instance.objectNode().put("jsonrpc", "2.0");
    }
}
