package io.omerta.protocol.job;

/**
 * How a job stands.
 *
 * @param waiting tasks that need a VM
 * @param running attempts that VMs have begun or queued
 * @param held tasks whose result waits for the job's last check
 * @param renting VMs that are being rented
 * @param waitingFor why there are no more VMs, or an empty text
 * @param wantsVms false if rentals under way may be abandoned
 */
public record JobStatus(
        int waiting,
        int running,
        int held,
        int finished,
        int vms,
        int renting,
        String waitingFor,
        boolean wantsVms,
        boolean isOver) {}
