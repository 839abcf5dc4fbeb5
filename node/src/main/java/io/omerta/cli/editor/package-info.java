/**
 * What editors get of protocol files, by the Language Server Protocol: diagnostics and their mends, declarations, the
 * canonical layout. Knows nothing of commands.
 */
@NullMarked
package io.omerta.cli.editor;

import org.jspecify.annotations.NullMarked;
