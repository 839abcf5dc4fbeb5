// What differs between two real processes: random bytes and the process id.
"use strict";

const crypto = require("crypto");
const os = require("os");

/**
 * @param {string} seed
 * @param {number} processId
 */
function install(seed, processId) {
  const key = crypto.createHash("sha256").update(seed).digest();
  const stream = crypto.createCipheriv("aes-256-ctr", key, Buffer.alloc(16));
  const bytes = (/** @type {number} */ size) => stream.update(Buffer.alloc(size));

  let pool = bytes(0);
  let used = 0;
  const random = () => {
    if (used === pool.length) [pool, used] = [bytes(1024), 0];
    used += 8;
    return ((pool.readUInt32LE(used - 8) >>> 11) * 2 ** 32 + pool.readUInt32LE(used - 4)) / 2 ** 53;
  };

  /** @type {(target: any, offset?: number, size?: number) => any} */
  const fill = (target, offset = 0, size = undefined) => {
    const width = target.BYTES_PER_ELEMENT ?? 1;
    const all = ArrayBuffer.isView(target)
      ? Buffer.from(target.buffer, target.byteOffset, target.byteLength)
      : Buffer.from(target);
    bytes(size === undefined ? all.length - offset * width : size * width).copy(all, offset * width);
    return target;
  };

  /** @type {(version: number, id: Buffer) => string} */
  const uuid = (version, id) => {
    id[6] = (id[6] & 0x0f) | (version << 4);
    id[8] = (id[8] & 0x3f) | 0x80;
    return id.toString("hex").replace(/(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
  };
  const randomUUID = () => uuid(4, bytes(16));

  /** RFC 9562, section 5.7: 48 bits of the wall clock in milliseconds, and the rest at random. */
  const randomUUIDv7 = () => {
    const id = bytes(16);
    id.writeUIntBE(Math.max(0, Date.now()), 0, 6);
    return uuid(7, id);
  };

  /** @type {(first: number, second?: number) => number} */
  const randomInt = (first, second) => {
    const [low, high] = second === undefined ? [0, first] : [first, second];
    if (!(low < high)) throw new RangeError('The value of "max" is out of range');
    return low + Math.floor(random() * (high - low));
  };

  /** @type {(draw: Function) => (...values: any[]) => any} */
  const withCallback =
    (draw) =>
    (...values) => {
      if (typeof values[values.length - 1] !== "function") return draw(...values);
      const callback = values.pop();
      setImmediate(callback, null, draw(...values));
      return undefined;
    };

  Object.assign(Math, { random });
  Object.assign(crypto, {
    randomBytes: withCallback(bytes),
    pseudoRandomBytes: withCallback(bytes),
    randomFill: withCallback(fill),
    randomFillSync: fill,
    randomInt: withCallback(randomInt),
    randomUUID,
    randomUUIDv7,
  });
  // crypto.getRandomValues and the global crypto lead here.
  Object.defineProperties(crypto.webcrypto, { getRandomValues: { value: fill }, randomUUID: { value: randomUUID } });
  Object.defineProperties(process, { pid: { value: processId }, ppid: { value: 1 } });
  // As under Maelstrom, all nodes have the name of one computer. With ours, no run would replay elsewhere.
  Object.assign(os, { hostname: () => "localhost" });
}

module.exports = { install };
