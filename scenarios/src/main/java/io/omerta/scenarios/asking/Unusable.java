package io.omerta.scenarios.asking;

/** There is no answer, or it cannot be used. The message says why. */
public class Unusable extends Exception {
    private static final long serialVersionUID = 1;

    public Unusable(String message) {
        super(message);
    }
}
