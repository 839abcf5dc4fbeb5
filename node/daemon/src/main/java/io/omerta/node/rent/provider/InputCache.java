package io.omerta.node.rent.provider;

import io.omerta.node.file.FileTrouble;
import io.omerta.node.machine.Image;
import io.omerta.node.machine.ImageStore;
import io.omerta.node.machine.Order;
import io.omerta.node.rent.offer.InputNotes;
import io.omerta.node.rent.offer.InputNotes.Outcome;
import io.omerta.node.rent.offer.Note;
import io.omerta.node.rent.offer.PartFetch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The inputs that a provider keeps for consumers that ask for it, within its owner's quota. They are fetched, stored and expire like
 * the parts of images, but each for one consumer. No trouble with them costs a reservation: the consumer then sends them to the VM.
 * Guarded by its {@link ProviderService}, except for {@link Request#fetch}.
 */
final class InputCache {
    private static final int LOCKS = 64;

    private final ImageStore images;
    private final PartFetch parts;
    private final Capacity capacity;

    /** Of two reservations that find an entry damaged, the second must not delete what the first has fetched since. */
    private final List<Object> checking =
            Stream.generate(Object::new).limit(LOCKS).toList();

    /** A quota that the entries are known to fit. */
    private long fittedBytes = Long.MAX_VALUE;

    InputCache(ImageStore images, PartFetch parts, Capacity capacity) {
        this.images = images;
        this.parts = parts;
        this.capacity = capacity;
    }

    /** The inputs of one reservation. */
    final class Request {
        private final Order order;
        private volatile String refusal;
        private volatile @Nullable Outcome outcome;

        private Request(Order order, String refusal) {
            this.order = order;
            this.refusal = refusal;
            this.outcome = refusal.isEmpty() ? null : Outcome.REFUSED;
        }

        /** The order, with its inputs if there is room for them. */
        Order order() {
            return order;
        }

        /** @param progress is told the bytes of the image and the inputs together */
        void fetch(PartFetch.Progress progress) {
            if (order.inputs().isEmpty()) {
                return;
            }
            Image.Part part = order.inputs().get();
            ImageStore own = images.inputsOf(order.consumer());
            try {
                Outcome due = check(own.file(part), part);
                parts.one(
                        order.consumer(),
                        part,
                        own,
                        bytes -> progress.accept(order.image().bytes() + bytes));
                outcome = due;
            } catch (IOException e) {
                refusal = "they cannot be stored there: " + FileTrouble.reason(e);
                outcome = Outcome.REFUSED;
            }
        }

        /** Adds the outcome to the state of the reservation, once there is one. */
        Note describe(Note state) {
            Outcome known = outcome;
            return known == null ? state : InputNotes.answer(state, known, refusal);
        }
    }

    /** Deletes an entry that is damaged; gives the outcome that fetching will have. */
    private Outcome check(Path file, Image.Part part) throws IOException {
        synchronized (checking.get(Math.floorMod(file.hashCode(), LOCKS))) {
            if (!Files.exists(file)) {
                return Outcome.STORED;
            }
            try {
                if (Files.size(file) == part.bytes() && ImageStore.hash(file).equals(part.hash())) {
                    return Outcome.FOUND;
                }
            } catch (IOException unreadable) {
                if (Thread.currentThread().isInterrupted()) {
                    throw unreadable; // a cancelled reservation says nothing about the file
                }
            }
            Files.deleteIfExists(file);
            return Outcome.REPLACED;
        }
    }

    /**
     * Makes room for the inputs that a reservation names, if it names any.
     *
     * @param order has been admitted
     * @param promised the other VMs, whose inputs stay
     */
    Request admit(Order order, Note reservation, List<Order> promised, long quotaBytes) {
        Optional<Image.Part> asked = InputNotes.asked(reservation);
        if (asked.isEmpty()) {
            return new Request(order, "");
        }
        Order whole = order.with(asked.get());
        String refusal = makeRoom(whole, asked.get().bytes(), promised, quotaBytes);
        return new Request(refusal.isEmpty() ? whole : order, refusal);
    }

    /** No reason tells what other consumers have here. */
    private String makeRoom(Order order, long bytes, List<Order> promised, long quotaBytes) {
        long bytesMax = Math.min(quotaBytes, Image.PART_BYTES_MAX);
        if (quotaBytes == 0) {
            return "it keeps no inputs, which its owner can change with machines.input_cache";
        }
        if (bytes < 1 || bytes > bytesMax) {
            return "it keeps inputs of at most " + (bytesMax >> 20) + " MiB";
        }
        List<Order> all = new ArrayList<>(promised);
        all.add(order);
        if (sum(needed(all)) > quotaBytes) {
            return "its cache has no room now";
        }
        if (!capacity.makeRoom(order, promised, images).isEmpty()) {
            return "its disk is full";
        }
        try {
            fittedBytes = Math.max(fittedBytes, quotaBytes);
            boolean unused = drop(all, quotaBytes);
            return "";
        } catch (IOException e) {
            return "its cache cannot be cleared: " + FileTrouble.reason(e);
        }
    }

    /** Drops what a lowered quota no longer allows. Cheap while the quota stays the same. */
    void fit(List<Order> promised, long quotaBytes) {
        try {
            if (quotaBytes < fittedBytes && drop(promised, quotaBytes)) {
                fittedBytes = quotaBytes;
            }
        } catch (IOException e) {
            // Tried again at the next call; a consumer that needs the room is told.
        }
    }

    /**
     * Drops entries that no order needs until all fit, and gives whether they do. The consumer that holds most loses its least
     * recently used entry first, so that one with large inputs does not displace everybody else's.
     */
    private boolean drop(List<Order> orders, long quotaBytes) throws IOException {
        Map<Path, Long> needed = needed(orders);
        Map<String, Long> held = new TreeMap<>();
        Map<String, List<Path>> spare = new TreeMap<>();
        orders.stream()
                .map(Order::consumer)
                .distinct()
                .forEach(consumer -> held.put(
                        consumer.toHex(),
                        sum(needed(orders.stream()
                                .filter(order -> order.consumer().equals(consumer))
                                .toList()))));
        images.inputs().forEach((consumer, files) -> files.stream()
                .filter(file -> !needed.containsKey(file))
                .forEach(file -> {
                    spare.computeIfAbsent(consumer, any -> new ArrayList<>()).add(file);
                    held.merge(consumer, file.toFile().length(), Long::sum);
                }));
        while (sum(held) > quotaBytes) {
            Optional<Map.Entry<String, List<Path>>> largest = spare.entrySet().stream()
                    .filter(each -> !each.getValue().isEmpty())
                    .max(Comparator.comparingLong(each -> held.getOrDefault(each.getKey(), 0L)));
            if (largest.isEmpty()) {
                return false;
            }
            Path oldest = largest.get().getValue().remove(0);
            held.merge(largest.get().getKey(), -oldest.toFile().length(), Long::sum);
            Files.deleteIfExists(oldest);
        }
        return true;
    }

    /** The entries of some orders with their sizes, whether they have arrived or not. */
    private Map<Path, Long> needed(List<Order> orders) {
        Map<Path, Long> needed = new TreeMap<>();
        for (Order order : orders) {
            order.inputs()
                    .ifPresent(part -> needed.merge(order.inputsFile(images).orElseThrow(), part.bytes(), Math::max));
        }
        return needed;
    }

    private static long sum(Map<?, Long> bytes) {
        return bytes.values().stream().mapToLong(Long::longValue).sum();
    }
}
