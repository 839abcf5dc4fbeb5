package io.omerta.node.machine;

import io.omerta.node.platform.Architecture;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.CanonicalEncoder;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** What a machine starts from: files that are known by their SHA-256, so that it does not matter who has them. */
public record Image(List<Part> parts, Architecture architecture) {
    /** What a part is for. */
    public enum Role {
        KERNEL,
        INITRAMFS,
        /** A file system, read-only; what the machine changes stays in its memory. */
        ROOT,
        /** A cloud image: a whole disk as qcow2, with its own boot loader and cloud-init. It is an image's only part. */
        CLOUD,
        /** The archive of a job's inputs. It is stored and fetched like the other parts, but belongs to no image. */
        INPUTS
    }

    /**
     * One file.
     *
     * @param hash SHA-256 of its content
     */
    public record Part(Role role, Hash hash, long bytes) {
        /** What it belongs to, for messages. */
        public String whole() {
            return role == Role.INPUTS ? "input archive" : "image";
        }
    }

    /** More is no image but an attempt to fill a disk. */
    public static final long PART_BYTES_MAX = 8L << 30;

    private static final List<List<Role>> KINDS = List.of(
            List.of(Role.KERNEL, Role.INITRAMFS), List.of(Role.KERNEL, Role.INITRAMFS, Role.ROOT), List.of(Role.CLOUD));

    public Image {
        parts = List.copyOf(parts);
        List<Role> roles = parts.stream().map(Part::role).sorted().toList();
        if (!KINDS.contains(roles)) {
            throw new IllegalArgumentException(
                    "an image has one kernel, one initramfs and at most one root, or is one cloud image");
        }
        if (parts.stream().anyMatch(part -> part.bytes() < 1 || part.bytes() > PART_BYTES_MAX)) {
            throw new IllegalArgumentException("a part of an image has 1 byte to 8 GiB");
        }
    }

    /** An image for amd64. */
    public Image(List<Part> parts) {
        this(parts, Architecture.AMD64);
    }

    public Optional<Part> part(Role role) {
        return parts.stream().filter(part -> part.role() == role).findFirst();
    }

    /** The SHA-256 that stands for a machine of this image and a size. */
    public ByteString digest(MachineSize size) {
        List<Value> values = new ArrayList<>();
        parts.stream().sorted(Comparator.comparing(Part::role)).forEach(part -> values.add(part.hash()));
        values.addAll(List.of(
                new Value.Int(size.cpus()), new Value.Int(size.memoryBytes()), new Value.Int(size.scratchBytes())));
        return ByteString.of(ImageStore.sha256().digest(CanonicalEncoder.encode(ValueList.of(values))));
    }

    public boolean isCloud() {
        return part(Role.CLOUD).isPresent();
    }

    public long bytes() {
        return parts.stream().mapToLong(Part::bytes).sum();
    }
}
