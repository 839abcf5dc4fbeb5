// Compiles the module once, runs an instance for each node that the simulator asks for, and says why one has ended.
"use strict";

const { createHash } = require("crypto");
const { readFileSync } = require("fs");
const { Files } = require("./files.cjs");
const getpid = require("./getpid.cjs");
const { System, refuseMemory } = require("./system.cjs");
const wire = require("./wire.cjs");

/** What the libraries of Rust and Go print for a call that they have everywhere but here. */
const NOT_IN_WASI = /not supported on (this platform|wasm)|not implemented on wasip1|panicked at .*std\/src\/sys\/.*(wasi|unsupported)/i;

/** An instance with more memory is collected at once; V8 finds the others in time. */
const LARGE_BYTES = 32 << 20;

const [file, digest, ...nodeArguments] = process.argv.slice(2);
const code = readFileSync(file);

// Go has one thread here, so a blocking read would stop all goroutines and timers. Other languages expect to block.
const isGo = code.includes("runtime.goexit\0");
const hasGetpid = isGo && code.includes(getpid.NAME + "\0");

/**
 * @param {number} status
 * @return {string}
 */
function describeExit(status) {
  return status === 0 ? "exited with status 0 before the end of its input" : "exited with status " + status;
}

/**
 * A failure that a native build would not have is no verdict on the program.
 * @param {InstanceType<typeof Files>} files
 * @param {string} ending
 */
function reportEnd(files, ending) {
  const printed = wire.printedErrors();
  const fatal = /^fatal error: .{0,200}/m.exec(printed)?.[0];
  if (/^fatal error: (runtime: )?out of memory|^memory allocation of \d+ bytes failed/m.test(printed)) refuseMemory();
  if (/failed to spawn thread|can't spawn worker thread|thread constructor failed/.test(printed)) {
    wire.fail("UNSUPPORTED", "starts a thread, which cannot be simulated; use one loop for input and timers, or goroutines");
  }
  if (NOT_IN_WASI.test(printed)) {
    wire.fail("UNSUPPORTED", `${ending} after a call that WASI lacks; use only standard input and output, clocks and random bytes`);
  }
  if (files.missed !== null) {
    wire.fail("UNSUPPORTED", `${ending} after it looked for the file ${files.missed}; a module has no files, so build the data in`);
  }
  if (fatal?.includes("all goroutines are asleep")) {
    wire.fail("EXITED", "is in a deadlock: all goroutines wait, and none for input or a timer; its standard error shows where");
  }
  wire.fail("EXITED", fatal ? `${ending}: ${fatal}` : ending); // the simulator quotes a panic itself
}

/**
 * @param {WebAssembly.Module} compiled
 * @return {number} the size of its memory when it was dismissed
 */
function runNode(compiled) {
  const { seed, processId } = wire.greet();
  const system = new System(seed, ["node", ...nodeArguments]);
  const files = new Files(system, isGo);
  const exit = { proc_exit: (/** @type {number} */ status) => reportEnd(files, describeExit(status)) };
  /** @type {Record<string, Function>} */
  const known = Object.assign(Object.create(null), exit, system.calls(), files.calls());
  /** @type {Record<string, Function>} */
  const calls = Object.create(null);
  for (const { name } of WebAssembly.Module.imports(compiled)) calls[name] = system.guarded(name, known[name]);
  try {
    system.exchange(Infinity);
    const { exports } = new WebAssembly.Instance(compiled, { wasi_snapshot_preview1: calls });
    system.memory = /** @type {WebAssembly.Memory} */ (exports.memory);
    if (hasGetpid) Object.assign(exports[getpid.NAME], { value: processId });
    /** @type {Function} */ (exports._start)();
    system.checkMemory();
    exit.proc_exit(0);
  } catch (error) {
    if (error === wire.DISMISSED) return system.memoryBytes();
    system.checkMemory();
    if (error instanceof WebAssembly.RuntimeError) reportEnd(files, `trapped (${error.message})`);
    if (error instanceof RangeError && error.message.includes("call stack")) {
      wire.fail("UNSUPPORTED", "nests calls deeper than its stack of 32 MiB allows; look for endless recursion, or use a loop");
    }
    wire.fail("CANNOT_START", `cannot run under this Node.js (${error}); try a later one, without ulimit -v`);
  }
  return 0;
}

/**
 * @param {string} message
 * @return {never}
 */
function refuseModule(message) {
  wire.greet();
  return wire.fail("CANNOT_START", message);
}

/** @return {WebAssembly.Module} */
function compile() {
  if (createHash("sha256").update(code).digest("hex") !== digest) {
    refuseModule("has a module that was changed while it was in use; run the command again");
  }
  const patched = hasGetpid ? getpid.patch(code) : code;
  if (!patched) refuseModule("calls os.Getpid, which would be the same on all nodes; build it without -ldflags=-s");
  try {
    return new WebAssembly.Module(patched);
  } catch (error) {
    return refuseModule(`has a damaged module, or one too new for this Node.js (${error}); build it again`);
  }
}

for (const compiled = compile(); ; ) {
  if (runNode(compiled) > LARGE_BYTES) globalThis.gc?.();
}
