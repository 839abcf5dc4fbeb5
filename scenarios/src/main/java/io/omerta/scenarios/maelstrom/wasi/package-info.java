/**
 * Runs nodes that are compiled to WebAssembly for WASI preview 1. Node.js lends its compiler; every system call is answered by the shim in
 * this package's resources. A runtime inside the JVM is ten times slower on Go's code: Chicory 1.7.5 took 6 s to load
 * Maelstrom's echo node and 1.8 to 4.5 ms for a message, and Node.js 0.1 s and 0.15 to 0.25 ms.
 */
@NullMarked
package io.omerta.scenarios.maelstrom.wasi;

import org.jspecify.annotations.NullMarked;
