package io.omerta.cli.agent;

import io.modelcontextprotocol.common.McpTransportContext;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCNotification;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCRequest;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCResponse;
import io.modelcontextprotocol.modern.McpSchema;
import io.modelcontextprotocol.modern.McpSchema.Implementation;
import io.modelcontextprotocol.modern.McpSchema.MetaKeys;
import io.modelcontextprotocol.modern.server.McpRequestManager;
import io.modelcontextprotocol.modern.server.McpTransportResponse;
import io.modelcontextprotocol.spec.ProtocolVersions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Lets a server of the protocol's current version serve hosts of those that begin with a handshake. Tools are listed and called
 * alike in all. The library's own server for these versions does not hear that a call is cancelled.
 */
final class HandshakeVersions implements McpRequestManager {
    /** The newest first. */
    private static final List<String> VERSIONS = List.of(
            ProtocolVersions.MCP_2025_11_25,
            ProtocolVersions.MCP_2025_06_18,
            ProtocolVersions.MCP_2025_03_26,
            ProtocolVersions.MCP_2024_11_05);

    /** The only version with JSON-RPC batches: the one before does not list them, and the next has dropped them. */
    static final String WITH_BATCHES = ProtocolVersions.MCP_2025_03_26;

    private static final String META = "_meta";

    private final McpRequestManager server;
    private final Implementation self;
    private final String instructions;
    private volatile boolean takesBatches;

    HandshakeVersions(McpRequestManager server, Implementation self, String instructions) {
        this.server = server;
        this.self = self;
        this.instructions = instructions;
    }

    /** Gets each request in the host's order, before it is handled, since a batch may follow the handshake at once. */
    void note(JSONRPCRequest request) {
        if (McpSchema.METHOD_INITIALIZE.equals(request.method())) {
            takesBatches = WITH_BATCHES.equals(fields(request.params()).get("protocolVersion"));
        }
    }

    boolean takesBatches() {
        return takesBatches;
    }

    /** Not the handshake, nor a request that names a version of its own, as only later versions do. */
    static boolean mayBeInBatch(JSONRPCRequest request) {
        return !McpSchema.METHOD_INITIALIZE.equals(request.method())
                && !fields(fields(request.params()).get(META)).containsKey(MetaKeys.PROTOCOL_VERSION);
    }

    @Override
    public Mono<McpTransportResponse> handle(McpTransportContext context, JSONRPCRequest request) {
        Map<Object, Object> parameters = fields(request.params());
        Map<Object, Object> meta = fields(parameters.get(META));
        if (meta.containsKey(MetaKeys.PROTOCOL_VERSION)) {
            return server.handle(context, request);
        }
        return switch (request.method()) {
            case McpSchema.METHOD_INITIALIZE -> answer(request, greeting(parameters.get("protocolVersion")));
            case "ping" -> answer(request, Map.of());
            default -> {
                meta.put(MetaKeys.PROTOCOL_VERSION, McpSchema.LATEST_PROTOCOL_VERSION);
                meta.put(MetaKeys.CLIENT_CAPABILITIES, Map.of());
                parameters.put(META, meta);
                yield server.handle(context, new JSONRPCRequest(request.method(), request.id(), parameters));
            }
        };
    }

    private Map<String, Object> greeting(@Nullable Object wanted) {
        return Map.of(
                "protocolVersion",
                wanted instanceof String version && VERSIONS.contains(version) ? version : VERSIONS.get(0),
                "capabilities",
                Map.of("tools", Map.of()),
                "serverInfo",
                self,
                "instructions",
                instructions);
    }

    private static Mono<McpTransportResponse> answer(JSONRPCRequest request, Object result) {
        return Mono.just(McpTransportResponse.result(JSONRPCResponse.result(request.id(), result)));
    }

    /** A copy of those of a JSON object; anything else has none. */
    private static Map<Object, Object> fields(@Nullable Object json) {
        return json instanceof Map<?, ?> fields ? new HashMap<>(fields) : new HashMap<>();
    }

    @Override
    public Mono<McpTransportResponse> handleBlocking(McpTransportContext context, JSONRPCRequest request) {
        return handle(context, request);
    }

    @Override
    public Mono<Void> handleNotification(McpTransportContext context, JSONRPCNotification notification) {
        return server.handleNotification(context, notification);
    }
}
