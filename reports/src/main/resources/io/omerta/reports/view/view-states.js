// The state of each member of the drawn session at one moment.
var states = {
  ROWS_MAX: 200,

  /** The steps of a session, by member. */
  members(data, steps) {
    const members = new Map();
    steps.forEach((i) => {
      const key = data.steps.node[i] + " " + data.steps.machine[i];
      if (members.has(key)) members.get(key).push(i);
      else members.set(key, [i]);
    });
    const rank = (own) => (recording.isOfNode(data, own[0]) ? data.steps.node[own[0]] : -1);
    return Array.from(members.values()).sort((a, b) => rank(a) - rank(b));
  },

  /** @param {number} last the last step that has been taken */
  draw(table, data, members, now, last) {
    const s = data.steps;
    table.textContent = "";
    table.hidden = members.length === 0;
    table.createCaption().textContent = "States at " + recording.time(now) + (members.length > states.ROWS_MAX ? ", first " + states.ROWS_MAX + " of " + members.length : "");
    members.slice(0, states.ROWS_MAX).forEach((steps) => {
      const node = s.node[steps[0]];
      const machine = data.texts[s.machine[steps[0]]];
      const taken = recording.first(steps.length, (i) => steps[i], last + 1);
      const row = table.insertRow();
      row.className = recording.status(data, node, now);
      row.insertCell().textContent = data.nodes[node] + (machine === data.nodes[node] ? "" : ", " + machine);
      row.insertCell().textContent = taken === 0 ? "" : data.texts[s.state[steps[taken - 1]]];
      row.insertCell().textContent = row.className;
    });
  },
};
