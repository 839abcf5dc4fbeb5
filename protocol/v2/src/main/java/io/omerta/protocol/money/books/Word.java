package io.omerta.protocol.money.books;

/**
 * What a peer has found out about a lock by its own hearing or, if it slept, from its {@link Jury}. {@code paid} only rises,
 * {@code cap} only falls, and nobody's {@code paid} is above anybody's {@code cap}.
 *
 * @param paidMicros surely the provider's
 * @param capMicros the most that the provider can ever have
 */
public record Word(long paidMicros, long capMicros) {}
