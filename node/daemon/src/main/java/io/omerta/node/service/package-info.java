/**
 * A node as a service: its data folder, everything that runs in it, and how it starts, reloads and stops.
 *
 * <p>Imports the other node packages, which do not import this one.
 */
@NullMarked
package io.omerta.node.service;

import org.jspecify.annotations.NullMarked;
