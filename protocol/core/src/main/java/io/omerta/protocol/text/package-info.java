/** Turns the bytes of files that people write into text. It imports nothing of Omerta. */
@NullMarked
package io.omerta.protocol.text;

import org.jspecify.annotations.NullMarked;
