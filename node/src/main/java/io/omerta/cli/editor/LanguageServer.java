package io.omerta.cli.editor;

import com.google.gson.JsonParseException;
import io.omerta.scenarios.model.InvalidInputException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.eclipse.lsp4j.ClientCapabilities;
import org.eclipse.lsp4j.CodeActionParams;
import org.eclipse.lsp4j.DefinitionParams;
import org.eclipse.lsp4j.Diagnostic;
import org.eclipse.lsp4j.DidChangeTextDocumentParams;
import org.eclipse.lsp4j.DidCloseTextDocumentParams;
import org.eclipse.lsp4j.DidOpenTextDocumentParams;
import org.eclipse.lsp4j.DidSaveTextDocumentParams;
import org.eclipse.lsp4j.DocumentFormattingParams;
import org.eclipse.lsp4j.HoverCapabilities;
import org.eclipse.lsp4j.HoverParams;
import org.eclipse.lsp4j.InitializeParams;
import org.eclipse.lsp4j.InitializeResult;
import org.eclipse.lsp4j.MarkupKind;
import org.eclipse.lsp4j.PublishDiagnosticsParams;
import org.eclipse.lsp4j.Range;
import org.eclipse.lsp4j.ServerCapabilities;
import org.eclipse.lsp4j.ServerInfo;
import org.eclipse.lsp4j.TextDocumentClientCapabilities;
import org.eclipse.lsp4j.TextDocumentIdentifier;
import org.eclipse.lsp4j.TextDocumentSyncKind;
import org.eclipse.lsp4j.jsonrpc.JsonRpcException;
import org.eclipse.lsp4j.jsonrpc.MessageConsumer;
import org.eclipse.lsp4j.jsonrpc.MessageIssueException;
import org.eclipse.lsp4j.jsonrpc.json.MessageJsonHandler;
import org.eclipse.lsp4j.jsonrpc.json.StreamMessageConsumer;
import org.eclipse.lsp4j.jsonrpc.messages.Message;
import org.eclipse.lsp4j.jsonrpc.messages.NotificationMessage;
import org.eclipse.lsp4j.jsonrpc.messages.RequestMessage;
import org.eclipse.lsp4j.jsonrpc.messages.ResponseError;
import org.eclipse.lsp4j.jsonrpc.messages.ResponseErrorCode;
import org.eclipse.lsp4j.jsonrpc.messages.ResponseMessage;
import org.eclipse.lsp4j.jsonrpc.services.ServiceEndpoints;
import org.jspecify.annotations.Nullable;

/**
 * Serves one editor (Language Server Protocol 3.17 over JSON-RPC 2.0): tells the diagnostics of all open documents when
 * one of them changes, and answers one message after the other.
 */
public final class LanguageServer {
    private final MessageJsonHandler json = new MessageJsonHandler(
            ServiceEndpoints.getSupportedMethods(org.eclipse.lsp4j.services.LanguageServer.class));
    private final LspFrames frames;
    private final MessageConsumer editor;
    private final OmtWorkspace workspace = new OmtWorkspace();
    private Phase phase = Phase.NEW;
    private String hoverFormat = MarkupKind.PLAINTEXT;

    private enum Phase {
        /** Only "initialize" is answered. */
        NEW,
        /** Everything is. */
        RUNNING,
        /** After "shutdown": only "exit" is awaited. */
        SHUT_DOWN
    }

    public LanguageServer(InputStream in, OutputStream out) {
        this.frames = new LspFrames(in);
        this.editor = new StreamMessageConsumer(out, json);
    }

    /**
     * Serves until the editor says "exit" or closes the stream.
     *
     * @return whether it said "shutdown" before
     * @throws InvalidInputException if what comes is not the protocol
     */
    public boolean run() throws IOException {
        try {
            for (Optional<byte[]> content = frames.read(); content.isPresent(); content = frames.read()) {
                Message message = parse(content.get());
                if (message instanceof RequestMessage request) {
                    answer(request);
                } else if (message instanceof NotificationMessage notification) {
                    if (notification.getMethod().equals("exit")) {
                        break;
                    } else if (phase == Phase.RUNNING && update(notification.getParams())) {
                        // Any open document may import the changed one.
                        workspace
                                .uris()
                                .forEach(uri -> publish(
                                        uri,
                                        LspFindings.diagnostics(
                                                workspace.document(uri).orElseThrow())));
                    }
                }
            }
        } catch (JsonRpcException unwritable) {
            throw new IOException(unwritable.getMessage(), unwritable);
        }
        return phase == Phase.SHUT_DOWN;
    }

    /** Null, with the error already sent, if the message is malformed. */
    private @Nullable Message parse(byte[] content) {
        try {
            return json.parseMessage(new String(content, StandardCharsets.UTF_8));
        } catch (MessageIssueException e) {
            if (e.getRpcMessage() instanceof RequestMessage request) {
                fail(request, ResponseErrorCode.InvalidParams, "the parameters are malformed");
            }
        } catch (JsonParseException | IllegalArgumentException e) {
            fail(new RequestMessage(), ResponseErrorCode.ParseError, "the message is not JSON-RPC");
        }
        return null;
    }

