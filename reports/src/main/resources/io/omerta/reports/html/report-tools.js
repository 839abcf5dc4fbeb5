// What the scripts of a report have in common. All text reaches the page as text.
var tools = {
  /** Four digits, but all before the point: zeros in their place would look measured. */
  number: {
    few: new Intl.NumberFormat("en", { maximumSignificantDigits: 4 }),
    whole: new Intl.NumberFormat("en", { maximumFractionDigits: 0 }),

    /** @param {number} value @return {string} */
    format(value) {
      return (Math.abs(value) < 1000 ? tools.number.few : tools.number.whole).format(value);
    },
  },

  /** Ticks are round numbers, of which neighbours may differ in a late digit. */
  tick: new Intl.NumberFormat("en", { maximumSignificantDigits: 12 }),

  /** @param {string} tag @param {string=} text @param {string=} style @return {!HTMLElement} */
  element(tag, text, style) {
    const made = /** @type {!HTMLElement} */ (document.createElement(tag));
    if (text) made.textContent = text;
    if (style) made.className = style;
    return made;
  },

  /** @param {string} label @param {function(): void} act @return {!HTMLElement} */
  button(label, act) {
    const made = tools.element("button", label);
    made.setAttribute("type", "button");
    made.addEventListener("click", act);
    return made;
  },

  /** A button that stays pressed. @param {string} label @param {boolean} pressed @param {function(boolean): void} act */
  toggle(label, pressed, act) {
    const made = tools.button(label, () => {
      const now = made.getAttribute("aria-pressed") !== "true";
      made.setAttribute("aria-pressed", String(now));
      act(now);
    });
    made.setAttribute("aria-pressed", String(pressed));
    return made;
  },

  /** @param {?IArrayLike<?>} items @return {!Array} */
  list(items) {
    return Array.prototype.slice.call(items);
  },

  /** A text that a spreadsheet would compute gets an apostrophe before it. @param {!Array<!Array<*>>} rows */
  csv(rows) {
    const quantity = /^[+-](Infinity|[0-9.]+([eE][+-]?[0-9]+)?)( ?[a-zA-Zµ%\/]+)?$/;
    return rows
      .map((row) =>
        row
          .map((cell) => (cell === null || cell === undefined ? "" : String(cell)))
          .map((cell) => (/^[=+\-@\t\r][^]/.test(cell) && !quantity.test(cell) ? "'" + cell : cell))
          .map((cell) => (/[",\n\r]/.test(cell) ? '"' + cell.replace(/"/g, '""') + '"' : cell))
          .join(",")
      )
      .join("\n");
  },

  /** @param {string} text @param {!HTMLElement} source the button that was pressed, which says what came of it */
  copy(text, source) {
    const before = source.textContent || "";
    const area = /** @type {!HTMLTextAreaElement} */ (tools.element("textarea"));
    area.value = text;
    document.body.append(area);
    area.select();
    // A page opened from a file has no clipboard interface in some browsers.
    source.textContent = document.execCommand("copy") ? "copied" : "cannot copy";
    setTimeout(() => (source.textContent = before), 1500);
    area.remove();
    source.focus();
  },

  /** A colour of the page as it is now, light or dark. @param {string} name */
  colour(name) {
    return getComputedStyle(document.documentElement).getPropertyValue(name).trim();
  },

  /**
   * What a value rests on, if not on all replications and cases.
   * @param {*} owner a chart or a line @param {number} row @param {number} at its abscissa, category or column @return {*}
   */
  partial(owner, row, at) {
    return (owner.partial || []).find((each) => each.row === row && each.from <= at && at <= each.to);
  },

  /** The same in words, or "". @param {*} owner @param {number} row @param {number} at @return {string} */
  among(owner, row, at) {
    return (tools.partial(owner, row, at) || { text: "" }).text;
  },

  /** Headings for {@link basis}. */
  BASIS: ["observed in", "of replications", "unfinished share"],

  /** The same as cells, which are empty for a value that is not partial. @param {*} owner @param {number} row @param {number} at @return {!Array<?number>} */
  basis(owner, row, at) {
    const found = tools.partial(owner, row, at);
    return found ? [found.observed, found.replications, found.unfinished] : [null, null, null];
  },

  /** A value with its unit. @param {?number} value @param {string} unit */
  value(value, unit) {
    return value === null ? "–" : tools.number.format(value) + (unit ? " " + unit : "");
  },
};
