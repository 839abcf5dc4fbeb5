package io.omerta.node.rent;

import java.io.IOException;

/** Receives the progress of a request. */
@FunctionalInterface
public interface ProgressListener {
    /** @throws IOException if the client has disconnected */
    void line(String text) throws IOException;
}
