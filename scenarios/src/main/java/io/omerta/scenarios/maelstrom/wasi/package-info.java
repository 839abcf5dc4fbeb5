/**
 * Runs nodes that are compiled to WebAssembly for WASI preview 1. Node.js lends its compiler; every system call is answered by the shim in
 * this package's resources. A runtime inside the JVM is ten times slower on Go's code, as docs/maelstrom.md shows.
 */
@NullMarked
package io.omerta.scenarios.maelstrom.wasi;

import org.jspecify.annotations.NullMarked;
