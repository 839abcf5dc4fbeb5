// Sorts, searches and exports tables by what their cells mean.
var tables = {
  /**
   * The numbers in a text such as "1,470 ± 120 ms (in 2 of 3; 71 % unfinished)"; null if it is not of that form. A dash has none.
   * @param {string} text @return {?Object<string, (number|string|null)>}
   */
  numbers(text) {
    const number = "([-+]?(?:\\d+(?:\\.\\d+)?(?:e[-+]?\\d+)?|∞))";
    const form = new RegExp("^\\(?" + number + "(?: ± " + number + "| \\[" + number + ", " + number + "\\])?\\)?(?:×10([⁻⁰¹²³⁴⁵⁶⁷⁸⁹]+))?(?: ([^\\s\\d(][^\\s(]*))?(?: \\((?:in (\\d+) of (\\d+))?(?:; )?(?:(?:over )?(\\d+) % unfinished)?\\))?$", "i");
    if (text === "" || text === "–") return {};
    const found = form.exec(text.replace(/−/g, "-").replace(/,(?=\d{3})/g, ""));
    if (!found) return null;
    const [, mean, half, low, high, power, unit, observed, replications, unfinished] = found;
    const factor = power ? Math.pow(10, Number(power.replace("⁻", "-").replace(/[^-]/g, (digit) => String("⁰¹²³⁴⁵⁶⁷⁸⁹".indexOf(digit))))) : 1;
    const read = (digits) => (digits === undefined ? null : Number(digits.replace("∞", "Infinity")));
    const scaled = (value) => (value === null ? null : power || half ? Number((value * factor).toPrecision(15)) : value);
    return {
      "": power || half ? scaled(read(mean)) : mean.length > 15 ? mean : read(mean), // A seed has more digits than a number holds.
      "low": scaled(half ? read(mean) - read(half) : read(low)),
      "high": scaled(half ? read(mean) + read(half) : read(high)),
      "unit": unit || null,
      "observed in": read(observed),
      "of replications": read(replications),
      "unfinished share": unfinished ? read(unfinished) / 100 : null,
    };
  },

  /** What a cell says, without signs that only decorate and without the machine name under it. @param {!Element} cell @return {string} */
  text(cell) {
    const copy = /** @type {!Element} */ (cell.cloneNode(true));
    copy.querySelectorAll("[aria-hidden], .name, summary").forEach((part) => part.remove());
    copy.querySelectorAll("li + li, div").forEach((part) => part.before("; "));
    return copy.textContent.trim();
  },

  /**
   * The cells of a column, each as its parts by name; "" names the main one. Numbers are taken apart only if all cells are such.
   * @param {!Array<!HTMLTableRowElement>} rows @param {number} column @return {!Array<!Object<string, (number|string|null)>>}
   */
  column(rows, column) {
    const cells = rows.map((row) => row.cells[column]);
    const numbers = cells.map((cell) => (cell.hasAttribute("data-value") ? { "": Number(cell.getAttribute("data-value")), "unit": cell.getAttribute("data-unit") } : tables.numbers(tables.text(cell))));
    if (numbers.every((each) => each !== null)) return /** @type {!Array<!Object>} */ (numbers);
    return cells.map((cell) => ({ "": tables.text(cell), "name": (cell.querySelector(".name code") || { textContent: null }).textContent }));
  },

  /** The rows that are shown, with a column for each part that any cell has. Links are left out. @param {!HTMLTableElement} table @return {!Array<!Array<*>>} */
  cells(table) {
    const rows = tools.list(table.tBodies[0].rows).filter((row) => !row.hidden);
    const columns = tools.list(table.tHead.rows[0].cells).flatMap((heading, column) => {
      if (rows.some((row) => row.cells[column].classList.contains("link"))) return [];
      const cells = tables.column(rows, column);
      const parts = new Set(["", ...cells.flatMap((cell) => Object.keys(cell).filter((part) => cell[part] !== null))]);
      return Array.from(parts, (part) => [(heading.textContent + " " + part).trim(), ...cells.map((cell) => cell[part])]);
    });
    return [table.tHead, ...rows].map((_, i) => columns.map((column) => column[i]));
  },

  /** Rows without a value come last in both directions. @param {!HTMLTableElement} table @param {number} column @param {number} way 1 or -1 */
  sort(table, column, way) {
    const rows = tools.list(table.tBodies[0].rows);
    const keys = tables.column(rows, column).map((cell) => cell[""]);
    const words = new Intl.Collator("en", { numeric: true });
    const absent = (key) => Number(key === undefined || key === "" || key === "–");
    // Among words, such as "< 0.5" or "3 of 10", the number that a cell begins with decides.
    const leading = (key) => (typeof key === "number" ? key : parseFloat(String(key).replace(/^[<>≤≥≈~ ]+|,/g, "").replace("−", "-")));
    const numeric = keys.every((key) => absent(key) || !Number.isNaN(leading(key)));
    const order = (a, b) => absent(a) - absent(b) || way * ((numeric && leading(a) - leading(b)) || words.compare(String(a), String(b)));
    table.tBodies[0].append(...rows.map((_, i) => i).sort((a, b) => order(keys[a], keys[b])).map((i) => rows[i]));
  },

  /** @param {!HTMLTableElement} table */
  sortable(table) {
    const headings = tools.list(table.tHead.rows[0].cells);
    headings.forEach((heading, column) => {
      const label = heading.textContent || "";
      heading.textContent = "";
      heading.append(
        tools.button(label, () => {
          const down = heading.getAttribute("aria-sort") === "ascending";
          headings.forEach((other) => other.removeAttribute("aria-sort"));
          heading.setAttribute("aria-sort", down ? "descending" : "ascending");
          tables.sort(table, column, down ? -1 : 1);
        })
      );
    });
  },

  /** @param {!HTMLElement} scroll the element around a table */
  enliven(scroll) {
    const shown = /** @type {!HTMLTableElement} */ (scroll.querySelector("table"));
    const rows = tools.list(shown.tBodies[0].rows);
    const names = tools.list(shown.tHead.rows[0].cells).map((heading) => heading.textContent);
    // Where there is no room for columns each cell says what it is.
    if (names.length > 2) {
      rows.forEach((row) => tools.list(row.cells).forEach((cell, i) => cell.setAttribute("data-label", names[i])));
      shown.classList.add("cards");
    }
    if (rows.length > 1) tables.sortable(shown);
    const beside = tools.element("div", "", "tools");
    if (rows.length > 8) {
      const find = /** @type {HTMLInputElement} */ (tools.element("input"));
      find.type = "search";
      find.placeholder = "find rows";
      find.setAttribute("aria-label", "find rows");
      find.addEventListener("input", () => {
        const wanted = find.value.toLowerCase();
        rows.forEach((row) => (row.hidden = !(row.textContent || "").toLowerCase().includes(wanted)));
      });
      beside.append(find);
    }
    const take = tools.button("copy as CSV", () => tools.copy(tools.csv(tables.cells(shown)), take));
    beside.append(take);
    scroll.before(beside);
  },
};
