/**
 * Renting machines out and renting them: what two nodes ask each other before a session begins, what a provider promises, and
 * what a consumer has.
 *
 * <p>Imports {@code node.machine}, {@code node.compute}, {@code node.egress}, {@code node.tunnel}, {@code node.peer}, {@code
 * node.share}, {@code protocol} and Bouncy Castle for the SSH key.
 */
@NullMarked
package io.omerta.node.rent;

import org.jspecify.annotations.NullMarked;
