// Virtual time, and the one place where a node waits. The rules are those of the Python shim's scheduler.
"use strict";

const wire = require("./wire.cjs");

const MICROSECOND = 1e3;
const MILLISECOND = 1e6;

/** How far the time that a node is charged may put its clock ahead of the simulator's. */
const LEAD_NANOS = MILLISECOND;

/**
 * After this many steps without input or output, a node is woken only every BATCH_NANOS, or by input. It then runs the
 * timers in between, each at its own time.
 */
const QUIET_STEPS = 8;
const BATCH_NANOS = 10 * MILLISECOND;

/** Calls in a row that still count as computing. After them it is a busy loop, and each call costs more than the last. */
const PLAIN_CALLS = 100_000;

class Clock {
  constructor() {
    this.nowNanos = 0;
    /** @type {bigint} */
    this.unixOffsetNanos = BigInt(0);
    /** @private */
    this.stepNanos = 0;
    /** @private @type {Array<{atNanos: number, lines: Buffer}>} */
    this.arrivals = [];
    /** @private */
    this.quietSteps = 0;
    /** @private */
    this.polls = 0;
    /** @private */
    this.calls = 0;
  }

  /** @param {number} dueNanos */
  exchange(dueNanos) {
    this.quietSteps = wire.hasOutput() ? 0 : this.quietSteps + 1;
    const batchNanos = this.quietSteps > QUIET_STEPS ? BATCH_NANOS : 0;
    const step = wire.exchange(Math.max(dueNanos, this.stepNanos + batchNanos));
    this.stepNanos = step.nowNanos;
    this.unixOffsetNanos = step.unixOffsetNanos;
    this.nowNanos = Math.max(this.nowNanos, step.nowNanos - batchNanos);
    if (step.lines.length > 0) {
      this.arrivals.push({ atNanos: step.nowNanos, lines: step.lines });
      this.quietSteps = 0;
    }
  }

  /**
   * @param {number} deadlineNanos
   * @param {boolean} endsAtInput
   */
  wait(deadlineNanos, endsAtInput) {
    this.polls = this.calls = 0;
    for (;;) {
      const dueNanos = Math.min(deadlineNanos, endsAtInput && this.arrivals[0] ? this.arrivals[0].atNanos : Infinity);
      if (dueNanos <= Math.max(this.stepNanos, this.nowNanos)) {
        this.nowNanos = Math.max(this.nowNanos, dueNanos);
        return;
      }
      this.exchange(dueNanos);
    }
  }

  /** @return {Buffer | null} lines that have arrived by now */
  takeInput() {
    const first = this.arrivals[0];
    if (!first || first.atNanos > this.nowNanos) return null;
    this.polls = this.calls = 0;
    this.arrivals.shift();
    return first.lines;
  }

  /** A loop that only polls must not stop the clock. Each further poll in a row costs more. */
  chargePoll() {
    this.spend(++this.polls * MICROSECOND);
  }

  /**
   * Takes the time of one call. No two readings are equal, and a busy loop ends.
   * @return {number} the monotonic clock in nanoseconds
   */
  read() {
    this.spend(MICROSECOND + Math.max(0, ++this.calls - PLAIN_CALLS));
    return this.nowNanos;
  }

  /** @return {bigint} */
  readUnixNanos() {
    return BigInt(this.read()) + this.unixOffsetNanos;
  }

  /** @return {number} */
  readUnixMillis() {
    return Number(this.readUnixNanos() / BigInt(MILLISECOND));
  }

  /**
   * @private
   * @param {number} nanos
   */
  spend(nanos) {
    this.nowNanos += Math.min(nanos, MILLISECOND);
    while (this.nowNanos > this.stepNanos + LEAD_NANOS) this.exchange(this.nowNanos);
  }
}

module.exports = { clock: new Clock(), MILLISECOND };
