package io.omerta.sim.network.session;

import io.omerta.protocol.job.TaskResult;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.ArrivalPanel;
import io.omerta.sim.study.Panel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** What is measured of a simulated job. */
final class JobMetrics {
    private static final double HOUR_NANOS = TimeUnit.HOURS.toNanos(1);
    private static final double MICROS = 1e6;

    final int tasks;
    int booted;
    int renewals;
    int lost;
    long machineNanos;
    long lostNanos;
    long savingNanos;
    long paidMicros;

    private final List<Long> doneAt = new ArrayList<>();
    private int failed;
    private int wrong;
    private double usefulHours;
    private long lastNanos;

    JobMetrics(int tasks) {
        this.tasks = tasks;
    }

    void finished(long nowNanos, TaskResult result, long workNanos) {
        lastNanos = nowNanos;
        if (!result.succeeded()) {
            failed++;
            return;
        }
        doneAt.add(nowNanos);
        if (result.digest().isEmpty()) {
            usefulHours += workNanos / HOUR_NANOS;
        } else {
            wrong++;
        }
    }

    int undone() {
        return tasks - doneAt.size() - failed;
    }

    List<Observation> observations() {
        return List.of(
                new Observation("job.done", "tasks completed", "", doneAt.size()),
                new Observation(
                        "job.time",
                        "time until all tasks have ended",
                        "h",
                        doneAt.size() + failed == tasks ? lastNanos / HOUR_NANOS : Double.NaN),
                new Observation("job.cost", "total cost of VMs", "cr", paidMicros / MICROS),
                new Observation(
                        "job.cost_per_hour", "cost per hour of useful work", "cr/h", paidMicros / MICROS / usefulHours),
                new Observation("job.machines", "VMs rented and booted", "", booted),
                new Observation("job.renewals", "session renewals", "", renewals),
                new Observation("job.machine_time", "running time of paid VMs", "h", machineNanos / HOUR_NANOS),
                new Observation("job.machines_lost", "VMs lost while running a task", "", lost),
                new Observation("job.work_lost", "work lost with VMs", "h", lostNanos / HOUR_NANOS),
                new Observation("job.saving", "time spent on checkpoints", "h", savingNanos / HOUR_NANOS),
                new Observation("job.failed", "tasks reported as failed", "", failed),
                new Observation("job.wrong", "wrong results accepted", "", wrong));
    }

    Panel panel() {
        return ArrivalPanel.of(
                "job",
                "Tasks done over time",
                "Share of the job's tasks completed, by time since its start.",
                "tasks done",
                "tasks",
                doneAt.stream().mapToLong(Long::longValue).toArray(),
                tasks);
    }
}
