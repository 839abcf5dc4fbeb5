package io.omerta.node.devnet;

/** Something in a devnet did not happen, or otherwise than it should. The message is for people. */
public final class StepFailedException extends Exception {
    private static final long serialVersionUID = 1;

    public StepFailedException(String message) {
        super(message);
    }
}
