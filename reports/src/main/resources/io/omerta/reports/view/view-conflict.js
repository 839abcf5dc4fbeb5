// The operations that conflict: a time line for each node that takes part, and the same as a list. Time runs to the right, but not to
// scale, since a crash of a millisecond may matter as much as a delay of seconds. Every distance keeps the order of events.
var conflict = {
  LANE: 56,
  TOP: 40,
  NAMES: 76,
  /** The least distance between two times, and the width of a character, in pixels. */
  GAP: 9,
  LETTER: 6.3,
  COLOURS: 6,

  /** @param {!Object} json @return {!Object} */
  read(json) {
    return {
      statement: json["statement"],
      reason: json["reason"],
      historyLength: json["historyLength"],
      omitted: json["omitted"],
      end: json["end"],
      operations: json["operations"].map((o, place) => ({ place, client: o["client"], text: o["text"], called: o["called"], ended: o["ended"] })),
      messages: json["messages"].map((m) => ({ operation: m["operation"], from: m["from"], to: m["to"], kind: m["kind"], content: m["content"], sent: m["sent"], end: m["end"], fate: m["fate"], why: m["why"] })),
      events: json["events"].map((e) => ({ at: e["at"], node: e["node"], kind: e["kind"], text: e["text"] })),
    };
  },

  /** @param {number} operation @return {string} the style of what belongs to it */
  colour: (operation) => (operation < 0 ? "other" : "op" + (operation % conflict.COLOURS)),

  /** Whether a message arrives, or is dropped, before the conflict is complete. @param {*} c @param {*} message */
  ends: (c, message) => message.end >= 0 && message.end <= c.end,

  /**
   * The texts beside the lanes. Above a lane stands what its node sends, and below it what happens there.
   * @param {*} c @param {number} detail 2 for all, 1 without states, writes and printed lines, 0 for faults alone
   * @return {!Array<!Object>} in the order of time
   */
  labels(c, detail) {
    const labels = new Map();
    const add = (node, at, below, text, style) => {
      const key = node + " " + at + " " + below;
      // A fault takes the place of what its node has just done.
      if (!labels.has(key) || (style === "harm" && labels.get(key).style !== style)) labels.set(key, { node, at, below, texts: [], style });
      const label = labels.get(key);
      if (!label.texts.includes(text) && (label.style !== "harm" || style === "harm")) label.texts.push(text);
    };
    c.events.forEach((event) => {
      if (event.kind === "down" || event.kind === "lie") add(event.node, event.at, true, event.kind === "lie" ? conflict.deed(event) : event.text, "harm");
      else if (detail > 1 && event.kind !== "up") add(event.node, event.at, true, conflict.deed(event).replace(/^(prints|is now|has) /, ""), "small");
    });
    if (detail > 0) c.messages.forEach((message) => add(message.from, message.sent, false, message.kind, "kind " + conflict.colour(message.operation)));
    return Array.from(labels.values(), (label) => Object.assign(label, { text: recording.short(label.texts.join(", "), label.style === "harm" ? 44 : 26) })).sort((a, b) => a.at - b.at);
  },

  /**
   * Puts each time as far left as it can be: after the one before, and where no text runs into the next of its row.
   * @param {*} c @param {!Array<!Object>} labels @param {number} gap
   * @return {{places: !Map<number, number>, width: number}}
   */
  place(c, labels, gap) {
    const times = [c.end, ...c.events.filter((e) => e.kind === "up").map((e) => e.at), ...labels.map((label) => label.at)];
    c.operations.forEach((o) => times.push(o.called, o.ended < 0 ? c.end : o.ended));
    c.messages.forEach((m) => times.push(m.sent, conflict.ends(c, m) ? m.end : c.end));
    const barEnd = (o) => (o.ended >= 0 ? o.ended : (conflict.next(c, o) || { called: c.end }).called);
    const spans = c.operations.map((o) => ({ from: o.called, until: barEnd(o), width: conflict.title(o).length * 8.4 + 12 }));
    const last = new Map();
    labels.forEach((label) => {
      const before = last.get(label.node + " " + label.below);
      if (before) spans.push({ from: before.at, until: label.at, width: conflict.width(before.text, before.style) + 8 });
      last.set(label.node + " " + label.below, label);
    });
    const places = new Map();
    let x = 14 - gap;
    Array.from(new Set(times)).sort((a, b) => a - b).forEach((at) => {
      x = Math.max(x + gap, ...spans.filter((span) => span.until === at && span.from < at).map((span) => places.get(span.from) + span.width));
      places.set(at, x);
    });
    return { places, width: Math.max(x + 50, ...labels.map((label) => places.get(label.at) + conflict.width(label.text, label.style) + 8)) };
  },

  /** The operation that the same client calls next; undefined if there is none. @param {*} c @param {*} operation */
  next: (c, operation) => c.operations.find((later) => later.client === operation.client && later.called > operation.called),

  /** How wide a text is drawn; faults are bold. @param {string} text @param {string} style @return {number} */
  width: (text, style) => text.length * conflict.LETTER * (style === "harm" ? 1.2 : 1),

  /** @param {*} operation @return {string} */
  title: (operation) => recording.short(operation.text, 40),

  /** With as many texts as fit, and stretched to the room. What is too wide even without them scrolls. @param {*} c @param {number} room */
  layout(c, room) {
    for (let detail = 2; ; detail--) {
      const labels = conflict.labels(c, detail);
      const { places, width } = conflict.place(c, labels, detail > 0 ? conflict.GAP : 3);
      if (width <= room || detail === 0) {
        const stretch = Math.max(1, room / width);
        return { labels, width: Math.floor(width * stretch), x: (at) => places.get(at) * stretch };
      }
    }
  },

  /** @param {*} box @param {*} data @param {function(*, *)} pick is given what was clicked, and its drawing */
  draw(box, data, pick) {
    const c = data.conflict;
    const svg = sequence.svg;
    const clients = new Set(c.operations.map((o) => o.client));
    const nodes = Array.from(new Set([...clients, ...c.messages.flatMap((m) => [m.from, m.to]), ...c.events.map((e) => e.node)])).sort((a, b) => a - b);
    const y = (node) => conflict.TOP + nodes.indexOf(node) * conflict.LANE;
    const height = conflict.TOP + nodes.length * conflict.LANE - 22;
    const left = Math.max(conflict.NAMES, ...nodes.map((node) => Math.min(20, data.nodes[node].length) * 7 + 8));
    const { labels, width, x } = conflict.layout(c, box.clientWidth - left);
    const names = svg("svg", { width: left, height, class: "names" });
    const picture = svg("svg", { width, height, class: "picture", role: "group" });
    const group = (thing, style, told) => {
      const made = svg("g", { class: style, tabindex: 0, role: "button", "aria-label": told });
      made.append(svg("title", {}, told));
      made.addEventListener("click", () => pick(thing, made));
      made.addEventListener("keydown", (event) => event.key === "Enter" && pick(thing, made));
      picture.append(made);
      return made;
    };
    nodes.forEach((node) => {
      names.append(svg("text", { x: 0, y: y(node) + 4 }, recording.short(data.nodes[node], 20)));
      if (clients.has(node)) names.append(svg("text", { x: 0, y: y(node) + 17, class: "small" }, "client"));
      picture.append(svg("line", { class: "lane", x1: 0, x2: width, y1: y(node), y2: y(node) }));
    });
    let free = 0;
    c.operations.flatMap((o) => (o.ended < 0 ? [o.called] : [o.called, o.ended])).sort((a, b) => a - b).forEach((at) => {
      picture.append(svg("line", { class: "guide", x1: x(at), x2: x(at), y1: 16, y2: height }));
      const text = (at / 1e6).toFixed(3) + " s";
      if (x(at) - 12 < free) return;
      picture.append(svg("text", { class: "small", x: x(at) - 12, y: 11 }, text));
      free = x(at) - 12 + text.length * conflict.LETTER + 4;
    });
    c.events.filter((event) => event.kind === "down").forEach((down) => {
      const up = conflict.recovery(c, down);
      group(down, "harm", data.nodes[down.node] + " " + down.text).append(svg("rect", { class: "down", x: x(down.at), y: y(down.node) - 8, width: Math.max(4, (up ? x(up.at) : width) - x(down.at)), height: 16 }));
    });
    const texts = [];
    c.messages.forEach((message) => {
      const harmed = message.fate !== "arrived";
      const made = group(message, harmed ? "harm" : "arrived " + conflict.colour(message.operation), conflict.about(data, message));
      const way = Math.sign(y(message.to) - y(message.from));
      const edge = (node) => (clients.has(node) ? 11 * way : 0);
      const [x1, y1] = [x(message.sent), y(message.from) + edge(message.from)];
      const ends = conflict.ends(c, message);
      const x2 = ends ? Math.max(x(message.end), message.fate === "dropped" ? x1 + 14 : 0) : width - 4;
      // What does not arrive stops short of its lane.
      const y2 = y(message.to) - (ends && message.fate !== "dropped" ? edge(message.to) : 16 * way);
      // A message to the node itself makes a bow.
      const bend = [(x1 + x2) / 2, (y1 + y2) / 2 + (way === 0 ? Math.min(14, (x2 - x1) / 2) : 0)];
      const d = "M" + x1 + " " + y1 + "Q" + bend.join(" ") + " " + x2 + " " + y2;
      made.append(svg("path", { class: "hit", d }), svg("path", { class: "arrow", d }));
      if (ends && message.fate === "dropped") made.append(svg("text", { x: x2, y: y2 + 4, "text-anchor": "middle" }, "✕"));
      else made.append(svg("path", { class: "head", d: "M0 0L-8 -3.5L-8 3.5z", transform: "translate(" + x2 + " " + y2 + ") rotate(" + (Math.atan2(y2 - bend[1], x2 - bend[0]) * 180) / Math.PI + ")" }));
      if (harmed) texts.push({ text: recording.short(message.kind + " " + message.why, 44), x1, y1, x2, y2 });
    });
    c.operations.forEach((o) => {
      const made = group(o, conflict.colour(o.place), data.nodes[o.client] + ": " + o.text);
      // One whose outcome is unknown never ends, and its client goes on with others.
      const next = conflict.next(c, o);
      const until = o.ended >= 0 ? x(o.ended) : Math.min(x(o.called) + conflict.title(o).length * 8.4 + 12, next ? x(next.called) - 2 : width);
      if (o.ended < 0) made.append(svg("rect", { class: "bar open", x: x(o.called), y: y(o.client) - 4, width: width - x(o.called), height: 8 }));
      made.append(svg("rect", { class: "bar", x: x(o.called), y: y(o.client) - 11, width: Math.max(3, until - x(o.called)), height: 22, rx: 4 }));
      made.append(svg("text", { class: "call", x: x(o.called) + 6, y: y(o.client) + 4.5 }, conflict.title(o)));
    });
    const taken = [];
    const write = (text, style, at, top) => {
      const holder = svg("g", { class: style, "pointer-events": "none" });
      holder.append(svg("text", { class: style, x: at, y: top }, text));
      picture.append(holder);
      taken.push({ at, top, until: at + conflict.width(text, style) });
    };
    labels.forEach((label) => write(label.text, label.style, x(label.at) + 3, y(label.node) + (clients.has(label.node) ? (label.below ? 24 : -15) : label.below ? 20 : -6)));
    // The fate of a message stands on its arrow, at the first place that no other text has.
    texts.forEach(({ text, x1, y1, x2, y2 }) => {
      const long = conflict.width(text, "harm");
      const spots = [0.8, 0.65, 0.9, 0.5, 0.35, 0.2].map((part) => ({ at: Math.max(2, Math.min(width - long - 8, x1 + part * (x2 - x1) - long / 2)), top: y1 + part * (y2 - y1) + 4 }));
      const isFree = (spot) => taken.every((other) => Math.abs(other.top - spot.top) > 12 || other.until < spot.at || other.at > spot.at + long) && Array.from(clients).every((client) => Math.abs(y(client) + 4 - spot.top) > 16);
      const spot = spots.find(isFree);
      if (spot) write(text, "harm", spot.at, spot.top);
    });
    box.textContent = "";
    box.append(names, picture);
  },

  /** @param {*} data @param {*} message @return {string} */
  about(data, message) {
    const isOpen = !conflict.ends(data.conflict, message) && message.fate !== "dropped";
    return message.kind + " from " + data.nodes[message.from] + " to " + data.nodes[message.to] + (message.why ? " is " + message.why : "") + (isOpen ? " (still on its way at the end)" : "");
  },

  /** The restart that ends a crash, or a pause's end; undefined if there is none. @param {*} c @param {*} down */
  recovery: (c, down) => c.events.find((event) => event.kind === "up" && event.node === down.node && event.at >= down.at),

  /** An event as part of a sentence about its node. @param {*} event @return {string} */
  deed(event) {
    const text = recording.short(event.text, 200);
    const words = { "print": "prints “" + text + "”", "lie": "lies: " + text, "write": "writes " + text, "flushed": "has flushed", "state": "is now " + text };
    return words[event.kind];
  },

  /** Calls, results, faults and printed lines in the order of time. @param {*} data @return {!Array<!Object>} */
  story(data) {
    const c = data.conflict;
    const lines = [];
    c.operations.forEach((o) => {
      const style = "call " + conflict.colour(o.place);
      lines.push({ at: o.called, thing: o, style, text: data.nodes[o.client] + " calls " + (o.ended < 0 ? o.text : o.text.replace(/\)( = .*|, failed)$/s, ")")) });
      if (o.ended >= 0) lines.push({ at: o.ended, thing: o, style, text: data.nodes[o.client] + " completes " + o.text });
    });
    const steps = new Map();
    c.events.forEach((e) => {
      if (e.kind === "down") {
        const up = conflict.recovery(c, e);
        lines.push({ at: e.at, thing: e, style: "harm", text: data.nodes[e.node] + " " + e.text.replace(/^[^;]*/, (what) => what + (up ? " for " + recording.span(up.at - e.at) : "")) });
      } else if (e.kind !== "up") {
        // One line for a step shows whether an acknowledgement left with the write, or after the flush.
        const key = e.node + " " + e.at;
        if (!steps.has(key)) steps.set(key, lines[lines.push({ at: e.at, thing: e, style: "", text: "", did: [] }) - 1]);
        steps.get(key).did.push(conflict.deed(e));
        if (e.kind === "lie") steps.get(key).style = "harm";
      }
    });
    steps.forEach((line) => {
      const sent = new Set(c.messages.filter((m) => m.from === line.thing.node && m.sent === line.at).map((m) => "sends " + m.kind));
      line.text = data.nodes[line.thing.node] + " " + [...line.did, ...sent].join(", ");
    });
    c.messages.forEach((m) => m.fate === "arrived" || lines.push({ at: m.fate === "dropped" && conflict.ends(c, m) ? m.end : m.sent, thing: m, style: "harm", text: conflict.about(data, m) }));
    return lines.sort((a, b) => a.at - b.at);
  },

  /** Fills the first screen. @param {*} data @param {function(number, number)} visit shows a time and a node in the whole run */
  open(data, visit) {
    const c = data.conflict;
    const find = (id) => document.getElementById(id);
    const element = (tag, text, style) => Object.assign(document.createElement(tag), { textContent: text, className: style });
    const seconds = (at) => (at < 0 ? "…" : (at / 1e6).toFixed(3));
    const list = (operation) => {
      const own = c.messages.filter((m) => m.operation === operation.place).map((m) => seconds(m.sent) + " to " + seconds(m.end) + " s  " + data.nodes[m.from] + " → " + data.nodes[m.to] + " " + m.kind + " " + m.content.replace(/\n/g, " ") + (m.why ? " (" + m.why + ")" : ""));
      find("picked").append(element("h2", "Messages of " + operation.text, ""), element("pre", own.join("\n") || "none", ""));
    };
    const pick = (thing, drawing) => {
      find("lanes").querySelectorAll(".chosen").forEach((old) => old.classList.remove("chosen"));
      if (drawing) drawing.classList.add("chosen");
      const box = find("picked");
      box.textContent = "";
      if (thing.fate) {
        const end = thing.end < 0 ? "" : (thing.fate === "dropped" ? ", dropped at " : ", received at ") + recording.time(thing.end);
        box.append(element("h2", conflict.about(data, thing), ""), element("p", "sent at " + recording.time(thing.sent) + end, "soft"), element("pre", thing.content, ""));
        if (thing.end < 0 || thing.fate === "dropped") visit(thing.sent, thing.from);
        else visit(thing.end, thing.to);
      } else if (thing.kind) {
        box.append(element("h2", data.nodes[thing.node] + " at " + recording.time(thing.at), ""), element("pre", thing.kind === "down" ? thing.text : conflict.deed(thing), ""));
        visit(thing.at, thing.node);
      } else {
        list(thing);
        visit(thing.ended < 0 ? thing.called : thing.ended, thing.client);
      }
    };
    find("conflict").hidden = false;
    find("violated").textContent = "Violated: “" + c.statement + "”";
    find("reason").textContent = c.reason.charAt(0).toUpperCase() + c.reason.slice(1);
    find("legend").textContent = c.operations.length + " of " + c.historyLength.toLocaleString("en") + " operations, as bars from call to result. Arrows are their messages, and faults are red. Time runs to the right, not to scale. Click one to read it." + (c.omitted > 0 ? " " + c.omitted + " further operations, messages or faults are only in the whole run below; omerta minimize removes what is not needed." : "");
    conflict.story(data).forEach((line) => {
      const button = element("button", "", "");
      button.type = "button";
      button.append(element("span", recording.time(line.at), "soft"), element("span", line.text, line.style));
      button.addEventListener("click", () => pick(line.thing, null));
      find("story").appendChild(element("li", "", "")).append(button);
    });
    list(c.operations[c.operations.length - 1]);
    let drawn = -1;
    const redraw = () => {
      if (drawn === find("lanes").clientWidth) return;
      drawn = find("lanes").clientWidth;
      conflict.draw(find("lanes"), data, pick);
    };
    redraw();
    window.addEventListener("resize", redraw);
  },
};
