// One instance's clocks, input, arguments and random bytes, and the one place where it waits. The names, numbers and
// layouts are those of WASI preview 1.
"use strict";

const { createCipheriv, createHash } = require("crypto");
const wire = require("./wire.cjs");

/**
 * A function that a module imports. It takes unsigned numbers, and returns an error code, or nothing for success.
 * @typedef {(...values: number[]) => number|void} Call
 */

const Errno = { SUCCESS: 0, AGAIN: 6, BADF: 8, FAULT: 21, INVAL: 28, NOENT: 44, SPIPE: 70 };

const REALTIME = 0;
const CLOCK_EVENT = 0;
const READ_EVENT = 1;

/** V8 refuses to grow a memory past twice this, which a module could take for an error of its own. */
const MEMORY_BYTES_MAX = 256 << 20;

/** Each call takes this long, so no two readings of a clock are equal and a short busy wait ends. */
const CALL_NANOS = 100;
const CALLS_MAX = 1e6;

/** As with Go on Linux. It bounds the steps of a node that sleeps in a loop. */
const WAIT_NANOS_MIN = 1e6;

/** Nothing of ours. Programs that put a log in the home folder give up without one. */
const ENVIRONMENT = ["HOME=/home"];

/** @typedef {{address: number, type: number, awaitsInput: boolean, dueNanos: number}} Subscription */

const NONE = Buffer.alloc(0);

function refuseMemory() {
  wire.fail("UNSUPPORTED", "needs more than 256 MiB of memory, the limit for a module; look for a leak, or shorten the run");
}

class System {
  /**
   * @param {bigint} seed
   * @param {Array<string>} commandLine
   */
  constructor(seed, commandLine) {
    /** @type {?WebAssembly.Memory} */
    this.memory = null;
    /** @type {Buffer} the module's memory, during a call */
    this.bytes = NONE;
    /** @type {Buffer} what has arrived and is unread */
    this.input = NONE;
    /** @private */
    this.commandLine = commandLine;
    /** @private */
    this.random = createCipheriv("aes-256-ctr", createHash("sha256").update(String(seed)).digest(), Buffer.alloc(16));
    /** @private */
    this.nowNanos = 0;
    /** @private */
    this.unixOffsetNanos = BigInt(0);
    /** @private */
    this.callsInStep = 0;
    /** @private */
    this.yieldsInStep = 0;
    /** @private */
    this.isDismissed = false;
  }

  /** @return {number} */
  memoryBytes() {
    return this.memory ? this.memory.buffer.byteLength : 0;
  }

  checkMemory() {
    if (this.memoryBytes() > MEMORY_BYTES_MAX) refuseMemory();
  }

  /**
   * What every call has in common.
   * @param {string} name
   * @param {Function|undefined} call
   * @return {Function}
   */
  guarded(name, call) {
    return (/** @type {Array<number|bigint>} */ ...values) => {
      if (this.isDismissed) throw wire.DISMISSED; // C++ can catch it
      if (!call) {
        const [deed, wayOut] = name.startsWith("sock_") ? ["the network", "send messages"] : ["files", "keep its state in memory"];
        return wire.fail("UNSUPPORTED", `calls ${name}, but a module has no access to ${deed}; ${wayOut} instead`);
      }
      if (this.memory && this.bytes.length === 0) {
        this.bytes = Buffer.from(this.memory.buffer); // growth empties the old view
        this.checkMemory();
      }
      this.nowNanos += CALL_NANOS;
      if (++this.callsInStep > CALLS_MAX) this.refuseSpinning();
      try {
        return call(...values.map((value) => (typeof value === "number" ? value >>> 0 : value))) ?? Errno.SUCCESS;
      } catch (error) {
        if (error instanceof RangeError && "code" in error) return Errno.FAULT; // from Buffer, unlike a full stack
        throw error;
      }
    };
  }

  /** @private */
  refuseSpinning() {
    const wayOut =
      this.yieldsInStep > CALLS_MAX / 10
        ? "it yields in a loop, as Go's signal.Notify does under WASI; remove that, or wait on a channel or a timer"
        : "look for a loop that polls, and add a sleep to it";
    wire.fail("NEVER_IDLE", "made a million system calls without waiting for input or a timer; " + wayOut);
  }