    private void answer(RequestMessage request) {
        String method = request.getMethod();
        Object params = request.getParams();
        if (phase == Phase.NEW && !method.equals("initialize")) {
            fail(request, ResponseErrorCode.ServerNotInitialized, "\"initialize\" comes first");
        } else if (phase == Phase.SHUT_DOWN || (phase == Phase.RUNNING && method.equals("initialize"))) {
            fail(request, ResponseErrorCode.InvalidRequest, "\"" + method + "\" is not awaited now");
        } else if (method.equals("initialize")) {
            reply(request, initialize(params instanceof InitializeParams given ? given : new InitializeParams()));
        } else if (method.equals("shutdown")) {
            phase = Phase.SHUT_DOWN;
            reply(request, null);
        } else if (params instanceof HoverParams at) {
            reply(request, at.getTextDocument(), open -> LspNames.hover(open, at.getPosition(), hoverFormat));
        } else if (params instanceof DefinitionParams at) {
            reply(request, at.getTextDocument(), open -> LspNames.places(open, at.getPosition()));
        } else if (params instanceof CodeActionParams at) {
            reply(
                    request,
                    at.getTextDocument(),
                    open -> LspFindings.mends(open, Objects.requireNonNullElseGet(at.getRange(), Range::new)));
        } else if (params instanceof DocumentFormattingParams whole) {
            reply(request, whole.getTextDocument(), LspFindings::layout);
        } else {
            fail(request, ResponseErrorCode.MethodNotFound, "\"" + method + "\" is not offered");
        }
    }

    /** Applies a notification; returns false for one that is unknown or incomplete, which is ignored. */
    private boolean update(@Nullable Object params) {
        if (params instanceof DidOpenTextDocumentParams opened && opened.getTextDocument() != null) {
            return put(
                    opened.getTextDocument().getUri(), opened.getTextDocument().getText());
        } else if (params instanceof DidChangeTextDocumentParams changed && changed.getTextDocument() != null) {
            var changes = changed.getContentChanges();
            var last = changes == null || changes.isEmpty() ? null : changes.get(changes.size() - 1);
            return last != null && put(changed.getTextDocument().getUri(), last.getText());
        } else if (params instanceof DidCloseTextDocumentParams closed
                && closed.getTextDocument() != null
                && workspace.remove(closed.getTextDocument().getUri())) {
            publish(closed.getTextDocument().getUri(), List.of());
            return true;
        }
        return params instanceof DidSaveTextDocumentParams; // it may have had no file until now
    }

    private boolean put(@Nullable String uri, @Nullable String text) {
        if (uri == null || text == null) {
            return false;
        }
        workspace.put(uri, text);
        return true;
    }

    @SuppressWarnings("deprecation") // editors without workspace folders send only rootUri
    private InitializeResult initialize(InitializeParams params) {
        workspace.addRoot(params.getRootUri());
        if (params.getWorkspaceFolders() != null) {
            params.getWorkspaceFolders().forEach(folder -> workspace.addRoot(folder.getUri()));
        }
        hoverFormat = Optional.ofNullable(params.getCapabilities())
                .map(ClientCapabilities::getTextDocument)
                .map(TextDocumentClientCapabilities::getHover)
                .map(HoverCapabilities::getContentFormat)
                .flatMap(formats -> formats.stream()
                        .filter(format -> MarkupKind.MARKDOWN.equals(format) || MarkupKind.PLAINTEXT.equals(format))
                        .findFirst())
                .orElse(MarkupKind.PLAINTEXT);
        phase = Phase.RUNNING;
        ServerCapabilities capabilities = new ServerCapabilities();
        capabilities.setTextDocumentSync(TextDocumentSyncKind.Full);
        capabilities.setHoverProvider(true);
        capabilities.setDefinitionProvider(true);
        capabilities.setCodeActionProvider(true);
        capabilities.setDocumentFormattingProvider(true);
        return new InitializeResult(capabilities, new ServerInfo("omerta"));
    }

    private void publish(String uri, List<Diagnostic> diagnostics) {
        NotificationMessage message = new NotificationMessage();
        message.setMethod("textDocument/publishDiagnostics");
        message.setParams(new PublishDiagnosticsParams(uri, diagnostics));
        editor.consume(message);
    }

    /** Answers a question about an open document; the result is null for one that is not open. */
    private void reply(
            RequestMessage request,
            @Nullable TextDocumentIdentifier document,
            Function<OmtWorkspace.Document, @Nullable Object> question) {
        reply(
                request,
                document == null
                        ? null
                        : workspace.document(document.getUri()).map(question).orElse(null));
    }

    private void reply(RequestMessage request, @Nullable Object result) {
        ResponseMessage response = new ResponseMessage();
        response.setRawId(request.getRawId());
        response.setResult(result);
        editor.consume(response);
    }

    private void fail(RequestMessage request, ResponseErrorCode code, String why) {
        ResponseMessage response = new ResponseMessage();
        response.setRawId(request.getRawId());
        response.setError(new ResponseError(code, why, null));
        editor.consume(response);
    }
}
