// One instance's descriptors. No call reaches a real file. The module sees an empty folder, and what it writes to a
// file there goes to its standard error, since many nodes keep a log.
"use strict";

const { Errno } = require("./system.cjs");
const wire = require("./wire.cjs");

const INPUT = 0;
const OUTPUT = 1;
const ROOT = 3;
const LOG = 4;

const DIRECTORY = 3;
const REGULAR_FILE = 4;
const NON_BLOCKING = 4;
const CREATE = 1;
const EXCLUSIVE = 4;

const PATH_BYTES_MAX = 256;
const PATHS_MAX = 1024;

class Files {
  /**
   * @param {InstanceType<typeof import("./system.cjs").System>} system
   * @param {boolean} isNonBlocking whether a read returns at once when there is no input
   */
  constructor(system, isNonBlocking) {
    /** @private */
    this.system = system;
    /** @private */
    this.isNonBlocking = isNonBlocking;
    /** @type {string[]} the files that it has created; the first has the descriptor LOG */
    this.logs = [];
    /** @type {?string} a file that it did not find, since it last read its input */
    this.missed = null;
    /** @type {Set<string>} the files that it has done without */
    this.absent = new Set();
  }

  /**
   * @private
   * @param {number} address
   * @param {number} size
   * @return {string}
   */
  path(address, size) {
    return JSON.stringify("/" + this.system.slice(address, Math.min(size, PATH_BYTES_MAX)).toString());
  }

  /**
   * @private
   * @param {number} vectors
   * @param {number} count
   * @param {number} result
   * @param {(buffer: Buffer) => number} transfer returns the number of bytes
   */
  transferAll(vectors, count, result, transfer) {
    const bytes = this.system.bytes;
    let total = 0;
    for (let at = vectors; at < vectors + 8 * Math.min(count, 1024); at += 8) {
      total += transfer(this.system.slice(bytes.readUInt32LE(at), bytes.readUInt32LE(at + 4)));
    }
    bytes.writeUInt32LE(total, result);
  }

  /**
   * @private
   * @param {number} descriptor
   * @param {number} vectors
   * @param {number} count
   * @param {number} result
   * @return {number}
   */
  read(descriptor, vectors, count, result) {
    const system = this.system;
    if (this.logs[descriptor - LOG]) {
      const path = this.logs[descriptor - LOG];
      wire.fail("UNSUPPORTED", `reads the file ${path}, but a module has no files; keep its state in memory or in lin-kv`);
    }
    if (descriptor !== INPUT) return Errno.BADF;
    while (system.input.length === 0) {
      if (this.isNonBlocking) return Errno.AGAIN;
      system.exchange(Infinity);
    }
    this.noteAbsent(this.missed);
    this.missed = null;
    wire.forgetErrors();
    this.transferAll(vectors, count, result, (target) => {
      const size = system.input.copy(target);
      system.input = system.input.subarray(size);
      return size;
    });
    return Errno.SUCCESS;
  }

  /**
   * @private
   * @param {number} descriptor
   * @param {number} vectors
   * @param {number} count
   * @param {number} result
   * @return {number}
   */
  write(descriptor, vectors, count, result) {
    if (descriptor === INPUT || descriptor === ROOT || !this.isOpen(descriptor)) return Errno.BADF;
    this.transferAll(vectors, count, result, (source) => {
      (descriptor === OUTPUT ? wire.putOutput : wire.putErrors)(source);
      return source.length;
    });
    return Errno.SUCCESS;
  }

  /**
   * @private
   * @param {string} path
   * @param {number} flags
   * @param {number} result
   * @return {number}
   */
  open(path, flags, result) {
    // A node that ignored the error would go on with zeros for random bytes.
    if (/^"\/dev\/(u?random|stdin|stdout)"$/.test(path)) {
      wire.fail("UNSUPPORTED", `opens ${path}, but a module has no files; use the library's standard streams and random bytes`);
    }
    if (flags & EXCLUSIVE) this.noteAbsent(path); // its success says that no node has made the file
    if (!this.logs.includes(path)) {
      if (!(flags & CREATE) || this.logs.length === PATHS_MAX) {
        this.noteAbsent(path);
        return this.miss(path);
      }
      wire.reportFile("write", path);
      this.logs.push(path);
      this.missed = null;
    }
    this.system.bytes.writeUInt32LE(LOG + this.logs.indexOf(path), result);
    return Errno.SUCCESS;
  }

  /**
   * A missing status alone does not count, since older versions of Go ask for it before it creates a log.
   * @private
   * @param {?string} path
   */
  noteAbsent(path) {
    if (path === null || this.absent.has(path) || this.absent.size === PATHS_MAX) return;
    this.absent.add(path);
    wire.reportFile("miss", path);
  }

  /**
   * @private
   * @param {string} path
   * @return {number}
   */
  miss(path) {
    this.missed = path;
    return Errno.NOENT;
  }

  /**
   * @private
   * @param {number} descriptor
   * @return {boolean}
   */
  isOpen(descriptor) {
    return descriptor < LOG + this.logs.length;
  }

  /**
   * Fills a structure with zeros and the type of a file. A pipe has none.
   * @private
   * @param {number} descriptor
   * @param {Buffer} target
   * @param {number} typeOffset
   * @return {number}
   */
  describe(descriptor, target, typeOffset) {
    target.fill(0)[typeOffset] = descriptor < ROOT ? 0 : descriptor === ROOT ? DIRECTORY : REGULAR_FILE;
    return this.isOpen(descriptor) ? Errno.SUCCESS : Errno.BADF;
  }

  /** @return {Record<string, import("./system.cjs").Call>} */
  calls() {
    const system = this.system;
    const ignore = (/** @type {number} */ descriptor) => (this.isOpen(descriptor) ? Errno.SUCCESS : Errno.BADF);
    return {
      fd_read: this.read.bind(this),
      fd_write: this.write.bind(this),
      fd_close: ignore,
      fd_sync: ignore,
      fd_datasync: ignore,
      path_create_directory: ignore,
      fd_seek: () => Errno.SPIPE,
      fd_tell: () => Errno.SPIPE,
      fd_fdstat_get: (descriptor, result) => {
        const target = system.slice(result, 24);
        const errno = this.describe(descriptor, target, 0);
        target[2] = descriptor === INPUT && this.isNonBlocking ? NON_BLOCKING : 0;
        target.fill(0xff, 8); // all rights
        return errno;
      },
      fd_fdstat_set_flags: (descriptor, flags) => {
        if (descriptor === INPUT) this.isNonBlocking = (flags & NON_BLOCKING) !== 0;
      },
      fd_filestat_get: (descriptor, result) => this.describe(descriptor, system.slice(result, 64), 16),
      fd_prestat_get: (descriptor, result) => {
        system.slice(result, 8).fill(0)[4] = "/".length;
        return descriptor === ROOT ? Errno.SUCCESS : Errno.BADF;
      },
      fd_prestat_dir_name: (descriptor, result) => {
        system.slice(result, 1).fill("/");
      },
      path_filestat_get: (folder, lookup, name, size, result) => {
        const path = this.path(name, size);
        return !this.logs.includes(path) ? this.miss(path) : this.describe(LOG, system.slice(result, 64), 16);
      },
      path_open: (folder, lookup, name, size, flags, ...rest) =>
        this.open(this.path(name, size), flags, rest[3]),
    };
  }
}

module.exports = { Files };
