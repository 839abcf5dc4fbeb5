package io.omerta.protocol.v3.exchange;

/**
 * What reconciliation has brought since the node last had none under way. Statements come oldest first.
 *
 * @param reachedMillis about when the last of them was signed
 */
public record Download(long statements, long reachedMillis) {
    static final Download NONE = new Download(0, 0);
}
