/**
 * Who a node is and which network it belongs to: identity, machine and network keys, the files they are kept in, the
 * statement that a machine speaks for an identity, short names and invite links. Whatever is wrong with a file or a link is
 * said in one line. Imports {@code protocol} and {@code node.noise}.
 */
@NullMarked
package io.omerta.node.identity;

import org.jspecify.annotations.NullMarked;
