package io.omerta.sim.economics.nodes;

import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ObjectSchema;
import java.util.List;

/** A provider that sells for dollars and keeps books. Its costs replace those of a home computer. The keys below document the components. */
record DataCentre(double runningDollars, double capitalDollars) {
    private static final int DAY_HOURS = 24;

    private static final Key<Double> RUNNING = Key.withDefault(
            "running", Cloud.DOLLARS, "0.025", "Dollars for each hour served. A shock's energy_price scales them.");
    private static final Key<Double> CAPITAL = Key.withDefault(
            "capital",
            Cloud.DOLLARS,
            "0.0375",
            "Dollars for each hour of each VM, sold or not; 0 for spare capacity that is paid for anyway.");

    static final Key<DataCentre> KEY = Key.optional(
            "data_centre",
            ObjectSchema.of(
                    "a data centre",
                    List.of(RUNNING, CAPITAL),
                    fields -> new DataCentre(fields.get(RUNNING), fields.get(CAPITAL))),
            "home computers",
            "Makes each member a business with these costs, which sells its credits on the exchange. The metrics centre.* are its books.");

    /** Books a day of a member's VMs. */
    void ownForADay(Identity owner) {
        double hours = (double) DAY_HOURS * owner.machines;
        owner.save(-hours * capitalDollars);
        owner.group.add(Flow.COSTS, hours * capitalDollars);
        owner.group.add(Flow.OWNED_HOURS, hours);
    }
}
