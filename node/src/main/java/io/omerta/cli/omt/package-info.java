/**
 * {@code omerta omt}: the commands that check, format, document and translate protocol files.
 */
@NullMarked
package io.omerta.cli.omt;

import org.jspecify.annotations.NullMarked;
