/** Symmetry reduction: fingerprints that are equal for states that differ only in names. */
@NullMarked
package io.omerta.protocol.explore.symmetry;

import org.jspecify.annotations.NullMarked;
