package io.omerta.cli.agent;

import java.util.List;

/** Finds a tool as an agent names it. */
final class Tools {
    private Tools() {}

    static AgentTool.Action action(List<AgentTool> tools, String name) {
        return tools.stream()
                .filter(tool -> tool.name().equals(name))
                .findFirst()
                .orElseThrow()
                .action();
    }
}
