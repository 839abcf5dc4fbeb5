package io.omerta.node.platform;

/** Port: what the computer is doing besides running the node. */
public interface HostSensors {
    /** False on a computer without a battery. */
    boolean isOnBattery();

    /** The share of all processors, 0 to 100, that other programs than the node and its VMs have used since the last call. */
    double otherLoadPercent();
}
