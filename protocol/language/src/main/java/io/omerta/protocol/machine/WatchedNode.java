package io.omerta.protocol.machine;

/** A condition whose every result is told to an observer. */
final class WatchedNode extends TruthNode {
    private final Node condition;
    private final ConditionWatch.Observer observer;

    WatchedNode(Node condition, ConditionWatch.Observer observer) {
        super(condition.span);
        this.condition = condition;
        this.observer = observer;
    }

    @Override
    boolean truth(Frame frame) {
        boolean isTrue = false;
        try {
            isTrue = condition.truth(frame);
            return isTrue;
        } finally {
            observer.evaluated(isTrue);
        }
    }
}
