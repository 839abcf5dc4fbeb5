/**
 * The workload {@code program}: nodes in a child process, driven over JSON lines on virtual time. It lives here because the {@code
 * sim} modules may not use processes or threads. The protocol is specified in {@code docs/programs.md}.
 */
@NullMarked
package io.omerta.scenarios.program;

import org.jspecify.annotations.NullMarked;
