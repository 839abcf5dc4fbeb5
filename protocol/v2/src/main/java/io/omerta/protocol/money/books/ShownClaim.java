package io.omerta.protocol.money.books;

/** A claim as the books keep it: the first of its worth and kind that was heard. */
record ShownClaim(long worthMicros, boolean isLast, long heardSeconds) {}
