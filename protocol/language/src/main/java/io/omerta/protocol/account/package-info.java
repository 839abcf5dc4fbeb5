/** What sessions of every protocol version read about accounts. The rules of v1 are in {@code v1.account}. */
@NullMarked
package io.omerta.protocol.account;

import org.jspecify.annotations.NullMarked;
