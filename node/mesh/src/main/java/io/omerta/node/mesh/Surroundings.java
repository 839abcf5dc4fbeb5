package io.omerta.node.mesh;

/** Port: what a mesh cannot compute. A test gives it numbers from a seed. */
public interface Surroundings {
    /** Fills an array with bytes that nobody can guess. */
    void random(byte[] bytes);

    /** Milliseconds since 1970: for what expires, and never for timers. */
    long epochMillis();
}
