// The messages of one session: a line down for each machine, an arrow for each message, and the states that machines come to.
var sequence = {
  /** More steps would neither fit a screen nor be read. */
  STEPS_MAX: 600,
  WIDE: 170,
  ROW: 24,
  LEFT: 110,

  /** @param {string} tag @param {!Object} attributes @param {string=} text */
  svg(tag, attributes, text) {
    const made = document.createElementNS("http://www.w3.org/2000/svg", tag);
    Object.keys(attributes).forEach((attribute) => made.setAttribute(attribute, String(attributes[attribute])));
    if (text) made.textContent = text;
    return made;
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
    of.steps.forEach((i) => line.has(key(i)) || line.set(key(i), lines.push(i) - 1));
    const before = Math.max(0, Math.min(of.steps.indexOf(of.focus) - (sequence.STEPS_MAX * 3) / 4, of.steps.length - sequence.STEPS_MAX));
    const shown = of.steps.slice(before, before + sequence.STEPS_MAX);
    const height = 22 + shown.length * sequence.ROW;
    const width = sequence.LEFT + (lines.length + 1) * sequence.WIDE;
    const names = svg("svg", { width, height: 38, class: "names" });
    const picture = svg("svg", { width, height, role: "group" });
    const head = svg("marker", { id: "head", viewBox: "0 0 8 8", refX: 8, refY: 4, markerWidth: 7, markerHeight: 7, orient: "auto" });
    head.append(svg("path", { d: "M0 0L8 4L0 8z", fill: map.colour("--message") }));
    picture.append(head);
    const column = (place) => sequence.LEFT + place * sequence.WIDE + 45;
    const x = (i) => column(line.get(key(i)));
    const columnOf = (node) => lines.findIndex((i) => s.node[i] === node);
    lines.forEach((i) => {
      const machine = data.texts[s.machine[i]];
      const node = data.nodes[s.node[i]];
      picture.append(svg("line", { class: "lifeline", x1: x(i), x2: x(i), y1: 0, y2: height }));
      names.append(svg("text", { x: x(i), y: 16, "text-anchor": "middle" }, machine));
      if (node !== machine) names.append(svg("text", { x: x(i), y: 31, "text-anchor": "middle", class: "state" }, node));
    });
    const rows = new Map();
    const states = new Map();
    shown.forEach((i, place) => {
      const y = 18 + place * sequence.ROW;
      rows.set(i, y);
      const group = svg("g", { "data-step": i, tabindex: 0, role: "button", "aria-label": recording.time(s.at[i]) + " " + data.nodes[s.node[i]] + " " + of.told(i) });
      group.append(svg("title", {}, of.told(i)));
      group.append(svg("text", { x: 0, y: y + 4, class: "state" }, recording.time(s.at[i])));
      const send = of.origin.get(i);
      const from = send === undefined ? -1 : data.sends.step[send];
      if (rows.has(from)) {
        const ends = { x1: x(from), y1: rows.get(from), x2: x(i) - Math.sign(x(i) - x(from)) * 5, y2: y };
        group.append(svg("line", Object.assign({ class: "hit" }, ends)), svg("line", Object.assign({ class: "arrow" }, ends)));
      }
      // What never reached a machine ends on its way.
      (of.sends.get(i) || [])
        .filter((each) => !of.received.has(each) && !of.mayComeLater(i) && data.sends.to[each] !== s.node[i] && columnOf(data.sends.to[each]) >= 0)
        .forEach((each) => {
          const right = column(columnOf(data.sends.to[each])) > x(i) ? 1 : -1;
          const end = x(i) + right * sequence.WIDE * 0.35;
          group.append(svg("line", { class: "lost", x1: x(i), y1: y, x2: end, y2: y + sequence.ROW * 0.6 }));
          const cross = svg("text", { class: "cross", x: end, y: y + sequence.ROW * 0.6 + 4, "text-anchor": "middle" }, "✕");
          cross.append(svg("title", {}, data.texts[data.sends.name[each]] + " to " + data.nodes[data.sends.to[each]] + " never reached a machine"));
          group.append(cross);
        });
      const bad = /fault|dropped|refused|led to no transition/i.test(data.texts[s.what[i]]);
      group.append(svg("circle", { class: bad ? "step bad" : "step", cx: x(i), cy: y, r: 4.5 }));
      const text = svg("text", { class: "label", x: x(i) + 9, y: y + 4 });
      text.append(svg("tspan", {}, data.texts[s.cause[i]]));
      if (states.get(key(i)) !== s.state[i]) text.append(svg("tspan", { class: "state" }, " → " + data.texts[s.state[i]]));
      states.set(key(i), s.state[i]);
      group.append(text);
      group.addEventListener("click", () => of.act(i));
      group.addEventListener("keydown", (event) => event.key === "Enter" && of.act(i));
      picture.append(group);
    });
    box.textContent = "";
    box.append(names, picture);
    const after = of.steps.length - before - shown.length;
    const turn = (text, step) => {
      const button = document.createElement("button");
      button.type = "button";
      button.textContent = text;
      button.addEventListener("click", () => of.act(step));
      return button;
    };
    if (before > 0) names.after(turn(before + " earlier steps", of.steps[before - 1]));
    if (after > 0) box.append(turn(after + " later steps", of.steps[before + shown.length]));
    return of.steps.length + " steps of " + lines.length + " machines" + (before + after > 0 ? ", " + (before + 1) + " to " + (before + shown.length) + " shown" : "");
  },
};
