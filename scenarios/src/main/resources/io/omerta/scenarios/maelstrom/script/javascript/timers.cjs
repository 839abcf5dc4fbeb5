// Timers and the clocks that a script can read.
"use strict";

const { AsyncResource } = require("async_hooks");
const timers = require("timers");
const promises = require("timers/promises");
const { promisify } = require("util");
const { clock, MILLISECOND } = require("./clock.cjs");

const DELAY_MILLIS_MAX = 2 ** 31 - 1;

/** @type {Array<Timer>} by due time, and then in the order in which they were set */
const queue = [];
/** @type {Set<Timer>} */
const immediates = new Set();
let lastId = 0;

/** What setTimeout, setInterval and setImmediate return. */
class Timer {
  /**
   * @param {Function} callback
   * @param {Array<any>} values
   * @param {number} delayMillis 0 for an immediate
   * @param {boolean} repeats
   */
  constructor(callback, values, delayMillis, repeats) {
    if (typeof callback !== "function") throw new TypeError('The "callback" argument must be of type function');
    this.id = ++lastId;
    this.callback = callback;
    this.context = new AsyncResource("VirtualTimer"); // carries the stores of AsyncLocalStorage
    this.values = values;
    this.delayMillis = delayMillis;
    this.repeats = repeats;
    this.dueNanos = -1;
    this.isCleared = false;
    this.keepsAlive = true;
    this.refresh();
  }

  /** @return {Timer} */
  refresh() {
    this.leaveQueue();
    if (this.isCleared) return this;
    if (this.delayMillis === 0) {
      immediates.add(this);
    } else {
      this.dueNanos = clock.nowNanos + this.delayMillis * MILLISECOND;
      queue.splice(countDueBy(this.dueNanos), 0, this);
    }
    return this;
  }

  /** @private */
  leaveQueue() {
    immediates.delete(this);
    if (this.dueNanos >= 0) queue.splice(queue.lastIndexOf(this, countDueBy(this.dueNanos) - 1), 1);
    this.dueNanos = -1;
  }

  fire() {
    if (this.repeats) this.refresh();
    else this.leaveQueue();
    this.context.runInAsyncScope(() => this.callback.apply(this, this.values));
  }

  /** @return {Timer} */
  close() {
    this.isCleared = true;
    return this.refresh();
  }

  /** @return {Timer} */
  ref() {
    this.keepsAlive = true;
    return this;
  }

  /** @return {Timer} */
  unref() {
    this.keepsAlive = false;
    return this;
  }

  /** @return {boolean} */
  hasRef() {
    return this.keepsAlive;
  }

  [Symbol.dispose]() {
    this.close();
  }

  /** @return {number} */
  [Symbol.toPrimitive]() {
    return this.id;
  }
}

/**
 * @param {number} nanos
 * @return {number}
 */
function countDueBy(nanos) {
  let low = 0;
  for (let high = queue.length; low < high;) {
    const middle = (low + high) >> 1;
    if (queue[middle].dueNanos <= nanos) low = middle + 1;
    else high = middle;
  }
  return low;
}

/**
 * @param {any} millis
 * @return {number} as Node.js corrects it
 */
function delay(millis) {
  return millis >= 1 && millis <= DELAY_MILLIS_MAX ? Math.trunc(millis) : 1;
}

/** @param {any} timer or its number */
function clear(timer) {
  if (timer instanceof Timer) timer.close();
  else if (timer) queue.find((each) => each.id === Number(timer))?.close();
}

/**
 * @param {number} delayMillis
 * @param {any} value
 * @param {{signal?: AbortSignal, ref?: boolean}} [options]
 * @return {Promise<any>}
 */
function after(delayMillis, value, { signal, ref = true } = {}) {
  return new Promise((resolve, reject) => {
    const abort = () => {
      timer.close();
      const details = { name: "AbortError", code: "ABORT_ERR", cause: signal?.reason };
      reject(Object.assign(new Error("The operation was aborted"), details));
    };
    const finish = () => {
      signal?.removeEventListener("abort", abort);
      resolve(value);
    };
    const timer = new Timer(finish, [], delayMillis, false);
    timer.keepsAlive = ref;
    if (signal?.aborted) abort();
    else signal?.addEventListener("abort", abort, { once: true });
  });
}

/**
 * @param {any} millis
 * @param {any} value
 * @param {any=} options
 * @return {AsyncGenerator<any>}
 */
async function* every(millis, value, options) {
  for (let dueNanos = clock.nowNanos; ;) {
    dueNanos += delay(millis) * MILLISECOND;
    yield await after(Math.max(0, Math.round((dueNanos - clock.nowNanos) / MILLISECOND)), value, options);
  }
}

/** @typedef {Record<string, (...values: any[]) => unknown>} Replacements */

/** @type {(owner: object, functions: Replacements) => void} */
const replace = Object.assign;

