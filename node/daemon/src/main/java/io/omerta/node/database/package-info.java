/**
 * The store of the ledger on disk, in an embedded RocksDB. Start at {@link io.omerta.node.database.DiskStore}. Only {@code Database},
 * {@code Draft} and {@code NativeCode} know that library.
 */
@NullMarked
package io.omerta.node.database;

import org.jspecify.annotations.NullMarked;
