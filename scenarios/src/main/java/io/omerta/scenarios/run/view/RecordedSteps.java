package io.omerta.scenarios.run.view;

import io.omerta.reports.view.Recording;
import io.omerta.scenarios.workload.StepLog;

/** Puts the steps that a workload describes into a recording. */
public final class RecordedSteps implements StepLog {
    private final Recording recording;
    private int last = -1;

    public RecordedSteps(Recording recording) {
        this.recording = recording;
    }

    @Override
    public boolean admits(long nanos) {
        boolean keeps = recording.keeps(nanos);
        if (!keeps) {
            recording.leaveStepOut(nanos);
            last = -1;
        }
        return keeps;
    }

    @Override
    public boolean keepsContents() {
        return recording.keepsContents();
    }

    @Override
    public void add(Step step) {
        if (admits(step.nanos())) {
            last = recording.step(
                    step.nanos(),
                    step.node(),
                    step.session(),
                    step.role(),
                    step.cause(),
                    step.from(),
                    step.content(),
                    step.state(),
                    step.details());
        }
    }

    @Override
    public void fault(String text, long fromNanos, long untilNanos) {
        recording.mark(new Recording.Mark("fault", text, fromNanos, untilNanos));
    }

    @Override
    public void sent(int to, String kind, String content) {
        if (last >= 0) {
            recording.sent(last, to, kind, content);
        }
    }
}
