// Standard input, output and error, in each way that a script can reach them.
"use strict";

const fs = require("fs");
const { Readable, Writable } = require("stream");
const { StringDecoder } = require("string_decoder");
const { clock } = require("./clock.cjs");
const wire = require("./wire.cjs");

/** @type {Map<unknown, number>} */
const STANDARD = new Map();
["/dev/stdin", "/dev/stdout", "/dev/stderr"].forEach((path, number) => STANDARD.set(path, number).set(number, number));

const decoders = [0, 1, 2].map(() => new StringDecoder());
let isRead = false;
/** @type {Buffer} */
let unread = Buffer.alloc(0);
/** @type {Readable} */
const stdin = Object.assign(new Readable({ read: () => (isRead = true) }), {
  fd: 0,
  ref: () => stdin,
  unref: () => stdin,
});

/** @return {boolean} whether input would reach the node through process.stdin */
function isListening() {
  return isRead && !stdin.destroyed && (stdin.readableFlowing !== false || stdin.listenerCount("readable") > 0);
}

/**
 * @param {number} descriptor
 * @param {string | Buffer} data
 * @return {number} its bytes
 */
function put(descriptor, data) {
  wire.put(descriptor, typeof data === "string" ? data : decoders[descriptor].write(data));
  return Buffer.byteLength(data);
}

/**
 * @param {number} descriptor
 * @return {Writable}
 */
function writable(descriptor) {
  /** @type {(data: string | Buffer, encoding: string, done: () => void) => void} */
  const write = (data, _, done) => {
    put(descriptor, data);
    done();
  };
  return Object.assign(new Writable({ decodeStrings: false, highWaterMark: 1 << 30, write }), { fd: descriptor });
}

/**
 * @param {ArrayBufferView} buffer
 * @param {any} offset or an object with offset and length
 * @param {number=} length
 * @return {Buffer} that part of it
 */
function part(buffer, offset, length) {
  const range = typeof offset === "object" && offset !== null ? offset : { offset, length };
  const rest = Buffer.from(buffer.buffer, buffer.byteOffset, buffer.byteLength).subarray(range.offset ?? 0);
  return rest.subarray(0, range.length ?? rest.length);
}

/**
 * @param {Buffer} target
 * @return {number}
 */
function readBlocking(target) {
  while (unread.length === 0) {
    clock.wait(Infinity, true);
    unread = clock.takeInput() ?? unread;
  }
  const size = unread.copy(target);
  unread = unread.subarray(size);
  return size;
}

/**
 * Replaces a function of fs for the standard streams.
 * @param {string} name
 * @param {(descriptor: number, ...others: any[]) => unknown} replacement which gets the descriptor and the other arguments
 */
function divert(name, replacement) {
  const original = Reflect.get(fs, name);
  Reflect.set(fs, name, (/** @type {any} */ file, /** @type {any[]} */ ...others) => {
    const descriptor = STANDARD.get(file);
    return descriptor === undefined ? original(file, ...others) : replacement(descriptor, ...others);
  });
}

function install() {
  const streams = { stdin, stdout: writable(1), stderr: writable(2) };
  for (const [name, value] of Object.entries(streams)) {
    Object.defineProperty(process, name, { value, enumerable: true, configurable: true });
  }
  Object.assign(console, new console.Console(streams.stdout, streams.stderr, false));

  /** @type {(descriptor: number, data: any, offset: any, length: any) => number} */
  const write = (descriptor, data, offset, length) =>
    put(descriptor, typeof data === "string" ? data : part(data, offset, length));
  divert("writeSync", write);
  divert("write", (descriptor, ...others) => {
    const callback = others.pop();
    setImmediate(callback, null, write(descriptor, others[0], others[1], others[2]), others[0]);
  });
  divert("writevSync", (descriptor, parts) => put(descriptor, Buffer.concat(parts)));
  divert("writev", (descriptor, parts, ...others) => {
    setImmediate(others.pop(), null, put(descriptor, Buffer.concat(parts)), parts);
  });
  divert("writeFileSync", put);
  divert("appendFileSync", put);
  divert("openSync", (descriptor) => descriptor);
  divert("closeSync", () => {});
  divert("readSync", (_, buffer, offset, length) => readBlocking(part(buffer, offset, length)));
  divert("readFileSync", () => wire.refuse("reads standard input to its end", "read it line by line with readline"));
  divert("read", () => wire.refuse("calls fs.read on standard input", "use process.stdin or fs.readSync"));

  const { createReadStream, createWriteStream } = fs;
  /** @type {(path: any, options: any) => number | undefined} */
  const descriptorOf = (path, options) => STANDARD.get(options?.fd ?? path);
  Reflect.set(fs, "createReadStream", (/** @type {any} */ path, /** @type {any} */ options) => {
    if (descriptorOf(path, options) !== 0) return createReadStream(path, options);
    const encoding = typeof options === "string" ? options : options?.encoding;
    return encoding ? stdin.setEncoding(encoding) : stdin;
  });
  Reflect.set(fs, "createWriteStream", (/** @type {any} */ path, /** @type {any} */ options) => {
    const descriptor = descriptorOf(path, options);
    return descriptor ? writable(descriptor) : createWriteStream(path, options);
  });
}

module.exports = { install, stdin, isListening, put, writable };
