// The messages of one session: a line down for each machine, an arrow for each message, and the states that machines come to.
var sequence = {
  /** More steps would neither fit a screen nor be read. */
  STEPS_MAX: 600,
  LINES_MAX: 40,
  WIDE: 135,
  ROW: 24,
  LEFT: 80,

  /** @param {string} tag @param {!Object} attributes @param {string=} text */
  svg(tag, attributes, text) {
    const made = document.createElementNS("http://www.w3.org/2000/svg", tag);
    Object.keys(attributes).forEach((attribute) => made.setAttribute(attribute, String(attributes[attribute])));
    if (text) made.textContent = text;
    return made;
  },

  /** The steps of as many members as fit: those whose messages led to the focus first, the nearest before the others. */
  fitting(data, of, key) {
    const kept = new Set(of.focus < 0 ? [] : [key(of.focus)]);
    for (let place = of.steps.indexOf(of.focus); place >= 0 && kept.size < sequence.LINES_MAX; place--) {
      const i = of.steps[place];
      if (kept.has(key(i)) && of.origin.has(i)) kept.add(key(data.sends.step[of.origin.get(i)]));
    }
    of.steps.forEach((i) => kept.size < sequence.LINES_MAX && kept.add(key(i)));
    return of.steps.filter((i) => kept.has(key(i)));
  },

  /**
   * @param {*} box to draw into
   * @param {*} data the recording
   * @param {*} of the steps of the session, and the one that must be drawn; for each step the message that caused it, what it sent, and what became of that
   * @return {string} what is drawn, for people
   */
  draw(box, data, of) {
    const s = data.steps;
    const svg = sequence.svg;
    const lines = [];
    const line = new Map();
    const key = (i) => s.node[i] + " " + s.machine[i];
    const steps = sequence.fitting(data, of, key);
    steps.forEach((i) => line.has(key(i)) || line.set(key(i), lines.push(i) - 1));
    // Roles stand in the order in which they enter a session, and then whole nodes in their own.
    const rank = (i) => (recording.isOfNode(data, i) ? s.node[i] : -1);
    lines.sort((a, b) => rank(a) - rank(b)).forEach((i, place) => line.set(key(i), place));
    const before = Math.max(0, Math.min(steps.indexOf(of.focus) - (sequence.STEPS_MAX * 3) / 4, steps.length - sequence.STEPS_MAX));
    const shown = steps.slice(before, before + sequence.STEPS_MAX);
    const after = steps.length - before - shown.length;
    // Steps, crashes and the violation each have a row. The sort is stable: at one time a restart comes before what it causes,
    // and a crash after the step that it was aimed at.
    const until = Math.max(s.at[shown[shown.length - 1]], after === 0 && of.violation ? of.violation.at : 0);
    const isShown = (entry) => entry.at >= s.at[shown[0]] && entry.at <= until;
    const changes = Array.from(new Set(lines.map((i) => s.node[i]))).flatMap((node) => data.status[node].filter(isShown).slice(0, sequence.STEPS_MAX));
    const stepRows = shown.map((i) => ({ at: s.at[i] }));
    const staysDown = (change) => recording.status(data, change.node, change.at) !== "up";
    const ordered = [...changes.filter((change) => !staysDown(change)), ...stepRows, ...changes.filter(staysDown)];
    const entries = [...ordered, ...(of.violation && isShown(of.violation) ? [of.violation] : [])].sort((a, b) => a.at - b.at);
    const top = new Map(entries.map((entry, place) => [entry, 18 + place * sequence.ROW]));
    const height = 22 + entries.length * sequence.ROW;
    const width = sequence.LEFT + (lines.length + 3) * sequence.WIDE;
    const names = svg("svg", { width, height: 38, class: "names" });
    const picture = svg("svg", { width, height, role: "group" });
    const head = svg("marker", { id: "head", viewBox: "0 0 8 8", refX: 8, refY: 4, markerWidth: 10, markerHeight: 10, markerUnits: "userSpaceOnUse", orient: "auto" });
    head.append(svg("path", { d: "M0 0L8 4L0 8z", fill: map.colour("--message") }));
    picture.append(head);
    const column = (place) => sequence.LEFT + place * sequence.WIDE + 45;
    const x = (i) => column(line.get(key(i)));
    const columnOf = (node) => lines.findIndex((i) => s.node[i] === node);
    lines.forEach((i) => {
      const machine = data.texts[s.machine[i]];
      const node = data.nodes[s.node[i]];
      picture.append(svg("line", { class: "lifeline", x1: x(i), x2: x(i), y1: 0, y2: height }));
      const own = changes.filter((change) => change.node === s.node[i]);
      const band = (is, from, next) => is === "up" || picture.append(svg("rect", { class: is, x: x(i) - 7, y: from, width: 14, height: (next ? top.get(next) : height) - from }));
      band(recording.status(data, s.node[i], s.at[shown[0]] - 1), 0, own[0]);
      own.forEach((change, place) => {
        band(change.is, top.get(change), own[place + 1]);
        picture.append(svg("text", { class: "label status", x: x(i) + 11, y: top.get(change) + 4 }, change.text));
      });
      names.append(svg("text", { x: x(i), y: 16, "text-anchor": "middle" }, machine));
      if (node !== machine) names.append(svg("text", { x: x(i), y: 31, "text-anchor": "middle", class: "state" }, node));
    });
    changes.forEach((change) => picture.append(svg("text", { x: 0, y: top.get(change) + 4, class: "state" }, recording.time(change.at))));
    if (top.has(of.violation)) {
      const y = top.get(of.violation);
      picture.append(svg("line", { class: "violation", x1: sequence.LEFT, x2: width, y1: y, y2: y }), svg("text", { class: "status", x: 0, y: y + 4 }, "Violated"));
    }
    const rows = new Map();
    const stateOf = new Map();
    shown.forEach((i, place) => {
      const y = top.get(stepRows[place]);
      rows.set(i, y);
      const group = svg("g", { "data-step": i, tabindex: 0, role: "button", "aria-label": recording.time(s.at[i]) + " " + data.nodes[s.node[i]] + " " + of.told(i) });
      group.append(svg("title", {}, of.told(i)));
      group.append(svg("text", { x: 0, y: y + 4, class: "state" }, recording.time(s.at[i])));
      const send = of.origin.get(i);
      const from = send === undefined ? -1 : data.sends.step[send];
      if (rows.has(from)) {
        const ends = { x1: x(from), y1: rows.get(from), x2: x(i) - Math.sign(x(i) - x(from)) * 5, y2: y };
        group.append(svg("line", Object.assign({ class: "hit" }, ends)), svg("line", Object.assign({ class: recording.notes(data, i, /^fault: /).length > 0 ? "arrow harmed" : "arrow" }, ends)));
      }
      // What never reached a machine ends on its way.
      (of.sends.get(i) || [])
        .filter((each) => !of.received.has(each) && !of.mayComeLater(each) && data.sends.to[each] !== s.node[i] && columnOf(data.sends.to[each]) >= 0)
        .forEach((each) => {
          const right = column(columnOf(data.sends.to[each])) > x(i) ? 1 : -1;
          const end = x(i) + right * sequence.WIDE * 0.35;
          group.append(svg("line", { class: "lost", x1: x(i), y1: y, x2: end, y2: y + sequence.ROW * 0.6 }));
          const cross = svg("text", { class: "cross", x: end, y: y + sequence.ROW * 0.6 + 4, "text-anchor": "middle" }, "✕");
          cross.append(svg("title", {}, data.texts[data.sends.name[each]] + " to " + data.nodes[data.sends.to[each]] + " never reached a state machine"));
          group.append(cross);
        });
      const bad = recording.notes(data, i, /^(lost|torn|lie): |^(?!print: |write: ).*(fault|dropped|refused|led to no transition)/i).length > 0;
      group.append(svg("circle", { class: bad ? "step bad" : "step", cx: x(i), cy: y, r: 4.5 }));
      const text = svg("text", { class: "label", x: x(i) + 9, y: y + 4 });
      text.append(svg("tspan", {}, data.texts[s.cause[i]]));
      if (stateOf.get(key(i)) !== s.state[i] && data.texts[s.state[i]]) text.append(svg("tspan", { class: "state" }, " → " + data.texts[s.state[i]]));
      stateOf.set(key(i), s.state[i]);
      const notes = recording.notes(data, i, /^(fault|print|lie|write|lost|torn): /).map((note) => note.replace(/^print: (.*)/, "“$1”").replace(/^fault: /, ""));
      if (notes.length > 0) text.append(svg("tspan", { class: "note" }, " " + recording.short(notes.join("; "), 48)));
      group.append(text);
      group.addEventListener("click", () => of.act(i));
      group.addEventListener("keydown", (event) => event.key === "Enter" && of.act(i));
      picture.append(group);
    });
    box.textContent = "";
    box.append(names, picture);
    const turn = (text, step) => {
      const button = document.createElement("button");
      button.type = "button";
      button.textContent = text;
      button.addEventListener("click", () => of.act(step));
      return button;
    };
    if (before > 0) names.after(turn(before + " earlier steps", steps[before - 1]));
    if (after > 0) box.append(turn(after + " later steps", steps[before + shown.length]));
    return steps.length + " steps of " + lines.length + " state machines" + (before + after > 0 ? ", " + (before + 1) + " to " + (before + shown.length) + " shown" : "") + (steps.length < of.steps.length ? "; search for a node to see others" : "");
  },
};
