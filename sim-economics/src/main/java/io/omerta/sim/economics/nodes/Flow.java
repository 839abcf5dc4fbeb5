package io.omerta.sim.economics.nodes;

/** What a group accumulates over a run, for reports only. */
enum Flow {
    // VM rentals; each wanted one has exactly one of the outcomes that follow.
    WANTED,
    SERVED,
    NO_MONEY,
    NO_SELLER,
    DECLINED,
    FAILED,
    OUTSIDE,

    // VM rentals that changed provider, whatever their outcome.
    MOVED,

    // VM hours.
    WANTED_HOURS,
    SERVED_HOURS,
    RENTED_HOURS,
    SOLD_HOURS,
    LOST_HOURS,
    OWNED_HOURS,

    // Dollars.
    LIST_BILL,
    CLOUD_BILL,
    DISCOUNT,
    SAVED,
    EXCHANGED,
    COSTS,

    // Credits.
    ISSUED,
    ISSUED_UNADMITTED,
    PAID,
    LOST_PAY,
    INCOME,
    GIFTS,

    // Counts, and sums of times.
    SESSIONS,
    WAIT_SECONDS,
    NEWCOMERS,
    NEWCOMERS_SERVED,
    NEWCOMER_DAYS,
    MEMBER_DAYS,
    SELLER_DAYS,
    PRICE_CHANGES,
    PRICE_LOG_STEPS,
    FAKE_SALES,
    IDENTITIES
}
