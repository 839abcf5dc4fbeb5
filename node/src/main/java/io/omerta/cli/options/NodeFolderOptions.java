package io.omerta.cli.options;

import io.omerta.node.folder.NodeFolder;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** Which node a command is about. */
public final class NodeFolderOptions {
    @Option(
            names = "--data",
            paramLabel = "DIR",
            defaultValue = "${env:OMERTA_DATA:-${sys:user.home}/.omerta}",
            description = "Folder of the node (default: OMERTA_DATA, or .omerta in the home folder).")
    private Path data = Path.of("");

    public NodeFolder folder() {
        return new NodeFolder(data.toAbsolutePath().normalize());
    }
}
