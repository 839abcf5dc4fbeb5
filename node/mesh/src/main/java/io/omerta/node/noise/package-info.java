/**
 * Handshakes of the Noise Protocol Framework (revision 34) with X25519, ChaCha20-Poly1305 and SHA-256, and the keys they
 * give. Whatever a stranger sends is accepted or refused, and never makes anything throw. Imports nothing of the project.
 */
@NullMarked
package io.omerta.node.noise;

import org.jspecify.annotations.NullMarked;
