/** Quoting for POSIX shells. Imports nothing of ours. */
@NullMarked
package io.omerta.node.shell;

import org.jspecify.annotations.NullMarked;
