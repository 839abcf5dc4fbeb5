package io.omerta.protocol.host;

/** Does nothing of what is asked for: a machine that takes its past again has had its effects. */
public record NoEffects() implements Effects {
    @Override
    public void send(int to, byte[] payload) {}

    @Override
    public void startTimer(long timer, long delayNanos) {}

    @Override
    public void cancelTimer(long timer) {}

    @Override
    public void append(byte[] entry) {}

    @Override
    public void emit(String event, byte[] detail) {}
}
