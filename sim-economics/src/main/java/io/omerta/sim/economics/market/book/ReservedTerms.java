package io.omerta.sim.economics.market.book;

/**
 * On which terms operators reserve machines. Whoever reserves one pays for every hour of the term, used or not.
 *
 * @param weeks length of the term, at least 1
 * @param discount on the price of a single hour, 0 to 1; at 0 machines are reserved only in answer to volunteers
 * @param deeperDiscount that operators give in answer to volunteers, 0 to 1; they never give less than the discount
 */
public record ReservedTerms(int weeks, double discount, double deeperDiscount) {}
