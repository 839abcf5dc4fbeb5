// Draws lines and areas that react: values under the pointer or by arrow keys, zoom, hidden lines, a logarithmic axis.
var plots = {
  /** The value of a line at an abscissa between its points; null where it has none. */
  between(xs, ys, x, steps) {
    let low = 0;
    let high = xs.length - 1;
    if (high < 0 || x < xs[0] || x > xs[high]) return null;
    while (high - low > 1) {
      const middle = (low + high) >> 1;
      if (xs[middle] <= x) low = middle;
      else high = middle;
    }
    if (xs[high] === x) return ys[high];
    const from = ys[low];
    const to = ys[high];
    if (xs[low] === x || steps || from === null) return from;
    return to === null ? null : from + ((to - from) * (x - xs[low])) / (xs[high] - xs[low]);
  },

  /** Whether the lines are shares that come near to all, so that what is missing may be asked for. @param {*} data */
  isShare(data) {
    const values = data.series.flatMap((line) => line.y).filter((y) => y !== null);
    return data.kind === "lines" && data.y.unit === "" && values.every((y) => y >= 0 && y <= 1) && values.some((y) => y > 0.9);
  },

  /** Whether there is more than is drawn at first. @param {*} data */
  isCut(data) {
    const last = data.kind === "areas" ? data.at[data.at.length - 1] : Math.max(...data.series.map((line) => line.x[line.x.length - 1]));
    return data.end !== null && data.end < 0.99 * last;
  },

  /**
   * Columns for the plot, and for each line the columns that belong to it. A logarithmic axis has no place for zero: such values are
   * counted, and a band that reaches it ends at the floor of the axis.
   * @param {*} data @param {*} look
   */
  columns(data, look) {
    let undrawn = 0;
    const fit = (ys) => {
      if (look.log) undrawn += ys.filter((y) => y !== null && y <= 0).length;
      return look.log ? ys.map((y) => (y === null || y <= 0 ? null : y)) : ys;
    };
    if (data.kind === "areas") {
      // Where one layer was not observed the sum is not known, and the whole stack has a gap.
      const base = data.at.map((_, i) => (data.series.some((line) => line.y[i] === null) ? null : 0));
      const lines = data.series.map((line) => ({ y: fit(line.y.map((y, i) => (base[i] === null ? null : (base[i] += look.hidden.has(line.name) ? 0 : y)))) }));
      return { xs: data.at, lines, undrawn, floor: null };
    }
    const turn = (ys) => (look.missing ? ys.map((y) => (y === null ? null : 1 - y)) : ys);
    const all = new Set();
    data.series.forEach((line) => line.x.forEach((x) => x !== null && all.add(x)));
    const xs = Array.from(all).sort((a, b) => a - b);
    const along = (line, ys) => turn(xs.map((x) => plots.between(line.x, ys, x, data.steps)));
    const lines = data.series.map((line) => ({
      y: fit(along(line, line.y)),
      low: line.low ? along(line, look.missing ? line.high : line.low) : null,
      high: line.low ? along(line, look.missing ? line.low : line.high) : null,
    }));
    const edges = lines.flatMap((line) => (line.low ? line.low.concat(line.high) : [])).filter((edge) => edge !== null);
    if (!look.log || edges.every((edge) => edge > 0)) return { xs, lines, undrawn, floor: null };
    const least = edges.concat(lines.flatMap((line) => line.y)).reduce((a, b) => (b > 0 ? Math.min(a, b) : a), 1);
    const floor = Math.pow(10, Math.floor(Math.log10(least / 2)));
    const cut = (ys) => ys && ys.map((y) => (y === null ? null : Math.max(y, floor)));
    return { xs, lines: lines.map((line) => ({ y: line.y, low: cut(line.low), high: cut(line.high) })), undrawn, floor };
  },

  /**
   * Draws what a line alone would hide: a cross above the axis where it has no value, a ring around a partial value, and a bar for an
   * interval that has no neighbour to form a band with. A stack is marked at its top.
   * @param {*} shown @param {*} data @param {*} look @param {!Array<*>} lines their columns
   */
  gaps(shown, data, look, lines) {
    const pen = shown.ctx;
    const radius = 4 * (window.devicePixelRatio || 1);
    const xs = shown.data[0];
    const across = (x) => shown.valToPos(x, "x", true);
    const up = (y) => shown.valToPos(y, "y", true);
    const spaced = (places, draw) => {
      let free = -Infinity;
      places.forEach((x, i) => {
        if (x === null || x < shown.scales.x.min || x > shown.scales.x.max || across(x) < free) return;
        pen.beginPath();
        draw(across(x), i);
        pen.stroke();
        free = across(x) + 3 * radius;
      });
    };
    const segment = (x1, y1, x2, y2) => {
      pen.moveTo(x1, y1);
      pen.lineTo(x2, y2);
    };
    const stack = () => ({ name: "", colour: tools.colour("--ink"), gaps: true, partial: data.partial, x: xs, y: xs.map((_, i) => (data.series.some((layer) => layer.y[i] === null) ? null : 0)) });
    let height = shown.bbox.top + shown.bbox.height - 2 * radius;
    pen.save();
    pen.setLineDash([]);
    pen.lineWidth = 0.4 * radius;
    pen.fillStyle = tools.colour("--paper");
    (data.kind === "areas" ? [stack()] : data.series).forEach((own, place) => {
      const line = lines[data.kind === "areas" ? lines.length - 1 : place];
      if (!line || look.hidden.has(own.name)) return;
      pen.strokeStyle = own.colour;
      const lone = new Set(plots.alone(line.low || []) || []);
      spaced(xs.map((x, i) => (lone.has(i) ? x : null)), (x, i) => segment(x, up(line.low[i]), x, up(line.high[i])));
      spaced(xs.map((x, i) => (line.y[i] !== null && tools.partial(own, 0, x) ? x : null)), (x, i) => {
        pen.arc(x, up(line.y[i]), radius, 0, 2 * Math.PI);
        pen.fill();
      });
      const missing = own.gaps ? own.x.filter((_, i) => own.y[i] === null) : [];
      spaced(missing, (x) => {
        segment(x - radius, height - radius, x + radius, height + radius);
        segment(x - radius, height + radius, x + radius, height - radius);
      });
      if (missing.length > 0) height -= 3 * radius;
    });
    pen.restore();
  },

  /** The places of a line's own values among those interpolated for the other lines. */
  measured(xs, ownXs, ys) {
    return xs.map((_, i) => i).filter((i) => ys[i] !== null && ownXs.includes(xs[i]));
  },

  /** The places of the values between two gaps, which no line reaches; null if there are none. */
  alone(ys) {
    const gap = (i) => ys[i] === null || ys[i] === undefined;
    const places = ys.map((_, i) => i).filter((i) => !gap(i) && gap(i - 1) && gap(i + 1));
    return places.length > 0 ? places : null;
  },

  /** From where to where a linear axis goes. */
  range(data, low, high) {
    if (low === null || high === null) return [0, 1];
    if (data.kind === "areas") return [0, Math.max(high, data.top || 0) * 1.05 || 1];
    const share = data.y.unit === "" && low >= 0 && high <= 1 && high > 0.9;
    const room = (high - low || Math.abs(high) || 1) * 0.05;
    return [low >= 0 && low <= 0.4 * high ? 0 : low - room, share ? 1 : high + room];
  },

  /** The part at which the reader points, with a pointer or by keys. @type {*} */
  pointed: null,

  /** Steps between the ticks of whole numbers. */
  whole: [1, 2, 5].flatMap((digit) => Array.from({ length: 15 }, (_, power) => digit * Math.pow(10, power))).sort((a, b) => a - b),

  /**
   * @param {*} part its data and the element to draw into
   * @param {*} look what the reader has chosen
   * @return {*} the plot
   */
  draw(part, look) {
    const data = part.data;
    const live = part.live;
    const { xs, lines, undrawn, floor } = plots.columns(data, look);
    const table = [xs];
    const series = [{}];
    const bands = [];
    const paths = data.steps ? uPlot.paths.stepped({ align: 1 }) : undefined;
    lines.forEach((line, i) => {
      const own = data.series[i];
      const show = data.kind === "areas" || !look.hidden.has(own.name);
      // Areas are filled down to the one below, the lowest to the axis.
      const fill = data.kind === "areas" && i === 0 ? own.colour + "cc" : undefined;
      table.push(line.y);
      series.push({ stroke: own.colour, width: data.kind === "areas" ? 0 : 2, dash: own.dashed ? [7, 5] : undefined, fill, show, points: { show: own.points === true, filter: () => (own.points ? null : own.marked ? plots.measured(xs, own.x, line.y) : plots.alone(line.y)), size: 7, fill: own.colour }, spanGaps: false, paths });
      if (data.kind === "areas" && i > 0) bands.push({ series: [table.length - 1, table.length - 2], fill: own.colour + "cc" });
      if (line.low) {
        table.push(line.high, line.low);
        const edge = { width: 0, points: { show: false }, show, paths };
        series.push(edge, { ...edge });
        bands.push({ series: [table.length - 2, table.length - 1], fill: own.colour + "30" });
      }
    });
    // An edge, where a layer holds something, shows a burst that is narrower than a pixel.
    if (data.kind === "areas") {
      for (let i = lines.length - 1; i >= 0; i--) {
        const own = data.series[i];
        const holds = (at) => own.y[at] > 0 && !look.hidden.has(own.name);
        table.push(lines[i].y.map((y, at) => (holds(at - 1) || holds(at) || holds(at + 1) ? y : null)));
        series.push({ stroke: own.colour, width: 1, points: { show: false }, spanGaps: false, paths });
      }
    }
    const whole = (values) => values.every((value) => value === null || Number.isInteger(value));
    const axis = { stroke: tools.colour("--soft"), grid: { stroke: tools.colour("--rule"), width: 1 }, ticks: { stroke: tools.colour("--rule") }, font: "13px system-ui", labelFont: "14px system-ui", labelSize: 22 };
    const tick = (_, at) => at.map((value) => (value === null ? "" : tools.tick.format(value)));
    const ruler = /** @type {!HTMLCanvasElement} */ (tools.element("canvas")).getContext("2d");
    ruler.font = axis.font;
    const widest = (labels) => Math.max(0, ...(labels || []).map((label) => Math.ceil(ruler.measureText(label || "").width)));
    const across = widest([xs[0], xs[xs.length - 1]].map((value) => tools.number.format(value)));
    const steps = (values, log) => (!log && whole(values) ? { incrs: plots.whole } : {});
    // Above the axis there is room for a label of any length.
    live.append(tools.element("p", (look.missing ? "not: " : "") + data.y.label, "axis"));
    const width = Math.max(240, live.clientWidth);
    const unit = data.x.unit;
    // The names of shaded stretches stand above the plot, where no curve crosses them.
    const nameRows = Math.min(3, new Set((data.shades || []).map((stretch) => stretch.label)).size);
    const plot = new uPlot(
      {
        width,
        height: part.height || Math.round(Math.min(430, Math.max(230, width * 0.52))),
        legend: { show: false },
        padding: [nameRows ? 4 + 15 * nameRows : null, Math.max(25, across / 2 + 8), null, null],
        scales: {
          x: { time: false, distr: data.x.log ? 3 : 1 },
          y: look.log ? { distr: 3, ...(floor === null ? {} : { range: (_, low, high) => [floor, Math.pow(10, Math.ceil(Math.log10(Math.max(high, 10 * floor))))] }) } : { range: (_, low, high) => plots.range(data, low, high) },
        },
        axes: [
          { ...axis, ...steps(xs, data.x.log), label: data.x.label, values: tick, ...(data.x.log ? {} : { space: Math.max(50, across + 16) }) },
          { ...axis, ...steps(lines.flatMap((line) => line.y), look.log), values: tick, size: (_, labels) => Math.max(58, widest(labels) + 18) },
        ],
        series,
        bands,
        cursor: { y: false, points: { size: 7 }, ...(data.time ? { sync: { key: "time " + unit } } : {}) },
        hooks: { setCursor: [(shown) => plots.point(shown, part, look)], drawClear: [(shown) => plots.shade(shown, data)], draw: [(shown) => plots.gaps(shown, data, look, lines)] },
      },
      table,
      live
    );
    const zero = look.missing ? "1" : "zero or less";
    if (undrawn > 0) live.append(tools.element("p", undrawn + (undrawn === 1 ? " value" : " values") + " of " + zero + " not drawn: the axis is logarithmic.", "remark"));
    if (floor !== null) live.append(tools.element("p", "Intervals that reach " + zero + " end at the edge.", "remark"));
    plot.over.addEventListener("mousemove", () => (plots.pointed = part), true);
    plot.over.append(part.hint);
    const fromZero = data.time && !data.x.log;
    const cut = data.end !== null && !look.whole;
    if (cut || fromZero) plot.setScale("x", { min: fromZero ? 0 : xs[0], max: cut ? data.end : xs[xs.length - 1] });
    return plot;
  },

  /** The pixels that stretches take. Those of one name that touch are one: laid on each other they would hide the curves. */
  bands(shown, stretches) {
    const whole = shown.bbox.left + shown.bbox.width;
    const bands = [];
    const last = new Map();
    for (const stretch of stretches) {
      const lasts = stretch.until === null;
      const left = Math.max(shown.bbox.left, shown.valToPos(stretch.from, "x", true));
      const right = lasts ? whole : Math.min(whole, Math.max(left + 2, shown.valToPos(stretch.until, "x", true)));
      if (right <= left || (!lasts && shown.valToPos(stretch.until, "x", true) < shown.bbox.left)) continue;
      const before = last.get(lasts + stretch.label);
      if (before && left <= before.right) {
        before.right = Math.max(before.right, right);
      } else {
        bands.push({ label: stretch.label, lasts, left, right });
        last.set(lasts + stretch.label, bands[bands.length - 1]);
      }
    }
    return bands;
  },

  /** Shades the times in which something was wrong. @param {*} shown @param {*} data */
  shade(shown, data) {
    const pen = shown.ctx;
    const ratio = window.devicePixelRatio || 1;
    pen.save();
    pen.font = 12 * ratio + "px system-ui";
    pen.textAlign = "left";
    pen.textBaseline = "alphabetic";
    // Names that would lie on each other are written in rows, and equal ones once.
    const rows = [0, 1, 2].map(() => ({ label: "", free: 0 }));
    const names = [];
    const instants = [];
    for (const band of plots.bands(shown, data.shades || [])) {
      pen.fillStyle = band.lasts ? "#e69f0018" : "#e69f0038"; // What lasts is lighter: others may lie on it.
      pen.fillRect(band.left, shown.bbox.top, band.right - band.left, shown.bbox.height);
      const width = pen.measureText(band.label).width;
      const left = Math.max(0, Math.min(band.left, pen.canvas.width - width - 8));
      const row = rows.findIndex((each) => each.free <= left);
      if (row < 0 || rows.some((each) => each.free > left && each.label === band.label)) continue;
      rows[row] = { label: band.label, free: left + width + 16 * ratio };
      names.push({ label: band.label, row, left: left + 4 * ratio, right: left + 4 * ratio + width });
      if (band.right - band.left <= 3 * ratio) instants.push({ row, at: band.left });
    }
    pen.fillStyle = tools.colour("--soft");
    names.forEach((name) => pen.fillText(name.label, name.left, shown.bbox.top - (5 + 15 * name.row) * ratio));
    // An instant is no wider than a grid line, and its name would seem to belong to the next band. Its line passes behind other names.
    for (const { row, at } of instants) {
      pen.fillRect(at - ratio, shown.bbox.top, 3 * ratio, shown.bbox.height);
      for (let below = 0; below <= row; below++) {
        if (!names.some((name) => name.row === below && name.left < at + 2 * ratio && at - 2 * ratio < name.right)) pen.fillRect(at - ratio, shown.bbox.top - 15 * (below + 1) * ratio, 3 * ratio, 15 * ratio);
      }
    }
    pen.restore();
  },

  /** What the lines say at an abscissa, largest first, with their intervals. */
  rows(data, look, x) {
    const rows = data.series
      .map((line) => {
        const xs = data.kind === "areas" ? data.at : line.x;
        const value = (ys) => {
          const y = ys ? plots.between(xs, ys, x, data.steps) : null;
          return y !== null && look.missing ? 1 - y : y;
        };
        const missing = (data.kind === "areas" || line.gaps) && line.y[xs.indexOf(x)] === null;
        return { line, missing, y: value(line.y), low: value(line.low), high: value(line.high), among: tools.among(data.kind === "areas" ? data : line, 0, x) };
      })
      .filter((row) => (row.y !== null || row.missing) && !look.hidden.has(row.line.name));
    return data.kind === "lines" ? rows.sort((a, b) => Number(a.y === null) - Number(b.y === null) || b.y - a.y) : rows;
  },

  /** Shows the values under the pointer. @param {*} shown @param {*} part @param {*} look */
  point(shown, part, look) {
    const data = part.data;
    const hint = part.hint;
    const at = shown.cursor.idx;
    // Charts over the same time move together; only the one that is pointed at talks.
    hint.hidden = at === null || at === undefined || shown.cursor.left < 0 || plots.pointed !== part;
    if (hint.hidden) return;
    const x = shown.data[0][at];
    hint.textContent = "";
    hint.append(tools.element("strong", tools.value(x, data.x.unit)));
    plots.rows(data, look, x).slice(0, 12).forEach((row) => {
      const entry = tools.element("div");
      const mark = tools.element("span", "", "mark");
      mark.style.background = row.line.colour;
      const limits = [row.low, row.high].filter((limit) => limit !== null).sort((a, b) => a - b);
      const interval = limits.length === 2 && limits[0] !== limits[1] ? " [" + limits.map((limit) => tools.number.format(limit)).join(", ") + "]" : "";
      entry.append(mark, row.line.name + ": " + (row.y === null ? "no value" : tools.number.format(row.y) + interval + (data.y.unit ? " " + data.y.unit : "") + row.among));
      hint.append(entry);
    });
    const right = shown.cursor.left > shown.over.clientWidth / 2;
    hint.style.left = right ? "auto" : shown.cursor.left + 14 + "px";
    hint.style.right = right ? shown.over.clientWidth - shown.cursor.left + 14 + "px" : "auto";
  },

  /** What the arrow keys do: from point to point, with + and - nearer and further. @param {*} part @param {*} event */
  key(part, event) {
    plots.pointed = part;
    const shown = part.plot;
    const xs = shown.data[0];
    const scale = shown.scales.x;
    const before = shown.cursor.idx === null || shown.cursor.idx === undefined ? xs.findIndex((x) => x >= scale.min) - 1 : shown.cursor.idx;
    const far = event.shiftKey ? 10 : 1;
    const places = { "ArrowRight": before + far, "ArrowLeft": before - far, "Home": 0, "End": xs.length - 1 };
    const middle = xs[Math.max(0, before)];
    if (event.key in places) {
      const at = Math.max(0, Math.min(xs.length - 1, places[event.key]));
      shown.setCursor({ left: shown.valToPos(xs[at], "x"), top: 10 });
      part.said.textContent = part.hint.textContent;
    } else if (event.key === "+" || event.key === "-") {
      const half = ((scale.max - scale.min) / 2) * (event.key === "+" ? 0.5 : 2);
      shown.setScale("x", { min: Math.max(xs[0], middle - half), max: Math.min(xs[xs.length - 1], middle + half) });
    } else return;
    event.preventDefault();
  },

  /** Everything as a table. @param {*} data */
  table(data) {
    const rows = [["series", data.x.label, data.y.label, "low", "high", ...tools.BASIS]];
    data.series.forEach((line) => (line.x || data.at).forEach((x, i) => rows.push([line.name, x, line.y[i], line.low ? line.low[i] : null, line.high ? line.high[i] : null, ...tools.basis(line.x ? line : data, 0, x)])));
    return rows;
  },
};
