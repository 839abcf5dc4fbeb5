package io.omerta.scenarios.program;

/** A child process, on loan from the pool. */
final class PooledProcess implements Responder {
    private final long timeoutNanos;
    private ProgramProcess process;

    /** @param mustBeNew whether it may not have served another replication */
    PooledProcess(Launch launch, long timeoutNanos, boolean mustBeNew) {
        this.timeoutNanos = timeoutNanos;
        this.process = mustBeNew ? ProcessPool.SHARED.start(launch) : ProcessPool.SHARED.borrow(launch);
    }

    @Override
    public byte[] reset(byte[] event, boolean isProbe, boolean showsErrors) throws NoAnswer {
        boolean isReused = process.hasAnswered();
        process.errors.restart();
        try {
            byte[] answer = isProbe ? process.probe(event, timeoutNanos) : ask(event);
            process.errors.afterReset(!isReused, showsErrors);
            return answer;
        } catch (NoAnswer failure) {
            if (!isReused) {
                throw failure;
            }
            // A program may exit after "end".
            ProgramProcess ended = process;
            process = ProcessPool.SHARED.start(ended.launch);
            ProcessPool.SHARED.release(ended);
            return reset(event, isProbe, showsErrors);
        }
    }

    @Override
    public byte[] ask(byte[] event) throws NoAnswer {
        return process.ask(event, timeoutNanos);
    }

    @Override
    public void requireOneLine() {
        process.requireOneLine();
    }

    @Override
    public String printed() {
        return process.errors.take();
    }

    @Override
    public String describe(Exception failure, byte[] event) {
        return describe(failure, event, process.line());
    }

    /** @param answer the start of that to the event */
    String describe(Exception failure, byte[] event, String answer) {
        return failure.getMessage() + "\n  event: " + Excerpt.of(event, 0)
                + (failure instanceof NoAnswer && answer.isEmpty() ? "" : "\n  line:  " + answer)
                + "\n  " + process.errors.describe();
    }

    boolean isTimedOut() {
        return process.isTimedOut();
    }

    @Override
    public void kill() {
        process.kill();
    }

    @Override
    public void close() {
        ProcessPool.SHARED.release(process);
    }
}
