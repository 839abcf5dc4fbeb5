/** Runs, stores, resumes and reports attack campaigns, and the benchmark of planted flaws. */
@NullMarked
package io.omerta.scenarios.campaign;

import org.jspecify.annotations.NullMarked;
