package io.omerta.sim.network.plan;

/**
 * What the ledgers went through in one run of a plan.
 *
 * @param firmPayments payments and locks that counted in the firm ledger of some honest node
 * @param lostFirmPayments those of them that pay less or do not count in the end, whether or not that was guaranteed against
 * @param contestedSlots slots with several candidates
 * @param doubleWitnesses witnesses against which an honest node holds a proof of double testimony
 * @param differenceMicros the most by which two honest ledgers differ on one account in the end
 * @param createdMicros grants beyond those that the run began with
 * @param servedMicros the price of what honest providers have served the attacker
 * @param paymentDelayMillis the longest time from a spend move until its payment counted at the payee; -1 without one
 * @param floodStatements the most statements of flood moves that one honest node holds
 * @param refusedStatements over all honest nodes, since each last started, without duplicates
 * @param duplicateStatements those that they were sent although they held them, counted likewise
 */
public record LedgerFigures(
        long firmPayments,
        long lostFirmPayments,
        long contestedSlots,
        long doubleWitnesses,
        long differenceMicros,
        long createdMicros,
        long servedMicros,
        long paymentDelayMillis,
        long floodStatements,
        long refusedStatements,
        long duplicateStatements) {}
