// Plays a recording, and answers why: every message leads to what caused it and to what came of it.
recording.open().then((data) => {
  const find = (id) => document.getElementById(id);
  const canvas = find("map");
  const timeline = find("timeline");
  const m = data.messages;
  const s = data.steps;
  const layout = map.place(data);
  if (!layout.known && data.nodes.length <= 12) canvas.classList.add("few");
  const starts = new Float64Array(m.count);
  for (let i = 0; i < m.count; i++) starts[i] = m.sent[m.bySent[i]];
  const length = data.end - data.begin;
  let now = data.begin;
  let playing = false;
  let chosen = -1;
  /** The members of the drawn session, the step that was chosen, and the violation whose session that is. */
  let members = [];
  let current = -1;
  let blamed = null;

  /** @param {string} tag @param {*=} text @param {string=} style */
  function element(tag, text, style) {
    const made = document.createElement(tag);
    if (text !== undefined) made.textContent = text;
    if (style) made.className = style;
    return made;
  }
  const name = (node) => data.nodes[node] + ", " + data.regions[data.regionOf[node]];

  // ---- time

  const histogram = new Uint32Array(600);
  const count = (at) => histogram[Math.max(0, Math.min(599, Math.floor((600 * (at - data.begin)) / length)))]++;
  starts.forEach(count);
  s.at.forEach(count);
  const busiest = Math.max(1, ...histogram);

  function drawTimeline() {
    const { pen, width, height } = map.fit(timeline);
    const x = (at) => ((at - data.begin) / length) * width;
    data.marks.forEach((mark) => {
      pen.fillStyle = mark.kind === "fault" ? map.colour("--fault") : map.colour("--bad");
      pen.fillRect(x(mark.from), 0, Math.max(2, x(mark.until) - x(mark.from)), height - 14);
    });
    pen.fillStyle = map.colour("--message");
    histogram.forEach((count, i) => {
      const tall = count === 0 ? 0 : Math.max(1, (Math.log1p(count) / Math.log1p(busiest)) * (height - 18));
      pen.fillRect((i / 600) * width, height - 14 - tall, width / 600, tall);
    });
    pen.fillStyle = map.colour("--soft");
    pen.font = "11px system-ui";
    pen.fillText(recording.time(data.begin), 0, height - 2);
    const last = recording.time(data.end);
    pen.fillText(last, width - pen.measureText(last).width, height - 2);
    pen.fillStyle = map.colour("--ink");
    pen.fillRect(x(now) - 1, 0, 2, height - 12);
  }

  function show() {
    find("now").textContent = recording.time(now);
    timeline.setAttribute("aria-valuetext", recording.time(now));
    drawTimeline();
    map.draw(canvas, data, layout, now, chosen);
    states.draw(find("states"), data, members, now, s.at[current] === now ? current : recording.first(s.count, (i) => s.at[i], Math.floor(now) + 1) - 1);
  }

  function go(at) {
    now = Math.max(data.begin, Math.min(data.end, at));
    show();
  }

  const speed = find("speed");
  // At first a message of ordinary delay takes about a second to cross the map.
  speed.value = String(Math.max(-3, Math.min(4, Math.log10(m.median / 1e6))));
  const pace = () => Math.pow(10, Number(speed.value));
  const sayPace = () => (find("pace").textContent = pace().toPrecision(2) + " s a second");
  speed.addEventListener("input", sayPace);

  let before = 0;
  function frame(clock) {
    if (!playing) return;
    const step = Math.min(100, clock - before) * 1000 * pace();
    before = clock;
    let next = now + step;
    // Where nothing is on its way, on to the next message.
    const coming = recording.first(m.count, (i) => starts[i], now + 1);
    const idle = coming === m.count || starts[coming] > now + m.longest + 3 * m.median;
    if (m.count > 0 && idle && coming < m.count) next = Math.max(next, starts[coming]);
    go(next);
    if (now >= data.end) play(false);
    else requestAnimationFrame(frame);
  }
  function play(whether) {
    playing = whether;
    find("play").textContent = playing ? "❚❚ pause" : "▶ play";
    find("play").setAttribute("aria-pressed", String(playing));
    if (playing) {
      if (now >= data.end) now = data.begin;
      before = performance.now();
      requestAnimationFrame(frame);
    }
  }
  find("play").addEventListener("click", () => play(!playing));
  const seek = (event) => go(data.begin + (event.offsetX / timeline.clientWidth) * length);
  timeline.addEventListener("pointerdown", (event) => {
    timeline.setPointerCapture(event.pointerId);
    seek(event);
  });
  timeline.addEventListener("pointermove", (event) => event.buttons && seek(event));
  timeline.addEventListener("keydown", (event) => {
    const far = event.shiftKey ? 20 : 1;
    if (event.key === "ArrowRight") go(now + (length / 400) * far);
    if (event.key === "ArrowLeft") go(now - (length / 400) * far);
    if (event.key === " ") play(!playing);
  });

  // ---- jumps

  function jump(way) {
    const kind = find("what").value;
    const wanted = (i) => (kind === "dropped" ? m.dropped[i] >= 0 : m.dropped[i] < 0 && m.took[i] >= m.late && m.took[i] > 0);
    if (kind === "dropped" || kind === "late") {
      let i = way > 0 ? recording.first(m.count, (k) => starts[k], now + 1) : recording.first(m.count, (k) => starts[k], now) - 1;
      while (i >= 0 && i < m.count && !wanted(m.bySent[i])) i += way;
      if (i >= 0 && i < m.count) return message(m.bySent[i]);
    } else {
      const marks = data.marks.filter((mark) => mark.kind === kind && (way > 0 ? mark.from > now : mark.from < now));
      const found = marks.sort((a, b) => way * (a.from - b.from))[0];
      if (found) {
        go(found.from);
        if (kind === "violation") blame(found);
        return panel(found.text, [element("p", "from " + recording.time(found.from) + " to " + recording.time(found.until))]);
      }
    }
    panel("No " + (kind === "dropped" || kind === "late" ? kind + " message" : kind) + (way > 0 ? " after " : " before ") + recording.time(now), []);
  }
  find("next").addEventListener("click", () => jump(1));
  find("previous").addEventListener("click", () => jump(-1));

  // ---- details

  function panel(title, parts) {
    const box = find("detail");
    box.textContent = "";
    box.append(element("h2", title), ...parts);
  }

  /** @param {string} text @param {function()} act @param {string=} style */
  function link(text, act, style) {
    const made = element("button", text, style);
    made.type = "button";
    made.addEventListener("click", act);
    const item = element("li");
    item.append(made);
    return item;
  }

  function listing(items) {
    const list = element("ul", undefined, "list");
    list.append(...items);
    return list;
  }

  const about = (i) => data.texts[m.kind[i]] + " " + data.nodes[m.from[i]] + " → " + data.nodes[m.to[i]];
  const fate = (i) => (m.dropped[i] < 0 ? "took " + recording.span(m.took[i]) : "dropped: " + data.texts[m.dropped[i]]);

  const uncaused = data.beginsLate ? "Nothing on this page caused it" : "Not caused by another message";

  /** A message, and hop by hop the way on which its news came; the slowest hop stands out. */
  function message(i) {
    chosen = m.to[i];
    go(m.sent[i] + m.took[i]);
    const way = [i];
    while (way.length < 60) {
      const earlier = recording.cause(data, way[way.length - 1]);
      if (earlier < 0 || way.includes(earlier)) break;
      way.push(earlier);
    }
    // How long its news lay at the sender before it was passed on.
    const waited = (hop) => {
      const earlier = recording.cause(data, hop);
      return earlier < 0 ? 0 : m.sent[hop] - m.sent[earlier] - m.took[earlier];
    };
    const slowest = way.reduce((a, b) => (m.took[b] + waited(b) > m.took[a] + waited(a) ? b : a));
    const told = (hop) => about(hop) + ", " + (waited(hop) > 2 ? "waited " + recording.span(waited(hop)) + ", " : "") + fate(hop);
    const whole = m.sent[i] + m.took[i] - m.sent[way[way.length - 1]];
    const arrived = m.arrivals[m.to[i]];
    const end = m.sent[i] + m.took[i];
    const later = [];
    for (let k = recording.first(m.count, (j) => starts[j], end - 1); k < m.count && starts[k] < end + 2 && later.length < 12; k++) {
      if (m.from[m.bySent[k]] === m.to[i] && m.dropped[i] < 0) later.push(m.bySent[k]);
    }
    panel(about(i), [
      element("p", (m.dropped[i] < 0 ? "sent at " : "at ") + recording.time(m.sent[i]) + ", " + fate(i) + ", " + m.size[i].toLocaleString("en") + " bytes"),
      element("h2", way.length === 1 ? uncaused : "Path, last hop first: " + way.length + " hops, " + recording.span(whole)),
      listing(way.map((hop) => link(told(hop), () => message(hop), hop === slowest && way.length > 1 ? "slow" : ""))),
      element("h2", later.length === 0 ? "Nothing was sent on its arrival" : "Messages it caused"),
      listing(later.map((next) => link(about(next), () => message(next)))),
      element("p", arrived.length.toLocaleString("en") + " messages arrived at " + name(m.to[i]), "soft"),
    ]);
  }

  function node(which) {
    chosen = which;
    const arrived = m.arrivals[which];
    const end = (i) => m.sent[arrived[i]] + m.took[arrived[i]];
    const until = recording.first(arrived.length, end, now + 1);
    const last = Array.from(arrived.slice(Math.max(0, until - 15), until)).reverse();
    const steps = [];
    for (let i = recording.first(s.count, (k) => s.at[k], now + 1) - 1; i >= 0 && steps.length < 15; i--) if (s.node[i] === which) steps.push(i);
    const parts = [element("p", "until " + recording.time(now), "soft")];
    if (steps.length > 0) parts.push(element("h2", "Steps"), listing(steps.map((i) => link(recording.time(s.at[i]) + " " + told(i), () => step(i)))));
    parts.push(element("h2", "Messages received"), listing(last.map((i) => link(recording.time(m.sent[i] + m.took[i]) + " " + about(i), () => message(i)))));
    panel(name(which), parts);
    show();
  }
  canvas.addEventListener("click", (event) => {
    const found = map.node(canvas, layout, event.offsetX, event.offsetY);
    if (found >= 0) node(found);
  });

  // ---- sessions

  const told = (i) => data.texts[s.machine[i]] + ": " + data.texts[s.cause[i]] + (data.texts[s.state[i]] ? " → " + data.texts[s.state[i]] : "");
  const sessions = new Map();
  for (let i = 0; i < s.count; i++) {
    const steps = sessions.get(s.session[i]);
    if (steps) steps.push(i);
    else sessions.set(s.session[i], [i]);
  }
  const sends = new Map();
  for (let i = 0; i < data.sends.count; i++) {
    const of = sends.get(data.sends.step[i]);
    if (of) of.push(i);
    else sends.set(data.sends.step[i], [i]);
  }
  const received = new Map();
  const origin = new Map();
  /**
   * Which of the messages of one name from one node a step read: the first that says the same and was not read before, or else
   * the last, which came again. A message is read by one machine of a node after the other, at one time.
   * @param {!Array<number>} sent in order; loses those that cannot be meant any more
   */
  function readBy(i, sent) {
    const open = (send) => !received.has(send) || (s.at[received.get(send)] === s.at[i] && s.machine[received.get(send)] !== s.machine[i]);
    while (sent.length > 1 && received.has(sent[0]) && s.at[received.get(sent[0])] < s.at[i]) sent.shift();
    const alike = sent.filter((send) => data.contents[data.sends.content[send]] === data.contents[s.received[i]]);
    const among = alike.length > 0 ? alike : sent;
    const first = among.find(open);
    return first === undefined ? among[among.length - 1] : first;
  }

  sessions.forEach((steps) => {
    const waiting = new Map();
    steps.forEach((i) => {
      const key = (from, to, what) => from + " " + to + " " + what;
      const route = key(s.sender[i], s.node[i], s.cause[i]);
      const sent = s.sender[i] >= 0 ? waiting.get(route + " " + s.received[i]) || waiting.get(route) : undefined;
      if (sent) {
        const send = readBy(i, sent);
        origin.set(i, send);
        if (!received.has(send)) received.set(send, i);
      }
      (sends.get(i) || []).forEach((send) => {
        const any = key(s.node[i], data.sends.to[send], data.sends.name[send]);
        for (const place of data.sends.content[send] < 0 ? [any] : [any, any + " " + data.sends.content[send]]) {
          const before = waiting.get(place);
          if (before) before.push(send);
          else waiting.set(place, [send]);
        }
      });
    });
  });

  /** For a step in which a flush ends, the one that asked for it. A disk does them in order, and forgets them in a crash. */
  const flushedFor = new Map();
  const flushes = data.nodes.map(() => []);
  const flushing = new Set(Array.from(data.texts.keys()).filter((text) => /^flush(ed)?$/m.test(data.texts[text])));
  for (let i = 0; i < s.count && flushing.size > 0; i++) {
    if (!flushing.has(s.what[i])) continue;
    const asked = flushes[s.node[i]];
    const crashes = data.status[s.node[i]].filter((change) => change.is === "crashed" && change.at < s.at[i]);
    while (asked.length > 0 && crashes.some((crash) => crash.at >= s.at[asked[0]])) asked.shift();
    recording.notes(data, i, /^flush(ed)?$/).forEach((line) => {
      if (line === "flush") asked.push(i);
      else if (asked.length > 0) flushedFor.set(i, asked.shift());
    });
  }

  /** The step that sent what this one read, or asked for its flush; -1 if there is none. @param {number} i @return {number} */
  const causeOf = (i) => (origin.has(i) ? data.sends.step[origin.get(i)] : flushedFor.get(i) < i ? flushedFor.get(i) : -1);

  const outlasting = data.marks.filter((mark) => mark.kind === "fault" && mark.until >= data.end);

  /** Whether a message may still be on its way at the end of the page. */
  function mayComeLater(send) {
    const i = data.sends.step[send];
    const delayed = data.texts[data.sends.name[send]] + " from " + data.nodes[s.node[i]] + " to " + data.nodes[data.sends.to[send]] + " is delayed";
    if (outlasting.some((mark) => mark.from >= s.at[i] && mark.text.startsWith(delayed))) return true;
    if (s.at[i] + m.longest < data.end) return false;
    for (let k = recording.first(m.count, (j) => starts[j], s.at[i]); k < m.count; k++) {
      const ended = m.bySent[k];
      if (m.from[ended] === s.node[i] && m.to[ended] === data.sends.to[send] && (m.dropped[ended] >= 0 || starts[k] === s.at[i])) return false;
    }
    return true;
  }

  /** Transitions that wait, with the parts of their guards; those that are not true stand out. */
  function why(lines) {
    const box = element("pre");
    lines.forEach((line) => box.append(element("span", line + "\n", line.startsWith("  ✗") ? "false" : "")));
    return box;
  }

  /** The lines that a step printed, each with its time and node. @param {number} i @return {!Array<string>} */
  const printed = (i) => recording.notes(data, i, /^print: /).map((line) => recording.time(s.at[i]) + " " + data.nodes[s.node[i]] + ": " + line.slice("print: ".length));

  /** Of a longer chain, the last link leads on. */
  const CAUSES_MAX = 12;

  function step(i) {
    chosen = s.node[i];
    go(s.at[i]);
    const parts = [element("p", recording.time(s.at[i]) + ", " + name(s.node[i]))];
    const causes = [];
    for (let cause = causeOf(i); cause >= 0 && causes.length < CAUSES_MAX; cause = causeOf(cause)) causes.push(cause);
    const lines = data.texts[s.what[i]].split("\n").filter((line) => !line.startsWith("print: "));
    const guards = lines.findIndex((line) => /^line \d+.* needs$/.test(line));
    const did = guards < 0 ? lines : lines.slice(0, guards);
    if (did.join("")) parts.push(element("h2", "Actions"), element("pre", did.join("\n")));
    if (printed(i).length > 0) parts.push(element("h2", "Printed"), element("pre", printed(i).join("\n")));
    if (guards >= 0) parts.push(element("h2", "Pending transitions"), why(lines.slice(guards)));
    const said = data.contents[s.received[i]];
    const unkept = () => element("p", "Omitted to limit the page's size; omerta view --from " + Math.floor(s.at[i] / 1e6) + "s shows it.", "soft");
    if (said || s.sender[i] >= 0) parts.push(element("h2", "Message content"), said ? element("pre", said) : unkept());
    if (causes.length > 0) parts.push(element("h2", "Caused by"), listing(causes.map((cause) => link(recording.time(s.at[cause]) + " " + told(cause), () => step(cause)))));
    const out = sends.get(i) || [];
    if (out.length > 0)
      parts.push(
        element("h2", "Messages sent"),
        listing(
          out.map((send) => {
            const to = received.get(send);
            const text = data.texts[data.sends.name[send]] + " to " + data.nodes[data.sends.to[send]];
            return to === undefined ? element("li", text + (mayComeLater(send) ? ": not read before the page ends" : ": not read by a state machine")) : link(text, () => step(to));
          })
        )
      );
    panel(told(i), parts);
    select(s.session[i], i);
  }

  /** Draws the session of a violation: the one that it names, or else that of the step at its time and node. Whether there is one. */
  function blame(mark) {
    const rounding = 500; // Its time may be given in milliseconds.
    const word = /\bsession (\w+)/.exec(mark.text);
    const named = Array.from(sessions.keys()).filter((session) => (word && word[1] === data.texts[session]) || mark.text.includes("hash:" + data.texts[session])).pop(); // Later names are longer.
    const node = /\bnode (\d+)/.exec(mark.text);
    const only = sessions.size === 1;
    const steps = named === undefined ? Array.from(s.at.keys()).filter((i) => only || !node || s.node[i] === Number(node[1])) : sessions.get(named);
    const last = steps.filter((i) => s.at[i] <= mark.from + (mark.from % 1000 === 0 ? rounding : 0)).pop();
    if (last === undefined || (named === undefined && !only && s.at[last] < mark.from - rounding)) return false;
    const near = node && data.status[Number(node[1])] ? data.status[Number(node[1])].filter((change) => Math.abs(change.at - mark.from) <= rounding) : [];
    blamed = { session: s.session[last], at: Math.max(mark.from, s.at[last], ...near.map((change) => change.at)) };
    go(mark.from > data.end + rounding ? s.at[last] : blamed.at);
    drawn = -1;
    select(s.session[last], last);
    // A check at the end of a run judges all of it, so its last step is only where the diagram opens.
    if (/(\. at the end|\(at the end\))$/.test(mark.text)) find("chart").querySelectorAll(".chosen").forEach((group) => group.classList.remove("chosen"));
    return true;
  }

  let drawn = -1;
  /** Draws a session: a line down for each machine, an arrow for each message that was read. */
  function select(session, focus) {
    const steps = sessions.get(session) || [];
    find("sessions").value = String(session);
    const focused = () => find("chart").querySelector('[data-step="' + focus + '"]');
    if (drawn !== session || !focused()) {
      drawn = session;
      members = states.members(data, steps);
      const violation = blamed && blamed.session === session ? blamed : null;
      find("summary").textContent = sequence.draw(find("chart"), data, { steps, focus, violation, origin, sends, received, mayComeLater, told, act: step });
    }
    find("chart").querySelectorAll(".chosen").forEach((old) => old.classList.remove("chosen"));
    current = focus;
    show();
    const group = focused();
    if (group) {
      group.classList.add("chosen");
      const box = find("chart");
      const top = group.querySelector(".step").getBoundingClientRect().top - box.getBoundingClientRect().top;
      if (top < 50 || top > box.clientHeight - 30) box.scrollTop += top - box.clientHeight * 0.8;
      box.scrollLeft += Math.max(0, group.querySelector(".label").getBoundingClientRect().right - box.getBoundingClientRect().right + 20);
    }
  }

  sessions.forEach((steps, session) => {
    const option = element("option", data.texts[session] + ", " + recording.time(s.at[steps[0]]));
    option.value = String(session);
    find("sessions").append(option);
  });
  find("sessions").addEventListener("change", () => step(sessions.get(Number(find("sessions").value))[0]));
  find("session").hidden = sessions.size === 0;

  // ---- printed lines

  const LOG_MAX = 2000;
  const prints = new Set(Array.from(data.texts.keys()).filter((text) => /^print: /m.test(data.texts[text])));
  const log = [];
  let printedLines = 0;
  for (let i = 0; i < s.count && prints.size > 0; i++) {
    if (prints.has(s.what[i])) printed(i).forEach((line) => printedLines++ < LOG_MAX && log.push(link(line, () => step(i))));
  }
  find("log").hidden = log.length === 0;
  find("log").firstElementChild.textContent = "Printed lines: " + printedLines.toLocaleString("en") + (printedLines > LOG_MAX ? ", the first " + LOG_MAX.toLocaleString("en") + " here; search finds the others" : "");
  find("log").lastElementChild.append(...log);

  // ---- search

  find("search").addEventListener("change", () => {
    const wanted = find("search").value.trim().toLowerCase();
    if (!wanted) return;
    const found = [];
    data.nodes.forEach((text, i) => found.length < 40 && name(i).toLowerCase().includes(wanted) && found.push(link("node " + name(i), () => node(i))));
    sessions.forEach((steps, session) => found.length < 60 && data.texts[session].toLowerCase().includes(wanted) && found.push(link("session " + data.texts[session], () => step(steps[0]))));
    const has = (text) => Boolean(text) && text.toLowerCase().includes(wanted);
    const lines = (text) => (has(text) ? text.split("\n").filter(has).slice(0, 5) : []);
    const events = [...data.marks.map((mark) => ({ at: mark.from, text: mark.text })), ...data.status.flat().map((change) => ({ at: change.at, text: data.nodes[change.node] + " " + change.text }))];
    events.forEach((event) => found.length < 70 && has(event.text) && found.push(link(recording.time(event.at) + " " + event.text, () => go(event.at))));
    find("story").querySelectorAll("button").forEach((line) => has(line.textContent) && found.push(link(Array.from(line.children, (part) => part.textContent).join(" "), () => line.click())));
    for (let i = 0; i < s.count && found.length < 150; i++) {
      const text = told(i);
      if (text.toLowerCase().includes(wanted)) found.push(link(recording.time(s.at[i]) + " " + text, () => step(i)));
      else {
        const said = [data.texts[s.what[i]], data.contents[s.received[i]], ...(sends.get(i) || []).filter((send) => !received.has(send)).map((send) => data.texts[data.sends.name[send]])];
        said.flatMap(lines).forEach((line) => found.push(link(recording.time(s.at[i]) + " " + data.nodes[s.node[i]] + ": " + line.replace(/^print: /, ""), () => step(i))));
      }
    }
    for (let i = 0; i < m.count && found.length < 170; i++) {
      const lost = m.dropped[i] < 0 ? "" : ", " + fate(i);
      if (has(data.texts[m.kind[i]] + lost)) found.push(link(recording.time(m.sent[i]) + " " + about(i) + lost, () => message(i)));
    }
    panel(found.length === 0 ? "No match for “" + wanted + "”" : "Found", [listing(found)]);
  });

  // ---- the beginning

  sayPace();
  new ResizeObserver(show).observe(canvas);
  window.matchMedia("(prefers-color-scheme: dark)").addEventListener("change", show);
  const bad = data.marks.filter((mark) => mark.kind === "violation").sort((a, b) => a.from - b.from)[0];
  document.body.classList.toggle("violated", Boolean(bad) && sessions.size > 0);
  if (bad) find("what").value = "violation";
  go(bad ? bad.from : starts.length > 0 ? starts[0] : data.begin);
  panel(bad ? bad.text : "Click a node, a message or a step", [
    element("p", m.count.toLocaleString("en") + " messages, " + s.count.toLocaleString("en") + " state machine steps, " + data.nodes.length.toLocaleString("en") + " nodes."),
    element("p", "Select a step or a message to see its cause and its effects.", "soft"),
  ]);
  if (sessions.size > 0 && !(bad && blame(bad))) select(sessions.keys().next().value, -1);
  if (data.conflict) {
    conflict.open(data, (at, which) => {
      for (let i = recording.first(s.count, (k) => s.at[k], Math.floor(at)); s.at[i] === Math.floor(at); i++) if (s.node[i] === which) return step(i);
      go(at);
    });
  }
  document.body.dataset.ready = "true";
});
