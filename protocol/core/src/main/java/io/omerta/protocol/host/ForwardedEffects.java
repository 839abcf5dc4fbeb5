package io.omerta.protocol.host;

/** Passes on what a machine asks for; whoever wants something else to become of some of it says so in a subclass. */
public abstract class ForwardedEffects implements Effects {
    private final Effects next;

    protected ForwardedEffects(Effects next) {
        this.next = next;
    }

    @Override
    public void send(int to, byte[] payload) {
        next.send(to, payload);
    }

    @Override
    public void startTimer(long timer, long delayNanos) {
        next.startTimer(timer, delayNanos);
    }

    @Override
    public void cancelTimer(long timer) {
        next.cancelTimer(timer);
    }

    @Override
    public void append(byte[] entry) {
        next.append(entry);
    }

    @Override
    public boolean keepsEntries() {
        return next.keepsEntries();
    }

    @Override
    public void emit(String event, byte[] detail) {
        next.emit(event, detail);
    }
}
