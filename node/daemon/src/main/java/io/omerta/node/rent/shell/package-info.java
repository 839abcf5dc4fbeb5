/** Runs commands and copies files on rented VMs over SSH. */
@NullMarked
package io.omerta.node.rent.shell;

import org.jspecify.annotations.NullMarked;
