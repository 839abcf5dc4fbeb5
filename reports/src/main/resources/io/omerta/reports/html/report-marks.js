// Draws bars, boxes and maps of values as tables, which fit every width and are read aloud.
var marks = {
  /** More rows are folded up. */
  ROWS_MAX: 12,
  /** Cells of a map are elements up to so many, and pixels beyond. */
  CELLS_MAX: 2500,

  /**
   * A part of a track, from one place to another in per cent.
   * @param {string} style @param {number} from @param {number} to @param {string} colour "" for that of the style
   */
  piece(style, from, to, colour) {
    const made = tools.element("i", "", style);
    made.style.left = Math.max(0, Math.min(from, to)) + "%";
    made.style.width = Math.min(100, Math.abs(to - from)) + "%";
    if (colour) made.style.background = colour;
    return made;
  },

  /** Places on a track that goes from the least to the greatest value. */
  scale(low, high, log) {
    const along = (value) => (log ? Math.log10(value) : value);
    const span = along(high) - along(low) || 1;
    return (value) => (100 * (along(Math.max(value, log ? low : value)) - along(low))) / span;
  },

  finite(rows) {
    return rows.reduce((all, row) => all.concat(row), []).filter((value) => value !== null);
  },

  /** @param {!Array<!HTMLElement>} rows @param {*} part @param {string} axis what the tracks show */
  show(rows, part, axis) {
    const table = tools.element("table", "", "marks");
    const body = tools.element("tbody");
    body.append(...rows);
    table.append(body);
    part.live.append(table);
    if (rows.length > marks.ROWS_MAX) {
      rows.slice(marks.ROWS_MAX).forEach((row) => (row.hidden = true));
      const more = tools.button("all " + rows.length, () => {
        rows.forEach((row) => (row.hidden = false));
        more.remove();
      });
      part.live.append(more);
    }
    part.live.append(tools.element("p", axis, "axis"));
  },

  /** @param {*} part @param {*} look */
  bars(part, look) {
    const data = part.data;
    const series = data.series.filter((each) => !look.hidden.has(each.name));
    const ends = marks.finite(series.map((each) => each.y.concat(each.low || [], each.high || []))).concat([0], data.top || 0, data.bottom || 0);
    const place = marks.scale(Math.min(...ends), Math.max(...ends), false);
    const rows = [];
    data.categories.forEach((category, i) =>
      series.forEach((each, s) => {
        const row = tools.element("tr", "", s === 0 ? "first" : "");
        const name = tools.element("th", s === 0 ? category : "");
        name.setAttribute("scope", "row");
        const track = tools.element("td", "", "track");
        const value = each.y[i];
        const limits = each.low && each.low[i] !== null && each.low[i] < each.high[i];
        if (value !== null) track.append(marks.piece("fill", place(0), place(value), each.colour));
        if (value !== null && limits) track.append(marks.piece("reach", place(each.low[i]), place(each.high[i]), ""));
        const among = tools.among(data, data.series.indexOf(each), i);
        if (among) row.classList.add("partial");
        const number = tools.element("td", tools.value(value, "") + (among ? "*" : ""), "number");
        row.title = category + (data.series.length > 1 ? ", " + each.name : "") + ": " + tools.value(value, data.y.unit) + (limits ? " [" + tools.number.format(each.low[i]) + ", " + tools.number.format(each.high[i]) + "]" : "") + among;
        row.append(name, track, number);
        rows.push(row);
      })
    );
    marks.show(rows, part, data.y.label);
  },

  /** @param {*} part */
  boxes(part) {
    const data = part.data;
    const log = data.y.log;
    const ends = marks.finite(data.quantiles).filter((value) => !log || value > 0).concat(data.top === null ? [] : [data.top, data.bottom]);
    const limits = [Math.min(...ends), Math.max(...ends)];
    const place = marks.scale(limits[0], limits[1], log);
    // Unlike bars, boxes do not begin at 0.
    const span = ends.length === 0 ? "" : ", from " + limits.map((limit) => tools.number.format(limit)).join(" to ") + (log ? ", logarithmic" : "");
    const order = data.categories.map((_, i) => i);
    // Of many, the largest are what is looked for.
    if (order.length > marks.ROWS_MAX) order.sort((a, b) => (data.quantiles[b][2] || 0) - (data.quantiles[a][2] || 0));
    marks.show(
      order.map((i) => {
        const q = data.quantiles[i];
        const row = tools.element("tr", "", "first");
        const name = tools.element("th", data.categories[i]);
        name.setAttribute("scope", "row");
        const track = tools.element("td", "", "track");
        if (!q.includes(null)) {
          track.append(marks.piece("reach", place(q[0]), place(q[4]), ""), marks.piece("box", place(q[1]), place(q[3]), ""), marks.piece("middle", place(q[2]), place(q[2]), ""));
          row.title = data.categories[i] + ": " + q.map((value) => tools.number.format(value)).join(" · ") + (data.y.unit ? " " + data.y.unit : "") + tools.among(data, 0, i);
        }
        row.append(name, track, tools.element("td", tools.value(q[2], "") + (tools.partial(data, 0, i) ? "*" : ""), "number"));
        return row;
      }),
      part,
      data.y.label + span
    );
  },

  /** A colour between those of a ramp, and whether text on it is to be dark. @param {!Array<string>} ramp @param {number} part */
  mixed(ramp, part) {
    const place = Math.max(0, Math.min(1, part)) * (ramp.length - 1);
    const from = Math.min(Math.floor(place), ramp.length - 2);
    const channel = (colour, k) => parseInt(colour.slice(1 + 2 * k, 3 + 2 * k), 16);
    const rgb = [0, 1, 2].map((k) => Math.round(channel(ramp[from], k) + (place - from) * (channel(ramp[from + 1], k) - channel(ramp[from], k))));
    const linear = rgb.map((c) => (c <= 10 ? c / 3294 : Math.pow((c / 255 + 0.055) / 1.055, 2.4)));
    return { rgb, dark: 0.2126 * linear[0] + 0.7152 * linear[1] + 0.0722 * linear[2] > 0.179 };
  },

  /** @param {*} part */
  map(part) {
    const data = part.data;
    const all = marks.finite(data.values).concat(data.top === null ? [] : [data.top, data.bottom]);
    const low = Math.min(...all);
    const high = Math.max(...all);
    const of = (value) => marks.mixed(data.ramp, high > low ? (value - low) / (high - low) : 0.5);
    const told = (i, k) => data.rows[i] + ", " + data.columns[k] + ": " + tools.value(data.values[i][k], data.y.unit) + tools.among(data, i, k);
    if (data.rows.length * data.columns.length > marks.CELLS_MAX) marks.pixels(part, of, told);
    else marks.cells(part, of, told);
    const legend = tools.element("p", "", "axis ramp");
    const strip = tools.element("i");
    strip.style.background = "linear-gradient(to right, " + data.ramp.join(", ") + ")";
    if (all.length > 0) legend.append(tools.number.format(low), strip, tools.value(high, data.y.unit) + ", " + data.y.label.replace(/ \([^()]*\)$/, ""));
    part.live.append(legend);
  },

  cells(part, of, told) {
    const data = part.data;
    const printed = data.columns.length <= 10;
    const table = tools.element("table", "", printed ? "map" : "map small");
    const head = tools.element("tr");
    head.append(tools.element("th", data.down + (data.across ? " ↓ " + data.across + " →" : ""), "corner"));
    data.columns.forEach((column) => {
      const cell = tools.element("th");
      cell.setAttribute("scope", "col");
      cell.append(tools.element("span", column));
      head.append(cell);
    });
    table.append(head);
    data.rows.forEach((name, i) => {
      const row = tools.element("tr");
      const heading = tools.element("th", name);
      heading.setAttribute("scope", "row");
      row.append(heading);
      data.columns.forEach((_, k) => {
        const value = data.values[i][k];
        const cell = tools.element("td", (printed || value === null ? tools.value(value, "") : "") + (tools.partial(data, i, k) ? "*" : ""));
        cell.title = told(i, k);
        if (value !== null) {
          const colour = of(value);
          cell.style.background = "rgb(" + colour.rgb.join(",") + ")";
          cell.style.color = colour.dark ? "#000" : "#fff";
        }
        row.append(cell);
      });
      table.append(row);
    });
    part.live.append(table);
  },

  /** A map of many cells is a picture that tells the value under the pointer. */
  pixels(part, of, told) {
    const data = part.data;
    const canvas = /** @type {!HTMLCanvasElement} */ (tools.element("canvas", "", "map"));
    canvas.width = data.columns.length;
    canvas.height = data.rows.length;
    canvas.style.aspectRatio = canvas.width + " / " + canvas.height;
    const pen = /** @type {!CanvasRenderingContext2D} */ (canvas.getContext("2d"));
    const picture = pen.createImageData(canvas.width, canvas.height);
    data.values.forEach((row, i) =>
      row.forEach((value, k) => {
        const colour = value === null ? [128, 128, 128] : of(value).rgb;
        picture.data.set([colour[0], colour[1], colour[2], value === null ? 40 : tools.partial(data, i, k) ? 140 : 255], 4 * (i * canvas.width + k));
      })
    );
    pen.putImageData(picture, 0, 0);
    const said = tools.element("p", "Point at a cell to read it.", "axis");
    canvas.addEventListener("pointermove", (event) => {
      const k = Math.floor((event.offsetX / canvas.clientWidth) * canvas.width);
      const i = Math.floor((event.offsetY / canvas.clientHeight) * canvas.height);
      if (data.rows[i] !== undefined && data.columns[k] !== undefined) said.textContent = told(i, k);
    });
    part.live.append(canvas, said);
  },

  /** Everything as a table. @param {*} data */
  table(data) {
    if (data.kind === "map") return [[data.down, data.across, data.y.label, ...tools.BASIS]].concat(data.rows.flatMap((name, i) => data.columns.map((column, k) => [name, column, data.values[i][k], ...tools.basis(data, i, k)])));
    if (data.kind === "boxes") return [[data.of].concat(["lower whisker", "lower quartile", "median", "upper quartile", "upper whisker"].map((mark) => mark + ": " + data.y.label), tools.BASIS)].concat(data.categories.map((name, i) => [name].concat(data.quantiles[i], tools.basis(data, 0, i))));
    const rows = [[data.of, "series", data.y.label, "low", "high", ...tools.BASIS]];
    data.series.forEach((each, s) => data.categories.forEach((name, i) => rows.push([name, each.name, each.y[i], each.low ? each.low[i] : null, each.high ? each.high[i] : null, ...tools.basis(data, s, i)])));
    return rows;
  },
};
