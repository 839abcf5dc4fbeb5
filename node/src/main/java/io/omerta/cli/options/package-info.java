/**
 * Options that commands of several packages share, so that they are spelt and checked in one way.
 */
@NullMarked
package io.omerta.cli.options;

import org.jspecify.annotations.NullMarked;
