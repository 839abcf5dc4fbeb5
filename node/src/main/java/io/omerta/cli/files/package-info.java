/**
 * The files that somebody names: folders, protocol files and what they import. Knows nothing of commands.
 */
@NullMarked
package io.omerta.cli.files;

import org.jspecify.annotations.NullMarked;
