/**
 * Brings a folder of an earlier protocol to this one: imports it, takes or fetches its network's base, and settles what
 * differs.
 *
 * <p>Imports {@code importer}, {@code node.membership}, {@code node.ledger} and what they rest on. It sees the running
 * node as a {@code MigratingNode}.
 */
@NullMarked
package io.omerta.node.migration;

import org.jspecify.annotations.NullMarked;
