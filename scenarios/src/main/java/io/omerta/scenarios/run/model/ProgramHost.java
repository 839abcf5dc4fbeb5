package io.omerta.scenarios.run.model;

import io.omerta.scenarios.program.Supervision;

/** A workload in Java whose agents may be programs. */
public interface ProgramHost {

    /** Runs the replication. No process outlives it. */
    void host(Supervision supervision, Runnable simulation);
}
