package io.omerta.node.rent.shell;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.omerta.node.api.NoAnswerException;
import io.omerta.node.rent.VmLostException;
import io.omerta.node.rent.socket.DeskClient;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Watches over one command or transfer, and cuts its connections when the node is frozen or says that the VM is lost, or when the VM overruns the
 * call's time limit. Without that, a connection to a silent VM just stands still. For use by several threads.
 */
public final class VmCall implements AutoCloseable {
    /** Longer than the node takes to call a silent VM lost, so that the error names a silence that began within the limit. */
    static final long OVERRUN_SECONDS = 40;

    private static final long LOOK_MILLIS = 1_000;
    private static final long EXPLAIN_MILLIS = 200;

    private final Callable<JsonNode> list;
    private final LongSupplier clockNanos;
    private final String id;
    private final long limitSeconds;
    private final Consumer<String> say;
    private final long beganNanos;
    private final List<Runnable> cuts = new ArrayList<>();
    private String loss = "";
    private boolean isClosed;
    private volatile boolean toldSilence;

    VmCall(Callable<JsonNode> list, LongSupplier clockNanos, String id, long limitSeconds, Consumer<String> say) {
        this.list = list;
        this.clockNanos = clockNanos;
        this.id = id.toLowerCase(Locale.ROOT);
        this.limitSeconds = limitSeconds;
        this.say = say;
        this.beganNanos = clockNanos.getAsLong();
    }

    /**
     * @param id of the VM, or its start
     * @param limitSeconds after which the VM has to end the call; 0 for no limit
     * @param say is told, on another thread, when the VM falls silent and when it is back
     */
    public static VmCall begin(Path socket, String id, long limitSeconds, Consumer<String> say) {
        VmCall call = new VmCall(() -> DeskClient.rented(socket), System::nanoTime, id, limitSeconds, say);
        Thread watch = new Thread(call::watch, "call on a VM");
        watch.setDaemon(true);
        watch.start();
        return call;
    }

    private void watch() {
        try {
            while (goesOnAfter(LOOK_MILLIS)) {
                JsonNode unused = look();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized boolean goesOnAfter(long millis) throws InterruptedException {
        long until = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        while (!isClosed && loss.isEmpty() && until - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, until - System.nanoTime());
        }
        return !isClosed && loss.isEmpty();
    }

    /** Asks the node once, acts on its answer, and returns the VM's entry. */
    JsonNode look() {
        JsonNode vm = entry();
        long seconds = TimeUnit.NANOSECONDS.toSeconds(clockNanos.getAsLong() - beganNanos);
        if (vm.has("lost")) {
            lose(DeskClient.printable(vm.get("lost").asText()));
        } else if (limitSeconds > 0 && seconds - limitSeconds >= OVERRUN_SECONDS) {
            lose("the VM " + id + " has not ended a command " + OVERRUN_SECONDS + " s after its time limit of "
                    + limitSeconds + " s, so the command may still run. "
                    + (vm.has("paused_because")
                            ? "The VM is paused: " + vm.get("paused_because").asText()
                            : "Release the VM, unless it is only overloaded"));
        } else if (vm.has("silent_seconds") != toldSilence) {
            toldSilence = !toldSilence;
            say.accept("the VM " + id
                    + (toldSilence
                            ? " has not answered for " + vm.get("silent_seconds") + " s; waiting for it"
                            : " answers again"));
        }
        return vm;
    }

    private JsonNode entry() {
        try {
            return list.call()
                    .valueStream()
                    .filter(vm -> vm.path("id").asText().startsWith(id)
                            || id.startsWith(vm.path("id").asText()))
                    .findFirst()
                    .orElse(MissingNode.getInstance());
        } catch (NoAnswerException e) {
            if (e.mayTakeEffect()) {
                lose("the VM " + id + " cannot be reached: " + e.getMessage());
            }
            return MissingNode.getInstance();
        } catch (Exception nodeIsGone) {
            return MissingNode.getInstance(); // which ends the call's connections too
        }
    }

    private void lose(String why) {
        List<Runnable> all;
        synchronized (this) {
            if (isClosed || !loss.isEmpty()) {
                return;
            }
            loss = why;
            all = List.copyOf(cuts);
            notifyAll();
        }
        all.forEach(Runnable::run);
    }

    /** Has something done when the VM is lost, or at once if it is already. */
    public void onLoss(Runnable cut) {
        synchronized (this) {
            if (loss.isEmpty()) {
                cuts.add(cut);
                return;
            }
        }
        cut.run();
    }

    /** @throws VmLostException if the call was cut */
    public synchronized void requireUncut() {
        if (!loss.isEmpty()) {
            throw new VmLostException(loss);
        }
    }

    /**
     * To be called when a connection has broken. The node may hear of the VM's end only later, so this waits until the VM has either
     * answered again or is lost.
     *
     * @throws VmLostException if it is lost
     */
    public void explainBreak() throws InterruptedException {
        long brokeNanos = clockNanos.getAsLong();
        do {
            requireUncut();
            long millis = TimeUnit.NANOSECONDS.toMillis(clockNanos.getAsLong() - brokeNanos);
            JsonNode vm = look();
            if (vm.path("answered_millis_ago").asLong() <= millis || vm.has("paused_because")) {
                break;
            }
        } while (goesOnAfter(EXPLAIN_MILLIS));
        requireUncut();
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        notifyAll();
    }
}
