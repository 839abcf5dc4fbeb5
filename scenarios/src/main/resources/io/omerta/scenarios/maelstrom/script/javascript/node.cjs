// One node: loads the script, and takes the place of the event loop.
"use strict";

const Module = require("module");
const { inspect } = require("util");
const { clock } = require("./clock.cjs");
const entropy = require("./entropy.cjs");
const guard = require("./guard.cjs");
const streams = require("./streams.cjs");
const timers = require("./timers.cjs");
const wire = require("./wire.cjs");

const realImmediate = setImmediate;

/** @param {any} status */
function exited(status) {
  wire.fail("EXITED", `exited with status ${status ?? process.exitCode ?? 0}`);
}

/** @param {any} error */
function refuseIfOurs(error) {
  if (error?.code === "ERR_WORKER_UNSUPPORTED_OPERATION") wire.refuse(`calls ${error.message.split(" ")[0]}`, "do without it");
}

/** Node.js emits the event for an error that no capture callback has taken. */
function exitAtUncaughtErrors() {
  const emit = process.emit;
  Reflect.set(process, "emit", (/** @type {any[]} */ ...values) => {
    const hasListeners = Reflect.apply(emit, process, values);
    if (values[0] === "uncaughtException" && !hasListeners) {
      wire.put(2, inspect(values[1]) + "\n");
      exited(1);
    }
    return hasListeners;
  });
}

/**
 * The node's callbacks, in the order of the phases of Node.js: timers, input, immediates.
 * @return {Generator<() => void, never>}
 */
function* callbacks() {
  yield () => Module.runMain(process.argv[1]);
  for (;;) {
    const nowNanos = clock.nowNanos;
    while (timers.queue.length > 0 && timers.queue[0].dueNanos <= nowNanos) yield () => timers.queue[0].fire();

    const lines = streams.isListening() ? clock.takeInput() : null;
    if (lines) yield () => streams.stdin.push(lines);

    for (const immediate of [...timers.immediates]) {
      if (timers.immediates.has(immediate)) yield () => immediate.fire();
    }

    if (timers.immediates.size > 0) {
      clock.chargePoll();
    } else if (streams.isListening() || timers.queue.some((timer) => timer.hasRef())) {
      clock.wait(timers.queue[0]?.dueNanos ?? Infinity, streams.isListening());
    } else {
      exited(undefined);
    }
  }
}

/**
 * Runs one callback in each turn of the real event loop, so that all promises settle in between. Virtual time stands
 * while a file is read; with one thread for files, reads end in the order in which they began.
 * @param {Generator<() => void, never>} pending
 */
function turn(pending) {
  realImmediate(turn, pending);
  if (!guard.isBusy()) pending.next().value();
}

const { seed, processId } = wire.greet();
clock.exchange(Infinity);
process.argv.splice(1, 1);
entropy.install(seed, processId);
timers.install();
guard.install();
streams.install();
Object.assign(process, { exit: exited, abort: () => exited(134) });
process.on("uncaughtExceptionMonitor", refuseIfOurs);
exitAtUncaughtErrors();
guard.start();
realImmediate(turn, callbacks());
