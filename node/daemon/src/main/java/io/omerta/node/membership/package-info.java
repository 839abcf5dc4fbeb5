/**
 * Who belongs to the network, and under which key and name: admissions, expulsions, grants, witnesses and the steward's
 * office.
 *
 * <p>Imports {@code node.neighbours}, {@code node.folder} and what they rest on. It sees the running node as a
 * {@code LocalMember}.
 */
@NullMarked
package io.omerta.node.membership;

import org.jspecify.annotations.NullMarked;
