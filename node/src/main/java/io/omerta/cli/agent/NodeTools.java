package io.omerta.cli.agent;

import io.omerta.node.api.LedgerRequests;
import io.omerta.node.api.NodeRequests;
import io.omerta.node.api.Request;
import io.omerta.node.rent.socket.DeskClient;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** All tools that need the running node. None of them pays anybody but the provider of a VM, within the agents' limit. */
final class NodeTools {
    private NodeTools() {}

    /**
     * @param out the folder for the agent's files
     * @param shared the owner's saved images that the agent may use
     */
    static List<AgentTool> of(MachineTools rentals, Path socket, Path out, List<String> shared) {
        Map<String, AgentTool> tools = new LinkedHashMap<>();
        rentals.tools(socket, out).forEach(tool -> tools.put(tool.name(), tool));
        ImageTools images = new ImageTools(rentals, socket, shared);
        List.of("machine_rent", "swarm_run", "swarm_retry")
                .forEach(name -> tools.computeIfPresent(name, (same, tool) -> images.pulling(tool)));
        images.tools().forEach(tool -> tools.put(tool.name(), tool));
        JobOutputTools output = new JobOutputTools(socket, Objects.requireNonNull(tools.get("swarm_status")));
        tools.replaceAll((name, tool) -> name.startsWith("swarm_") ? output.withTable(tool) : tool);
        output.tools().forEach(tool -> tools.put(tool.name(), tool));
        return Stream.concat(
                        tools.values().stream().map(ToolAdvice::around),
                        Stream.of(
                                asking(
                                        socket,
                                        "node_status",
                                        "Whether the node is ready, its peers and its warnings.",
                                        new NodeRequests.Status()),
                                asking(
                                        socket,
                                        "node_wallet",
                                        "The balance and latest payments of the node's owner.",
                                        new LedgerRequests.Wallet())))
                .toList();
    }

    private static AgentTool asking(Path socket, String name, String description, Request request) {
        return new AgentTool(
                name,
                description,
                true,
                new ToolInput(),
                (arguments, say) -> DeskClient.ask(socket, request).toString());
    }
}
