/** The computer that a node runs on: its architecture, power supply and load. Imports nothing of ours. */
@NullMarked
package io.omerta.node.platform;

import org.jspecify.annotations.NullMarked;
