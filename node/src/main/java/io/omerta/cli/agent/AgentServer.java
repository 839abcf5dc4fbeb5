package io.omerta.cli.agent;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.modelcontextprotocol.json.McpJsonMapper;
import io.modelcontextprotocol.json.jackson2.JacksonMcpJsonMapper;
import io.modelcontextprotocol.modern.McpSchema.Implementation;
import io.modelcontextprotocol.modern.server.HmacRequestStateCodec;
import io.modelcontextprotocol.modern.server.McpServer;
import io.modelcontextprotocol.modern.server.RequestStateCodec;
import io.modelcontextprotocol.modern.server.feature.ToolsFeature;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.SecureRandom;
import java.util.List;

/** Serves one agent: the Model Context Protocol on two streams, until the first ends. */
public final class AgentServer {
    private static final int KEY_BYTES = 32;

    private final ToolCalls calls;
    private final HostConnection host;

    /** @param instructions what an agent should know of all tools together */
    public AgentServer(String version, String instructions, List<AgentTool> tools, InputStream in, OutputStream out) {
        McpJsonMapper json = new JacksonMcpJsonMapper(new JsonMapper());
        Implementation self = Implementation.builder("omerta", version).build();
        this.calls = new ToolCalls(tools);
        McpServer server = McpServer.builder()
                .serverInfo(self)
                .instructions(instructions)
                .jsonMapper(json)
                .requestStateCodec(stateCodec(json))
                .feature(ToolsFeature.ofAsync(calls))
                .build();
        this.host = new HostConnection(new HandshakeVersions(server, self, instructions), json, in, out);
    }

    /** No tool keeps a state with the host, but the library warns if it has no key for one. */
    private static RequestStateCodec stateCodec(McpJsonMapper json) {
        byte[] key = new byte[KEY_BYTES];
        new SecureRandom().nextBytes(key);
        return HmacRequestStateCodec.builder().key(key).jsonMapper(json).build();
    }

    public void serve() {
        host.serve();
        end();
    }

    /** Cancels what is being done, and lets it clean up. For any thread. */
    public void end() {
        host.close();
        calls.awaitEnd();
    }
}
