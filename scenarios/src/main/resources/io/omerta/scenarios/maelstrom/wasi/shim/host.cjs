// node host.cjs MODULE SHA256 [ARGUMENT...]: runs one instance of a module after another on virtual time.
"use strict";

if (parseInt(process.versions.node, 10) < 26) {
  console.error("this is Node.js " + process.versions.node);
  process.exit(1);
}

const { writeSync } = require("fs");
const { setFlagsFromString } = require("v8");
const { Worker } = require("worker_threads");

// Set here, since an option that a later V8 lacks would be fatal on the command line. Optimising a function pays
// only late in a search.
setFlagsFromString("--wasm-tiering-budget=100000000");

// A worker can have a deeper stack than the main thread, which is then free to notice that the simulator has gone.
const resourceLimits = { stackSizeMb: 32, maxYoungGenerationSizeMb: 4, maxOldGenerationSizeMb: 128 };
new Worker(__dirname + "/instances.cjs", { argv: process.argv.slice(2), resourceLimits, stdout: true, stderr: true })
  .on("error", (/** @type {Error} */ error) => writeSync(2, error.stack + "\n"))
  .on("exit", (status) => process.exit(status));

// Ctrl-C reaches us too, and must not look like a failure of the node.
for (const signal of ["SIGHUP", "SIGINT", "SIGTERM"]) process.on(signal, () => {});

const parent = process.ppid;
setInterval(() => process.ppid === parent || process.kill(process.pid, "SIGKILL"), 1000);
