// node host.cjs SCRIPT [ARGUMENT...]: runs one node after another on virtual time. Each has a worker of its own, with
// its own globals and modules, which starts in a fraction of the time of a process.
"use strict";

if (parseInt(process.versions.node, 10) < 26) {
  console.error("this is Node.js " + process.versions.node);
  process.exit(1);
}

const { Worker } = require("worker_threads");
const { writeSync } = require("fs");

/** Starts a worker, and the next one when the simulator has dismissed its node. */
function serve() {
  const options = { argv: process.argv.slice(2), stdout: true, stderr: true };
  new Worker(__dirname + "/node.cjs", options)
    .on("error", (/** @type {Error} */ error) => writeSync(2, error.stack + "\n"))
    .on("exit", (/** @type {number} */ status) => (status === 0 ? serve() : process.exit(status)));
}

serve();

// Ctrl-C reaches us too, and must not look like a failure of the node. The simulator ends us.
for (const signal of ["SIGHUP", "SIGINT", "SIGTERM"]) process.on(signal, () => {});

// If the simulator has gone, a busy node would not notice.
const parent = process.ppid;
setInterval(() => process.ppid === parent || process.kill(process.pid, "SIGKILL"), 1000);
