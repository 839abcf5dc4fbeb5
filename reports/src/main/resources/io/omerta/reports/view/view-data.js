// The recording behind the page: unpacked once, then only read. Times are microseconds.
var recording = {
  /** @return {!Promise<!Object>} */
  async open() {
    if (!window["DecompressionStream"] || !window["BigUint64Array"]) {
      const told = document.createElement("p");
      told.textContent = "This browser is too old to play a recording. The report of the run, index.html beside this page, still works.";
      document.body.append(told);
      throw new Error(told.textContent);
    }
    const packed = atob((document.getElementById("data").textContent || "").trim());
    const bytes = new Uint8Array(packed.length);
    for (let i = 0; i < packed.length; i++) bytes[i] = packed.charCodeAt(i);
    const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip"));
    const whole = await new Response(stream).arrayBuffer();
    const length = new DataView(whole).getUint32(0, true);
    const data = JSON.parse(new TextDecoder().decode(new Uint8Array(whole, 4, length)));
    let place = 4 + length;
    const columns = {};
    for (const name of Object.keys(data["columns"])) {
      const size = data["columns"][name];
      // Columns need not begin at a multiple of four.
      columns[name] = new Int32Array(whole.slice(place, place + 4 * size));
      place += 4 * size;
    }
    return recording.index(data, columns);
  },

  /** Adds what the page looks things up by. */
  index(data, columns) {
    const time = (high, low) => {
      const times = new Float64Array(high.length);
      for (let i = 0; i < times.length; i++) times[i] = high[i] * 1048576 + low[i];
      return times;
    };
    const c = columns;
    const sent = time(c["sentHigh"], c["sentLow"]);
    const count = sent.length;
    const bySent = recording.order(sent);
    const arrivals = recording.arrivals(data["nodes"].length, c["to"], c["dropped"]);
    const took = time(c["tookHigh"], c["tookLow"]);
    const sorted = took.slice().sort();
    const longest = count === 0 ? 0 : sorted[count - 1];
    const at = time(c["stepHigh"], c["stepLow"]);
    const first = Math.min(data["end"], count > 0 ? sent[bySent[0]] : Infinity, at.length > 0 ? at[0] : Infinity, ...data["marks"].map((mark) => mark["from"]));
    const begin = Math.max(data["begin"], first);
    const status = data["nodes"].map(() => []);
    data["status"].forEach(([when, node, is, text]) => status[node].push({ at: when, node, is, text }));
    return {
      begin,
      end: Math.max(begin + 1, data["end"]),
      beginsLate: data["begin"] > 0,
      cutOff: data["cutOff"],
      regions: data["regions"],
      regionKeys: data["regionKeys"],
      regionOf: data["regionOf"],
      nodes: data["nodes"],
      land: data["land"],
      marks: data["marks"].map((mark) => ({ kind: mark["kind"], text: mark["text"], from: mark["from"], until: mark["until"] })),
      status,
      conflict: data["conflict"] ? conflict.read(data["conflict"]) : null,
      texts: data["texts"],
      contents: data["contents"],
      messages: { count, sent, took, from: c["from"], to: c["to"], kind: c["kind"], size: c["size"], dropped: c["dropped"], bySent, arrivals, longest, median: sorted[count >> 1] || 1, late: sorted[Math.floor(count * 0.999)] || 0 },
      steps: { count: c["stepNode"].length, at, node: c["stepNode"], session: c["session"], machine: c["machine"], cause: c["cause"], sender: c["sender"], received: c["received"], state: c["state"], what: c["what"] },
      sends: { count: c["sendStep"].length, step: c["sendStep"], to: c["sendTo"], name: c["sendName"], content: c["sendContent"] },
    };
  },

  /**
   * Messages are recorded as they end, and drawn as they begin: their numbers by the time at which they were sent. Sorted as whole
   * numbers of 64 bits, time above and number below, which browsers do many times faster than with a function that compares.
   * @param {!Float64Array} sent
   */
  order(sent) {
    const count = sent.length;
    const keys = new Uint32Array(2 * count);
    let last = 0;
    for (let i = 0; i < count; i++) if (sent[i] > last) last = sent[i];
    // Room for 2^20 numbers; times of years lose microseconds.
    const unit = Math.max(1, Math.pow(2, Math.ceil(Math.log2(last + 1)) - 43));
    for (let i = 0; i < count; i++) {
      const time = Math.floor(sent[i] / unit);
      keys[2 * i] = (((time % 4096) << 20) | i) >>> 0;
      keys[2 * i + 1] = Math.floor(time / 4096);
    }
    new BigUint64Array(keys.buffer).sort();
    const order = new Uint32Array(count);
    for (let i = 0; i < count; i++) order[i] = keys[2 * i] & 0xfffff;
    return order;
  },

  /** For each node the messages that arrived there, in order. */
  arrivals(nodes, to, dropped) {
    const ends = new Uint32Array(nodes + 1);
    for (let i = 0; i < to.length; i++) if (dropped[i] < 0) ends[to[i] + 1]++;
    for (let node = 0; node < nodes; node++) ends[node + 1] += ends[node];
    const all = new Uint32Array(ends[nodes]);
    const next = ends.slice();
    for (let i = 0; i < to.length; i++) if (dropped[i] < 0) all[next[to[i]]++] = i;
    return Array.from({ length: nodes }, (_, node) => all.subarray(ends[node], ends[node + 1]));
  },

  /** The first place in an ascending list whose value is not below the one sought. */
  first(length, value, sought) {
    let low = 0;
    let high = length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (value(middle) < sought) low = middle + 1;
      else high = middle;
    }
    return low;
  },

  /**
   * The message that caused another one: on whose arrival it was sent, or else the last that its receiver had sent to its sender,
   * as when a block is asked for and waits for its turn. -1 if there is none: its sender began by itself.
   */
  cause(data, message) {
    const m = data.messages;
    const arrived = m.arrivals[m.from[message]];
    const end = (i) => m.sent[arrived[i]] + m.took[arrived[i]];
    const place = recording.first(arrived.length, end, m.sent[message] + 2) - 1;
    if (place >= 0 && m.sent[message] - end(place) < 2) return arrived[place];
    for (let i = place; i >= 0 && i > place - 500; i--) if (m.from[arrived[i]] === m.to[message]) return arrived[i];
    return -1;
  },

  /** Whether a node is "up", "crashed" or "paused" at a time. */
  status(data, node, at) {
    const changes = data.status[node];
    const place = recording.first(changes.length, (i) => changes[i].at, Math.floor(at) + 1);
    return place === 0 ? "up" : changes[place - 1].is;
  },

  /**
   * The lines of a step that begin with one of some words and a colon, such as "print".
   * @param {*} data @param {number} step @param {!RegExp} words @return {!Array<string>}
   */
  notes(data, step, words) {
    return data.texts[data.steps.what[step]].split("\n").filter((line) => words.test(line));
  },

  /** Whether a step is that of a whole node, and not of one of its state machines. @param {*} data @param {number} step */
  isOfNode(data, step) {
    return data.texts[data.steps.machine[step]] === data.nodes[data.steps.node[step]];
  },

  /** @param {string} text @param {number} length @return {string} */
  short(text, length) {
    return text.length > length ? text.slice(0, length - 1) + "…" : text;
  },

  /** A time as people read it. */
  time(micros) {
    const seconds = Math.round(micros / 1000) / 1000;
    const pad = (value, digits) => String(value).padStart(digits, "0");
    const days = Math.floor(seconds / 86400);
    return (days > 0 ? days + " d " : "") + pad(Math.floor(seconds / 3600) % 24, 2) + ":" + pad(Math.floor(seconds / 60) % 60, 2) + ":" + (seconds % 60).toFixed(3).padStart(6, "0");
  },

  /** A stretch of time as people read it. */
  span(micros) {
    const digits = (value) => (value < 100 ? value.toPrecision(3) : Math.round(value).toLocaleString("en"));
    return micros < 1000 ? Math.round(micros) + " µs" : micros < 1e6 ? digits(micros / 1000) + " ms" : digits(micros / 1e6) + " s";
  },
};
