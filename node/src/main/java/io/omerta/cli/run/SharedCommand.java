package io.omerta.cli.run;

/** A command whose replications can be run by several processes. */
interface SharedCommand {
    StudyOptions studyOptions();
}
