package io.omerta.node.rent.provider;

import io.omerta.node.file.FileTrouble;
import io.omerta.node.machine.Image;
import io.omerta.node.machine.ImageStore;
import io.omerta.node.machine.MachineSize;
import io.omerta.node.machine.Order;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * What a provider's computer can spare, whatever its owner offers.
 *
 * @param cpus of the largest machine
 * @param memoryBytes of all machines together
 * @param diskBytes what images and disks may still take
 */
public record Capacity(int cpus, long memoryBytes, LongSupplier diskBytes) {
    /** Of images that are only kept for the next time. */
    private static final int UNUSED_PARTS_MAX = 256;

    static Capacity ofThisComputer(ImageStore images) {
        return ofThisComputer(images::spareBytes);
    }

    /** A core and a quarter of the memory stay the owner's. */
    private static Capacity ofThisComputer(LongSupplier diskBytes) {
        return new Capacity(
                Math.max(1, Runtime.getRuntime().availableProcessors() - 1), PhysicalMemory.bytes() / 4 * 3, diskBytes);
    }

    /** Of this computer, without a disk. */
    public static MachineSize largestVm() {
        return ofThisComputer(() -> 0).stock(new MachineSize(Integer.MAX_VALUE, Long.MAX_VALUE), List.of());
    }

    /** As much of an offered size as can be had. */
    MachineSize limit(MachineSize offered) {
        return new MachineSize(Math.min(cpus, offered.cpus()), offered.memoryBytes(), offered.scratchBytes());
    }

    /**
     * What an offer can name: no more than this computer has when the machines that it has promised are gone. Consumers wait for
     * what is only taken, and pass over what is too small.
     */
    MachineSize stock(MachineSize offered, List<Order> promised) {
        long disks = promised.stream()
                .mapToLong(other -> other.size().spentDiskBytes())
                .sum();
        return offered.within(cpus, memoryBytes, diskBytes.getAsLong() + disks);
    }

    /** How many more of the smallest machines there is memory for. */
    long places(List<Order> promised) {
        return memoryLeft(promised) / new MachineSize(1, MachineSize.MEMORY_BYTES_MIN).spentBytes();
    }

    private long memoryLeft(List<Order> promised) {
        return Math.max(
                0,
                memoryBytes
                        - promised.stream()
                                .mapToLong(other -> other.size().spentBytes())
                                .sum());
    }

    /**
     * Why there is no room for another machine, with the figures; or an empty text.
     *
     * @param promised the others; each may yet fill its whole disk
     */
    String refusal(Order order, List<Order> promised, ImageStore images) {
        long memory = memoryLeft(promised);
        if (order.size().spentBytes() > memory) {
            return "it has " + (memory >> 20) + " MiB of memory left for VMs, and this one needs "
                    + (order.size().spentBytes() >> 20);
        }
        long disk = Math.max(
                0,
                diskBytes.getAsLong()
                        - promised.stream()
                                .mapToLong(other -> diskBytes(other, images))
                                .sum());
        long needed = diskBytes(order, images);
        return needed > disk
                ? "it has " + (disk >> 20) + " MiB of disk left, and this VM with its image needs "
                        + (((needed - 1) >> 20) + 1)
                : "";
    }

    /** What there would be without the images that none of these machines needs. */
    Capacity without(ImageStore images, List<Order> orders) {
        long unused = unused(images, orders).stream()
                .mapToLong(file -> file.toFile().length())
                .sum();
        return new Capacity(cpus, memoryBytes, () -> diskBytes.getAsLong() + unused);
    }

    private static List<Path> unused(ImageStore images, List<Order> orders) {
        List<Path> unused =
                new ArrayList<>(images.unused(orders.stream().map(Order::image).toList()));
        orders.forEach(order -> order.inputsFile(images).ifPresent(unused::remove));
        return unused;
    }

    /** Drops images and inputs of earlier machines, the oldest first, as far as another one needs their room; gives its {@link #refusal}. */
    String makeRoom(Order order, List<Order> promised, ImageStore images) {
        List<Order> all = new ArrayList<>(promised);
        all.add(order);
        String refusal = without(images, all).refusal(order, promised, images);
        if (!refusal.isEmpty()) {
            return refusal;
        }
        Deque<Path> unused = new ArrayDeque<>(unused(images, all));
        while (!unused.isEmpty()
                && (unused.size() > UNUSED_PARTS_MAX
                        || !refusal(order, promised, images).isEmpty())) {
            try {
                Files.deleteIfExists(unused.remove());
            } catch (IOException e) {
                return "an image cannot be dropped: " + FileTrouble.reason(e);
            }
        }
        return refusal(order, promised, images);
    }

    private static long diskBytes(Order order, ImageStore images) {
        return order.size().spentDiskBytes()
                + order.inputs()
                        .filter(part -> !images.inputsOf(order.consumer()).has(part))
                        .map(Image.Part::bytes)
                        .orElse(0L)
                + order.image().parts().stream()
                        .filter(part -> !images.seenBy(order).has(part))
                        .mapToLong(Image.Part::bytes)
                        .sum();
    }
}
