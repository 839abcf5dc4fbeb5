package io.omerta.cli.doctor;

import io.omerta.cli.terminal.Terminal;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.machine.DefaultImage;
import io.omerta.node.machine.Emulation;
import io.omerta.node.machine.GuestTrial;
import io.omerta.node.machine.Image;
import io.omerta.node.machine.ImageStore;
import io.omerta.node.machine.MachineTrial;
import io.omerta.node.machine.QemuCheck;
import io.omerta.node.machine.Scopes;
import io.omerta.node.machine.SmallImage;
import io.omerta.node.rent.socket.DeskClient;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Whether this computer can rent out machines. Who does not want that, misses nothing. */
public final class RentingCheck {
    private static final String NAME = "renting out";
    private static final String GUEST = "guest";
    private static final String IMAGE = "small";

    private RentingCheck() {}

    /** @param node whose small image is booted, if it has one */
    public static List<MachineCheck> checks(Terminal terminal, NodeFolder node) {
        QemuCheck found;
        try {
            found = QemuCheck.find();
        } catch (QemuCheck.ProbeException e) {
            return List.of(new MachineCheck(NAME, MachineCheck.Status.WARN, String.valueOf(e.getMessage()), ""));
        } catch (IOException e) {
            return List.of(new MachineCheck(
                    NAME, MachineCheck.Status.OK, "not possible here; only providers need it: " + e.getMessage(), ""));
        }
        Scopes scopes = Scopes.find();
        return Stream.concat(Stream.of(confinement(found, scopes)), guest(terminal, found, scopes, node).stream())
                .toList();
    }

    private static MachineCheck confinement(QemuCheck found, Scopes scopes) {
        return found.weakness().isEmpty()
                ? new MachineCheck(
                        NAME,
                        MachineCheck.Status.OK,
                        "QEMU " + found.version() + ", confined; " + scopes.description(),
                        "")
                : new MachineCheck(
                        NAME,
                        MachineCheck.Status.WARN,
                        "QEMU " + found.version() + "; " + scopes.description() + "; VMs would run unconfined",
                        found.weakness().orElseThrow());
    }

    private static List<MachineCheck> guest(Terminal terminal, QemuCheck found, Scopes scopes, NodeFolder node) {
        try {
            if (Files.isDirectory(node.images())) {
                ImageStore images = new ImageStore(node.images());
                Optional<Image> image =
                        images.find(IMAGE).filter(small -> small.architecture() == found.architecture());
                image = image.isPresent() ? image : DefaultImage.find(images, found.architecture());
                if (image.isPresent()) {
                    terminal.err().println("booting a guest, which may take half a minute...");
                    GuestTrial.Result trial = GuestTrial.run(found, scopes, images, image.get());
                    return List.of(speed(trial.summary(), trial.emulation(), ""));
                }
            }
        } catch (IOException e) {
            return List.of(new MachineCheck(
                    GUEST,
                    MachineCheck.Status.WARN,
                    "none boots from the image \"" + IMAGE + "\", which \"omerta machine image make\" rebuilds: "
                            + DeskClient.printable(String.valueOf(e.getMessage())),
                    ""));
        }
        MachineCheck guest = speed(
                "none was booted, for " + node.root() + " has no image",
                MachineTrial.emulation(found),
                "after " + (Files.exists(node.config()) ? "" : "\"omerta node create\" and ")
                        + "\"omerta machine image make\" this check boots one");
        return SmallImage.obstacle(found.architecture())
                .map(why -> List.of(guest, new MachineCheck("default image", MachineCheck.Status.WARN, why, "")))
                .orElse(List.of(guest));
    }

    private static MachineCheck speed(String detail, Optional<Emulation> emulation, String next) {
        return emulation
                .map(slow -> new MachineCheck(
                        GUEST,
                        MachineCheck.Status.WARN,
                        detail + "; " + slow.detail(),
                        slow.remedy() + (next.isEmpty() ? "" : "; " + next)))
                .orElse(new MachineCheck(GUEST, MachineCheck.Status.OK, detail, next));
    }
}
