package io.omerta.protocol.peer.v3;

/** The host's time of the present input. It may go back, which the node allows for. */
final class InputTime {
    private long millis;

    void set(long nowMillis) {
        millis = nowMillis;
    }

    long millis() {
        return millis;
    }

    long seconds() {
        return Math.floorDiv(millis, 1_000);
    }
}
