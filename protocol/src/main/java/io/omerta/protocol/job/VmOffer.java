package io.omerta.protocol.job;

import io.omerta.protocol.risk.Risk;

/**
 * A provider whose VMs suit a job.
 *
 * @param name of the provider in messages
 * @param free VMs that it would rent out now; may be 0
 * @param micros the most that one of them costs for the job's whole time, without an extension
 * @param leastMicros what the shortest rental may cost
 */
public record VmOffer(
        String provider,
        String name,
        long free,
        long micros,
        long leastMicros,
        boolean isAccelerated,
        ProviderRecord record,
        boolean isAdmitted,
        Risk risk) {
    public static final ProviderOrder.View<VmOffer> VIEW = new ProviderOrder.View<>() {
        @Override
        public long micros(VmOffer offer) {
            return offer.micros;
        }

        @Override
        public boolean isAdmitted(VmOffer offer) {
            return offer.isAdmitted;
        }

        @Override
        public ProviderRecord record(VmOffer offer) {
            return offer.record;
        }

        @Override
        public Risk risk(VmOffer offer) {
            return offer.risk;
        }

        @Override
        public boolean isAccelerated(VmOffer offer) {
            return offer.isAccelerated;
        }
    };

    /** At its listed price, and without a risk. */
    public VmOffer(
            String provider,
            String name,
            long free,
            long micros,
            boolean isAccelerated,
            ProviderRecord record,
            boolean isAdmitted) {
        this(provider, name, free, micros, micros, isAccelerated, record, isAdmitted, Risk.NONE);
    }

    /** In a network without a member list. */
    public VmOffer(String provider, String name, long free, long micros, boolean isAccelerated, ProviderRecord record) {
        this(provider, name, free, micros, isAccelerated, record, true);
    }
}
