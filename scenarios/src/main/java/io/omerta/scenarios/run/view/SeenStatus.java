package io.omerta.scenarios.run.view;

import io.omerta.reports.view.Recording;
import io.omerta.reports.view.Recording.Status;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.NodeLifecycle;

/** Records when nodes crash, restart, pause and resume. */
record SeenStatus(Network network, Recording recording) implements NodeLifecycle {
    @Override
    public void onCrash(int node, boolean durableStateLost) {
        note(node, durableStateLost ? "crashes, disk lost" : "crashes");
    }

    @Override
    public void onRestart(int node) {
        note(node, "restarts");
    }

    @Override
    public void onPause(int node) {
        note(node, "pauses");
    }

    @Override
    public void onResume(int node) {
        note(node, "resumes");
    }

    private void note(int node, String text) {
        Status status = network.isAwake(node) ? Status.UP : network.isUp(node) ? Status.PAUSED : Status.CRASHED;
        recording.status(network.kernel().now(), node, status, text);
    }
}
