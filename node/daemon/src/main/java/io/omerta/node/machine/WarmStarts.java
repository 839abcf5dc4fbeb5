package io.omerta.node.machine;

import io.omerta.node.platform.Architecture;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Decides which VMs start from a {@link SavedState}, and keeps one for each shape of VM. Only the provider's own small image is saved,
 * with or without a root disk. The first VM of a shape boots that blank guest in place of its own. For use by several threads.
 */
final class WarmStarts implements AutoCloseable {
    static final int STATES_MAX = 4;

    /** Renters choose shapes, so what is remembered of them is bounded. */
    private static final int UNFIT_MAX = 64;

    /** All that must be the same in a state and in the VM that starts from it. */
    record Shape(
            List<Image.Part> boot,
            int cpus,
            long mebibytes,
            boolean hasRoot,
            boolean hasScratch,
            boolean hasInputs,
            Accelerator accelerator) {
        /** Empty if such a VM has to boot. */
        static Optional<Shape> of(Order order, ImageStore images, Accelerator accelerator) throws IOException {
            if (order.image().architecture() != Architecture.AMD64 || accelerator == Accelerator.HVF) {
                return Optional.empty();
            }
            return DefaultImage.find(images, Architecture.AMD64)
                    .filter(own -> order.image().parts().containsAll(own.parts()))
                    .map(own -> new Shape(
                            own.parts(),
                            order.size().cpus(),
                            order.size().mebibytes(),
                            order.image().part(Image.Role.ROOT).isPresent(),
                            order.size().scratchBytes() > 0,
                            order.inputsFile(images).filter(Files::isReadable).isPresent(),
                            accelerator));
        }
    }

    /** One VM that is to start. */
    interface Vm {
        /** Boots a blank guest in its place, and saves that. */
        SavedState save() throws IOException;

        /** Returns when the guest answers. */
        void restore(SavedState state) throws IOException;

        /** @throws IOException if nobody wants it any more, which is no fault of a state */
        void requireWanted() throws IOException;
    }

    private final Consumer<String> warn;
    private final Map<Shape, SavedState> states = new LinkedHashMap<>(16, 0.75f, true);
    private final Set<Shape> saving = new HashSet<>();
    private final Set<Shape> unfit = new HashSet<>();

    WarmStarts(Consumer<String> warn) {
        this.warn = warn;
    }

    /** Returns false if the VM has to boot after all. */
    boolean start(Shape shape, Vm vm) throws IOException {
        SavedState known = known(shape);
        if (known != null) {
            try {
                vm.restore(known);
                return true;
            } catch (IOException outdated) { // as after an upgrade of QEMU
                vm.requireWanted();
                forget(shape, known);
            }
        }
        return maySave(shape) && startAnew(shape, vm);
    }

    private boolean startAnew(Shape shape, Vm vm) throws IOException {
        SavedState state = null;
        try {
            state = vm.save();
            vm.restore(state);
            keep(shape, state);
            return true;
        } catch (IOException e) {
            if (state != null) {
                state.close();
            }
            vm.requireWanted();
            giveUp(shape);
            warn.accept("VMs with " + shape.mebibytes()
                    + " MiB boot each time until the node restarts, because a saved state does not work: "
                    + String.valueOf(e.getMessage()).split("; its console|\n", 2)[0]);
            return false;
        } finally {
            synchronized (this) {
                saving.remove(shape);
            }
        }
    }

    private synchronized @Nullable SavedState known(Shape shape) {
        return states.get(shape);
    }

    /** A VM does not wait for another's blank guest, which may be cancelled. */
    private synchronized boolean maySave(Shape shape) {
        return !unfit.contains(shape) && unfit.size() < UNFIT_MAX && saving.add(shape);
    }

    private synchronized void giveUp(Shape shape) {
        unfit.add(shape);
    }

    private synchronized void forget(Shape shape, SavedState state) {
        states.remove(shape, state);
        state.close();
    }

    private synchronized void keep(Shape shape, SavedState state) {
        Optional.ofNullable(states.put(shape, state)).ifPresent(SavedState::close);
        if (states.size() > STATES_MAX) {
            Map.Entry<Shape, SavedState> oldest = states.entrySet().iterator().next();
            forget(oldest.getKey(), oldest.getValue());
        }
    }

    @Override
    public synchronized void close() {
        states.values().forEach(SavedState::close);
        states.clear();
    }
}
