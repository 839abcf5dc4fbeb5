package io.omerta.cli.maelstrom;

import io.omerta.node.machine.Languages;
import java.nio.file.Path;
import java.util.List;

class JavaScriptNodesIT extends ExampleNodes {
    @Override
    protected List<String> command(String workload) throws Exception {
        Languages.requireNodeJs();
        return List.of(Path.of("examples/maelstrom/javascript", workload.replace('-', '_') + ".js")
                .toAbsolutePath()
                .toString());
    }
}