function installTimers() {
  /** @type {Replacements} */
  const callbacks = {
    setTimeout: (callback, millis, ...values) => new Timer(callback, values, delay(millis), false),
    setInterval: (callback, millis, ...values) => new Timer(callback, values, delay(millis), true),
    setImmediate: (callback, ...values) => new Timer(callback, values, 0, false),
    clearTimeout: clear,
    clearInterval: clear,
    clearImmediate: clear,
  };
  Object.assign(globalThis, callbacks);
  Object.assign(timers, callbacks);
  replace(promises, {
    setTimeout: (millis, value, options) => after(delay(millis), value, options),
    setImmediate: (value, options) => after(0, value, options),
    setInterval: every,
  });
  replace(promises.scheduler, {
    wait: (millis, options) => after(delay(millis), undefined, options),
    yield: () => after(0, undefined),
  });
  Object.assign(callbacks.setTimeout, { [promisify.custom]: promises.setTimeout });
  Object.assign(callbacks.setImmediate, { [promisify.custom]: promises.setImmediate });
  replace(AbortSignal, {
    timeout(millis) {
      const controller = new AbortController();
      const reason = new DOMException("The operation was aborted due to timeout", "TimeoutError");
      new Timer(() => controller.abort(reason), [], delay(millis), false).unref();
      return controller.signal;
    },
  });
  replace(Atomics, {
    wait(array, index, value, millis = Infinity) {
      if (array[index] !== value) return "not-equal";
      if (millis > 0) clock.wait(clock.nowNanos + Math.ceil(millis * MILLISECOND), false);
      else clock.chargePoll();
      return "timed-out";
    },
  });
}

function installClocks() {
  const RealDate = Date;
  const VirtualDate = new Proxy(RealDate, {
    apply: () => new RealDate(clock.readUnixMillis()).toString(),
    construct: (target, values, kind) =>
      Reflect.construct(target, values.length ? values : [clock.readUnixMillis()], kind),
  });
  Object.assign(RealDate, { now: () => clock.readUnixMillis() });
  Object.assign(RealDate.prototype, { constructor: VirtualDate });
  Object.assign(globalThis, { Date: VirtualDate });

  const startNanos = clock.nowNanos;
  const sinceStart = () => (clock.read() - startNanos) / MILLISECOND;
  const mark = performance.mark.bind(performance);
  const measure = performance.measure.bind(performance);
  /** @type {(name: string, options?: { startTime?: number }) => unknown} */
  const virtualMark = (name, options) => mark(name, { ...options, startTime: options?.startTime ?? sinceStart() });
  /** @type {(name: string, from?: string | { start?: string | number, end?: string | number, duration?: number }, to?: string) => unknown} */
  const virtualMeasure = (name, from, to) => {
    const span = typeof from === 'object' ? { ...from } : { start: from };
    if (span.duration === undefined) span.end ??= to ?? sinceStart();
    return measure(name, span);
  };
  Object.defineProperties(performance, {
    now: { value: sinceStart, writable: true },
    timeOrigin: { value: clock.readUnixMillis() },
    mark: { value: virtualMark, writable: true },
    measure: { value: virtualMeasure, writable: true },
  });
  /** An event is dated when it is first asked. @type {WeakMap<Event, number>} */
  const stamps = new WeakMap();
  Object.defineProperty(Event.prototype, 'timeStamp', {
    get() {
      if (!stamps.has(this)) stamps.set(this, sinceStart());
      return stamps.get(this);
    },
  });
  const hrtime = ([seconds, nanos] = [0, 0]) => {
    const elapsed = clock.read() - seconds * 1e9 - nanos;
    return [Math.floor(elapsed / 1e9), elapsed % 1e9];
  };
  Object.assign(process, {
    hrtime: Object.assign(hrtime, { bigint: () => BigInt(clock.read()) }),
    uptime: () => (clock.read() - startNanos) / 1e9,
  });
}

/** A build of Node.js may lack Temporal. */
function installTemporal() {
  if (!globalThis.Temporal) return;
  const instant = () => new Temporal.Instant(clock.readUnixNanos());
  const zoned = (zone = Temporal.Now.timeZoneId()) => instant().toZonedDateTimeISO(zone);
  replace(Temporal.Now, {
    instant,
    zonedDateTimeISO: zoned,
    plainDateTimeISO: (zone) => zoned(zone).toPlainDateTime(),
    plainDateISO: (zone) => zoned(zone).toPlainDate(),
    plainTimeISO: (zone) => zoned(zone).toPlainTime(),
  });
}

/** Without a date, a format shows the present. */
function installDateFormats() {
  const formats = Intl.DateTimeFormat.prototype;
  const { formatToParts } = formats;
  const boundFormat = /** @type {Function} */ (Object.getOwnPropertyDescriptor(formats, "format")?.get);
  Object.defineProperty(formats, "format", {
    get() {
      const format = boundFormat.call(this);
      return (date = Date.now()) => format(date);
    },
  });
  replace(formats, {
    formatToParts(date = Date.now()) {
      return formatToParts.call(this, date);
    },
  });
}

/** After the first step has set the clock. */
function install() {
  installTimers();
  installClocks();
  installTemporal();
  installDateFormats();
}

module.exports = { install, queue, immediates };
