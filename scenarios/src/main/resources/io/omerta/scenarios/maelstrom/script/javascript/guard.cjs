// Refuses what would reach past the shim, or from one node to another. It is no sandbox.
"use strict";

const asyncHooks = require("async_hooks");
const fs = require("fs");
const Module = require("module");
const { resolve } = require("path");
const streams = require("./streams.cjs");
const wire = require("./wire.cjs");

const PROCESS = ["starts a process", "do that work in the node itself"];
const THREAD = ["starts a worker thread", "use promises and timers"];
const NETWORK = ["uses the network", "send messages through standard output"];
const NATIVE = "use a package that is written in JavaScript";
const FILES = "keep state in memory or in the service lin-kv, and log to standard error";

/** By the names that async_hooks gives to the work that Node.js does in real time. */
const REFUSED = new Map([
  [/^PROCESS/, PROCESS],
  [/^(WORKER|MESSAGEPORT)/, THREAD],
  [/^(TCP|UDP|PIPE|GETADDR|GETNAME|QUERY|DNS|HTTP|TLS)/, NETWORK],
]);
const REAL_WORK = new Set([...Object.keys(Reflect.get(asyncHooks, "asyncWrapProviders")), "Timeout"]);
REAL_WORK.delete("PROMISE");
const FILE_READ = /^(FSREQ|FILEHANDLE|DIRHANDLE)/;

const reported = new Set();

/** Whether real work may be under way that a step has to wait for. */
let hasStartedWork = false;

/** The ids of unfinished jobs such as ReadFileJob, which Node.js does not list among its active resources. */
const jobs = new Set();

/** @return {boolean} whether a read of a file, as of a module, is under way */
function isBusy() {
  const wasBusy = hasStartedWork;
  hasStartedWork &&= jobs.size > 0 || /FSReq|CloseReq/.test(Reflect.get(process, "getActiveResourcesInfo")().join());
  return wasBusy;
}

/**
 * @param {number} id
 * @param {string} type
 * @param {number} trigger
 * @param {object} resource
 */
function checkResource(id, type, trigger, resource) {
  if (!REAL_WORK.has(type)) return;
  if (FILE_READ.test(type)) {
    hasStartedWork = true;
    if (resource.constructor.name.endsWith("Job")) jobs.add(id);
    return;
  }
  const [deed, wayOut] = [...REFUSED].find(([pattern]) => pattern.test(type))?.[1] ?? [
    `starts work that runs in real time (${type})`,
    "use timers, promises and standard input and output",
  ];
  wire.refuse(deed, wayOut);
}

/**
 * @param {any} file
 * @param {"write" | "examine"} use
 * @param {string} ending a slash for a folder that is listed
 */
function note(file, use, ending = "") {
  if (typeof file === "number") return;
  const path = resolve(file instanceof URL ? file.pathname : String(file)).replace(/\/?$/, ending);
  if (/^\/(dev\/(u?random|std|fd\/)|proc\/)/.test(path)) {
    wire.refuse(`opens ${path} directly`, "use process.stdin, process.stdout and crypto.randomBytes");
  }
  if (reported.has(use + path) || String(file).includes("\0")) return;
  reported.add(use + path);
  wire.reportFile(use, path, String(file));
}

/**
 * @param {Record<string, any>} owner
 * @param {string} names separated by spaces
 * @param {(original: Function) => (...values: any[]) => unknown} replacement from the original
 */
function wrap(owner, names, replacement) {
  for (const name of names.split(" ").filter((each) => each in owner)) {
    owner[name] = replacement(owner[name]);
  }
}

/**
 * @param {Array<string>} reason the deed and the way out
 * @return {() => () => void}
 */
function refusal([deed, wayOut]) {
  return () =>
    function () {
      wire.refuse(deed, wayOut);
    };
}

