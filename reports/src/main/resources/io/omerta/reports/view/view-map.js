// The network at one moment: nodes in their regions, messages on their way.
var map = {
  /** Longitude and latitude around which the nodes of a region are drawn, and how far they spread. */
  PLACES: { "north_america": [-98, 40, 18], "europe": [14, 50, 11], "south_america": [-58, -15, 13], "asia": [88, 32, 15], "asia_pacific": [108, 20, 15], "japan": [138, 36, 5], "australia": [134, -25, 11], "africa": [20, 5, 14], "middle_east": [46, 27, 8], "oceania": [140, -25, 12] },
  MESSAGES_MAX: 5000,

  /** Where each node is, from 0 to 1 across and down, and whether land belongs behind it. */
  place(data) {
    const known = data.regionKeys.every((key) => map.PLACES[key]);
    const members = data.regions.map(() => 0);
    data.regionOf.forEach((region) => members[region]++);
    const placed = data.regions.map(() => 0);
    const spots = data.nodes.map((_, node) => {
      const region = data.regionOf[node];
      // Turned by the golden angle, each is as far from its neighbours as there is room (Vogel, 1979).
      const angle = 2.39996 * placed[region];
      const radius = Math.sqrt((placed[region]++ + 0.5) / members[region]) * (known ? Math.min(1, 0.25 + members[region] / 60) : 1);
      if (known) {
        const [longitude, latitude, spread] = map.PLACES[data.regionKeys[region]];
        return [(longitude + spread * 1.3 * radius * Math.cos(angle) + 180) / 360, (78 - latitude - spread * 0.8 * radius * Math.sin(angle)) / 134];
      }
      const turn = (2 * Math.PI * region) / data.regions.length;
      const away = data.regions.length === 1 ? 0 : 0.33;
      const room = data.regions.length === 1 ? 0.42 : Math.min(0.16, 0.9 / data.regions.length);
      return [0.5 + away * Math.cos(turn) + room * 0.7 * radius * Math.cos(angle), 0.5 + away * Math.sin(turn) + room * radius * Math.sin(angle)];
    });
    return { known, spots, land: known ? map.land(data.land) : null };
  },

  /** The outline of the continents, from 0 to 1 across and down. @param {string} text */
  land(text) {
    const path = new Path2D();
    text
      .split("\n")
      .filter((line) => line && line[0] !== "#")
      .forEach((line) => {
        line.split(" ").forEach((point, i) => {
          const [longitude, latitude] = point.split(",").map(Number);
          const at = [(longitude + 180) / 360, (78 - latitude) / 134];
          if (i === 0) path.moveTo(at[0], at[1]);
          else path.lineTo(at[0], at[1]);
        });
        path.closePath();
      });
    return path;
  },

  /** Gives a canvas as many pixels as it shows, and its size in points. */
  fit(canvas) {
    const ratio = window.devicePixelRatio || 1;
    const width = canvas.clientWidth;
    const height = canvas.clientHeight;
    if (canvas.width !== Math.round(width * ratio) || canvas.height !== Math.round(height * ratio)) {
      canvas.width = Math.round(width * ratio);
      canvas.height = Math.round(height * ratio);
    }
    const pen = canvas.getContext("2d");
    pen.setTransform(ratio, 0, 0, ratio, 0, 0);
    pen.clearRect(0, 0, width, height);
    return { pen, width, height };
  },

  colour(name) {
    return getComputedStyle(document.documentElement).getPropertyValue(name).trim();
  },

  draw(canvas, data, layout, now, chosen) {
    const { pen, width, height } = map.fit(canvas);
    const x = (spot) => spot[0] * width;
    const y = (spot) => spot[1] * height;
    if (layout.known) {
      pen.fillStyle = map.colour("--land");
      pen.save();
      pen.scale(width, height);
      pen.fill(layout.land);
      pen.restore();
    }
    const m = data.messages;
    // A node that has just heard something is seen for a while, the longer the slower the network.
    const glow = 3 * m.median;
    const fresh = new Uint8Array(data.nodes.length);
    const soft = map.colour("--soft");
    const hot = map.colour("--fresh");
    const lines = map.colour("--message");
    const bad = map.colour("--bad");
    let shown = 0;
    let under = 0;
    const begin = recording.first(m.count, (i) => m.sent[m.bySent[i]], now - m.longest - glow);
    pen.lineWidth = 1;
    for (let i = begin; i < m.count; i++) {
      const message = m.bySent[i];
      const age = now - m.sent[message];
      if (age < 0) break;
      const part = age / Math.max(1, m.took[message]);
      if (part > 1) {
        if (m.dropped[message] < 0 && age - m.took[message] < glow) fresh[m.to[message]] = 1;
        continue;
      }
      under++;
      if (shown++ > map.MESSAGES_MAX) continue;
      const from = layout.spots[m.from[message]];
      const to = layout.spots[m.to[message]];
      const at = [from[0] + part * (to[0] - from[0]), from[1] + part * (to[1] - from[1])];
      pen.strokeStyle = pen.fillStyle = m.dropped[message] < 0 ? lines : bad;
      pen.globalAlpha = 0.25;
      pen.beginPath();
      pen.moveTo(x(from), y(from));
      pen.lineTo(x(at), y(at));
      pen.stroke();
      pen.globalAlpha = 1;
      pen.fillRect(x(at) - 1.5, y(at) - 1.5, 3, 3);
    }
    const size = data.nodes.length > 2000 ? 1.2 : data.nodes.length > 300 ? 2 : 3.5;
    layout.spots.forEach((spot, node) => {
      const status = recording.status(data, node, now);
      if (status !== "up") {
        pen.fillStyle = bad;
        pen.font = "bold " + 4 * size + "px system-ui";
        pen.fillText(status === "crashed" ? "✕" : "‖", x(spot) - 1.5 * size, y(spot) + 1.5 * size);
        return;
      }
      pen.fillStyle = fresh[node] ? hot : soft;
      pen.beginPath();
      pen.arc(x(spot), y(spot), node === chosen ? size + 3 : size, 0, 7);
      pen.fill();
    });
    pen.fillStyle = soft;
    pen.font = "12px system-ui";
    if (data.nodes.length <= 12) map.name(pen, data.nodes, layout.spots.map((spot) => [x(spot), y(spot)]));
    pen.fillText(under.toLocaleString("en") + (under === 1 ? " message" : " messages") + " in flight", 4, height - 6);
  },

  /** Where the names of nodes begin: each to the right of its point, or as little above or below as it takes to cover nothing. */
  labels(points, widths) {
    const taken = points.map(([x, y]) => ({ left: x - 4, right: x + 4, y }));
    return points.map(([x, y], node) => {
      const label = { left: x + 8, right: x + 8 + widths[node], y };
      const covers = (other) => other.left < label.right && label.left < other.right && Math.abs(other.y - label.y) < 12;
      for (let step = 1; taken.some(covers); step++) label.y = y + (step % 2 ? 2 : -2) * step;
      taken.push(label);
      return [label.left, label.y];
    });
  },

  /** Writes the names, with a line to its point from each that had to give way. */
  name(pen, names, points) {
    pen.strokeStyle = pen.fillStyle;
    map.labels(points, names.map((name) => pen.measureText(name).width)).forEach(([x, y], node) => {
      pen.fillText(names[node], x, y + 4);
      if (y === points[node][1]) return;
      pen.globalAlpha = 0.4;
      pen.beginPath();
      pen.moveTo(points[node][0], points[node][1]);
      pen.lineTo(x - 1, y);
      pen.stroke();
      pen.globalAlpha = 1;
    });
  },

  /** The node nearest to a point of the canvas, or -1. */
  node(canvas, layout, left, top) {
    let best = 400;
    let found = -1;
    layout.spots.forEach((spot, node) => {
      const distance = Math.pow(spot[0] * canvas.clientWidth - left, 2) + Math.pow(spot[1] * canvas.clientHeight - top, 2);
      if (distance < best) {
        best = distance;
        found = node;
      }
    });
    return found;
  },
};
