package io.omerta.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.node.config.ConfigKey;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.container.ContainerStart;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.host.HostClock;
import io.omerta.node.machine.Image;
import io.omerta.node.machine.ImageStore;
import io.omerta.node.ops.EventLog;
import io.omerta.node.service.RunningNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A node on loopback that has no peers and provides no VMs. */
public record LoneNode(NodeFolder folder) {
    public static LoneNode create(Path root) throws IOException {
        assertEquals(0, Omerta.run(Transcript.ofFiles().terminal(), "node", "create", "--data", root.toString()));
        NodeFolder folder = new NodeFolder(root);
        Files.writeString(folder.config(), "listen: {address: 127.0.0.1, port: 0}\nadmin: {http: off}\n");
        return new LoneNode(folder);
    }

    public RunningNode start() {
        return RunningNode.start(new RunningNode.Start(
                folder,
                NodeConfig.read(folder.config()),
                null,
                HostClock.system(),
                new EventLog(System.err, ConfigKey.LogLevel.ERROR, ConfigKey.LogFormat.TEXT)));
    }

    /** Stores an image that cannot boot. */
    public void addImage(String name, boolean isCached) throws IOException {
        ImageStore store = new ImageStore(folder.images());
        List<Image.Part> parts = new ArrayList<>();
        for (Image.Role role : List.of(Image.Role.KERNEL, Image.Role.INITRAMFS, Image.Role.ROOT)) {
            parts.add(store.add(role, Files.writeString(folder.root().resolveSibling("part"), name + role)));
        }
        store.name(name, new Image(parts), ContainerStart.NONE, isCached);
    }
}
