/**
 * What a node's owner can ask of it: one record for each request, the table of {@link io.omerta.node.api.Commands}, and the server
 * that takes them. A new field is a new component of its record; a new command is a record, a row of the table and a route.
 */
@NullMarked
package io.omerta.node.api;

import org.jspecify.annotations.NullMarked;