  /**
   * @param {number} address
   * @param {number} size
   * @return {Buffer} a view of the module's memory
   */
  slice(address, size) {
    if (size > 0) this.bytes.readUInt8(address + size - 1); // checks the bounds
    return this.bytes.subarray(address, address + size);
  }

  /**
   * Ends the step, and returns in the next.
   * @param {number} wakeNanos
   */
  exchange(wakeNanos) {
    this.isDismissed = true;
    const step = wire.exchange(wakeNanos, this.memoryBytes());
    this.isDismissed = false;
    this.nowNanos = Math.max(this.nowNanos, step.nowNanos);
    this.unixOffsetNanos = step.unixOffsetNanos;
    this.input = Buffer.concat([this.input, step.lines]);
    this.callsInStep = this.yieldsInStep = 0;
  }

  /**
   * @private
   * @param {number} clock
   * @return {bigint}
   */
  time(clock) {
    return BigInt(this.nowNanos) + (clock === REALTIME ? this.unixOffsetNanos : BigInt(0));
  }

  /**
   * @private
   * @param {number} address of a subscription
   * @return {Subscription}
   */
  subscription(address) {
    const type = this.bytes.readUInt8(address + 8);
    const subject = this.bytes.readUInt32LE(address + 16);
    const awaitsInput = type === READ_EVENT && subject === 0;
    let leftNanos = awaitsInput ? Infinity : 0;
    if (type === CLOCK_EVENT) {
      const timeout = this.bytes.readBigUInt64LE(address + 24);
      const isAbsolute = this.bytes.readUInt8(address + 40) & 1;
      leftNanos = Number(isAbsolute ? timeout - this.time(subject) : timeout);
    }
    return { address, type, awaitsInput, dueNanos: this.nowNanos + (leftNanos > 0 ? Math.max(leftNanos, WAIT_NANOS_MIN) : 0) };
  }

  /**
   * @private
   * @param {number} subscriptions
   * @param {number} events
   * @param {number} count
   * @param {number} result
   * @return {number}
   */
  poll(subscriptions, events, count, result) {
    if (count === 0 || count > 1024) return Errno.INVAL;
    const all = Array.from({ length: count }, (_, i) => this.subscription(subscriptions + 48 * i));
    const isReady = (/** @type {Subscription} */ one) => one.dueNanos <= this.nowNanos || (one.awaitsInput && this.input.length > 0);
    while (!all.some(isReady)) this.exchange(Math.min(...all.map((one) => one.dueNanos)));
    const ready = all.filter(isReady);
    ready.forEach((one, i) => {
      const userData = this.bytes.readBigUInt64LE(one.address);
      const event = this.slice(events + 32 * i, 32).fill(0);
      event.writeBigUInt64LE(userData, 0);
      event.writeUInt8(one.type, 10);
      event.writeUInt32LE(one.awaitsInput ? this.input.length : 0, 16);
    });
    this.bytes.writeUInt32LE(ready.length, result);
    return Errno.SUCCESS;
  }

  /**
   * @private
   * @param {string} name "args" or "environ"
   * @param {Array<string>} texts
   * @return {Record<string, Call>}
   */
  listCalls(name, texts) {
    const entries = texts.map((text) => Buffer.from(text + "\0"));
    return {
      [name + "_sizes_get"]: (count, size) => {
        this.bytes.writeUInt32LE(entries.length, count);
        this.bytes.writeUInt32LE(Buffer.concat(entries).length, size);
      },
      [name + "_get"]: (pointers, address) =>
        entries.forEach((entry, i) => {
          this.bytes.writeUInt32LE(address, pointers + 4 * i);
          address += entry.copy(this.slice(address, entry.length));
        }),
    };
  }

  /** @return {Record<string, Call>} */
  calls() {
    return {
      ...this.listCalls("args", this.commandLine),
      ...this.listCalls("environ", ENVIRONMENT),
      clock_res_get: (clock, result) => {
        this.bytes.writeBigUInt64LE(BigInt(1), result);
      },
      clock_time_get: (clock, precision, result) => {
        this.bytes.writeBigInt64LE(this.time(clock), result);
      },
      poll_oneoff: this.poll.bind(this),
      random_get: (address, size) => {
        const target = this.slice(address, size).fill(0);
        this.random.update(target).copy(target);
      },
      sched_yield: () => {
        this.yieldsInStep++;
      },
    };
  }
}

module.exports = { System, Errno, refuseMemory };
