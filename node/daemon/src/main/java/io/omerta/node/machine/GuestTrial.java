package io.omerta.node.machine;

import io.omerta.node.tunnel.Tunnels;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Boots an image as a rented machine would be, confined and limited alike, until its card answers. An accelerator that runs a few
 * instructions may still not boot Linux. What comes of it is remembered for the nodes of this user.
 */
public final class GuestTrial {
    private static final MachineSize SIZE = new MachineSize(1, 192L << 20);

    /** Nobody has its secret, and nobody is to log in. */
    private static final String NO_KEY = "A".repeat(68);

    private GuestTrial() {}

    /**
     * Gives how machines run here, in words.
     *
     * @throws IOException if the guest does not come up, with the end of its console
     */
    public static String speed(QemuCheck check, Scopes scopes, ImageStore images, Image image) throws IOException {
        QemuMachines.Speed speed =
                boot(check, scopes, Accelerator.Choice.ofUser(), Accelerator.present(), images, image);
        String booted = String.format(Locale.ROOT, "a guest has booted in %.1f s; VMs run ", speed.bootMillis() / 1e3);
        return booted
                + (speed.accelerator().equals(Accelerator.TCG.word())
                        ? MachineTrial.emulated()
                        : "at full speed (" + speed.accelerator().toUpperCase(Locale.ROOT) + ")");
    }

    /** @param quick is tried first */
    static QemuMachines.Speed boot(
            QemuCheck check,
            Scopes scopes,
            Accelerator.Choice choice,
            Accelerator quick,
            ImageStore images,
            Image image)
            throws IOException {
        byte[] name = new byte[Hash.BYTES];
        new SecureRandom().nextBytes(name);
        Hash session = Hash.of(name);
        Order order = new Order(PeerId.of(name), SIZE, image, NO_KEY, Order.ALONE);
        Path folder = Files.createTempDirectory("omerta-trial-");
        try (Tunnels nowhere = new Tunnels((to, message) -> {})) {
            QemuMachines machines = new QemuMachines(check, scopes, choice, nowhere, images, any -> Optional.of(order));
            try {
                return machines.trial(session, folder, quick);
            } finally {
                machines.remove(session, folder);
            }
        } finally {
            for (String socket : List.of("nic", "qmp")) {
                Files.deleteIfExists(folder.resolve(socket));
            }
            Files.delete(folder);
        }
    }
}
