package io.omerta.node.machine;

import io.omerta.node.guest.Addresses;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a consumer wants of a machine, and has been promised.
 *
 * @param sshKey the Base64 part of an Ed25519 key that may log in
 * @param number of the machine in the private network that it has a place in, or {@link #ALONE}
 * @param inputs a job's inputs that the provider keeps for this consumer, and attaches as a read-only disk
 * @param privateParts of the image, which the provider deletes with the consumer's last VM that uses them
 */
public record Order(
        PeerId consumer,
        MachineSize size,
        Image image,
        String sshKey,
        int number,
        Optional<Image.Part> inputs,
        Set<Hash> privateParts) {
    /** The serial number by which a guest finds the disk of its inputs. */
    public static final String INPUTS_SERIAL = "omerta-inputs";

    /** The machine has no neighbours. */
    public static final int ALONE = -1;

    private static final String KEY = "[A-Za-z0-9+/]{68}";

    public Order {
        privateParts = Set.copyOf(privateParts);
        if (!sshKey.matches(KEY)) {
            throw new IllegalArgumentException("an SSH key for a VM is the Base64 part of an Ed25519 key");
        }
        if (number < ALONE || number >= Addresses.MACHINES_MAX) {
            throw new IllegalArgumentException(
                    "a private network has at most " + Addresses.MACHINES_MAX + " VMs, from number 0 on");
        }
    }

    /** Without inputs and private parts. */
    public Order(PeerId consumer, MachineSize size, Image image, String sshKey, int number) {
        this(consumer, size, image, sshKey, number, Optional.empty(), Set.of());
    }

    public Order with(Image.Part archive) {
        return new Order(consumer, size, image, sshKey, number, Optional.of(archive), privateParts);
    }

    public Order withPrivate(Set<Hash> parts) {
        return new Order(consumer, size, image, sshKey, number, inputs, parts);
    }

    /** Where the parts of its image are, or will be. */
    public List<Path> imageFiles(ImageStore images) {
        return image.parts().stream().map(images.seenBy(this)::file).toList();
    }

    /** Where its inputs are, or will be. */
    public Optional<Path> inputsFile(ImageStore images) {
        return inputs.map(images.inputsOf(consumer)::file);
    }

    int address() {
        return Addresses.MACHINE + Math.max(0, number);
    }
}