/**
 * @param {string} names of functions of fs, each of which also has a synchronous form and one with a promise
 * @param {(original: Function) => (...values: any[]) => unknown} replacement
 */
function wrapFiles(names, replacement) {
  wrap(fs, `${names} ${names.replace(/\w+/g, "$&Sync")}`, replacement);
  wrap(fs.promises, names, replacement);
}

/**
 * @param {string} name of a module that a build of Node.js may lack
 * @return {Record<string, any>} without the warning that it is experimental
 */
function optional(name) {
  const { emitWarning } = process;
  process.emitWarning = () => {};
  const exported = Module.isBuiltin(name) ? require(name) : {};
  process.emitWarning = emitWarning;
  return exported;
}

function guardDatabases() {
  const sqlite = optional("node:sqlite");
  /** @type {ProxyHandler<any>} */
  const onlyInMemory = {
    construct(target, values, kind) {
      if (String(values[0]) !== ":memory:") wire.refuse(`keeps state in the file ${values[0]}`, FILES);
      return Reflect.construct(target, values, kind);
    },
  };
  wrap(sqlite, "Database DatabaseSync", (original) => new Proxy(original, onlyInMemory));
  wrap(sqlite, "backup", refusal(["changes files", FILES]));
}

function guardFiles() {
  wrapFiles(
    "mkdir mkdtemp mkdtempDisposable mkstemp rename rm rmdir unlink link symlink copyFile cp truncate",
    refusal(["changes files", FILES]),
  );
  wrapFiles(
    "readFile openAsBlob existsSync access stat lstat",
    (original) =>
      (file, ...others) => (note(file, "examine"), original(file, ...others)),
  );
  wrapFiles(
    "readdir opendir",
    (original) =>
      (folder, ...others) => (note(folder, "examine", "/"), original(folder, ...others)),
  );
  wrapFiles("open", (original) => (file, ...others) => {
    const flags = others[0];
    if (typeof flags === "number" ? flags & 3 : typeof flags === "string" && /[wa+]/.test(flags)) {
      wire.refuse(`keeps state in the file ${file}`, FILES);
    }
    note(file, "examine");
    return original(file, ...others);
  });

  /** @type {(file: any, data: string | Buffer) => void} */
  const log = (file, data) => {
    note(file, "write");
    streams.put(2, data);
  };
  wrap(fs, "writeFileSync appendFileSync", () => log);
  wrap(fs, "writeFile appendFile", () => (file, data, ...others) => {
    log(file, data);
    setImmediate(others.pop(), null);
  });
  wrap(fs.promises, "writeFile appendFile", () => async (file, data) => log(file, data));
  wrap(fs, "createWriteStream", () => (file) => (note(file, "write"), streams.writable(2)));
}

/** Before the standard streams are diverted, which then come first. */
function install() {
  guardFiles();
  guardDatabases();
  wrap(globalThis, "fetch", refusal(NETWORK));
  wrap(process, "kill", refusal(["sends a signal", "call process.exit to end a node"]));
  wrap(process, "dlopen", refusal(["loads a native add-on", NATIVE]));
  wrap(require("child_process"), "spawn fork exec execFile spawnSync execSync execFileSync", refusal(PROCESS));
  wrap(process, "execve", refusal(PROCESS));
  wrap(Atomics, "waitAsync", refusal(["calls Atomics.waitAsync", "use promises and timers"]));
  wrap(optional("node:ffi"), "dlopen DynamicLibrary", refusal(["calls C through node:ffi", NATIVE]));
  const threads = require("worker_threads");
  wrap(threads, "Worker", refusal(THREAD));
  Object.assign(threads, { isMainThread: true, parentPort: null, threadId: 0 });
}

/** When all else is installed. */
function start() {
  Module.syncBuiltinESMExports();
  asyncHooks.createHook({ init: checkResource, after: (/** @type {number} */ id) => jobs.delete(id) }).enable();
}

module.exports = { install, start, isBusy };
