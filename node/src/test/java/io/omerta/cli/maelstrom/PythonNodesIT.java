package io.omerta.cli.maelstrom;

import io.omerta.node.machine.Languages;
import java.nio.file.Path;
import java.util.List;

class PythonNodesIT extends ExampleNodes {
    @Override
    protected List<String> command(String workload) throws Exception {
        Languages.requirePython();
        return List.of(Path.of("examples/maelstrom/python", workload.replace('-', '_') + ".py")
                .toAbsolutePath()
                .toString());
    }
}
