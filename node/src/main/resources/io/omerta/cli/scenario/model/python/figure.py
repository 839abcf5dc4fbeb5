"""Sweeps the scenario and draws latency.png. Needs pandas and matplotlib."""

from pathlib import Path

import matplotlib.pyplot as plt

from omerta import sim

metrics = sim.sweep(Path(__file__).with_name("scenario.yaml")).metrics
figure, axes = plt.subplots(figsize=(6, 3.5), layout="constrained")
for quantity, label in [("program.latency.p95", "95th percentile"), ("program.latency.p50", "median")]:
    values = metrics[metrics["quantity"] == quantity].groupby("workload.settings.quorum")["value"]
    axes.errorbar(values.mean().index, values.mean(), values.sem(), marker="o", capsize=3, label=label)
axes.set(xlabel="quorum (nodes)", ylabel="write latency (ms)", ylim=(0, None))
axes.legend(title="mean of replications ± standard error")
figure.savefig("latency.png", dpi=120)
