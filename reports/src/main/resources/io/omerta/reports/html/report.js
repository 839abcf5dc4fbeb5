// Makes the figures and tables of a report react. Without it the page is complete.
(function () {
  "use strict";

  /** A browser takes out/latest for a folder, but it is a link to one that lies a level deeper, from where the ways to other runs begin. */
  function followLatest() {
    if (!/\/latest\/[^/]*$/.test(location.pathname)) return;
    const run = new URL("../" + document.querySelector(".kicker").getAttribute("data-scenario") + "/run/", location.href).href;
    document.querySelectorAll('a[href^="../"]').forEach((link) => link.setAttribute("href", new URL(link.getAttribute("href"), run).href));
  }

  /** Puts a drawing that reacts in the place of each still one; the panels of a figure share what the reader chooses. @param {!HTMLElement} figure */
  function enliven(figure) {
    const panels = tools.list(figure.querySelectorAll(".panel"));
    const parts = (panels.length > 0 ? panels : [figure])
      .filter((panel) => panel.querySelector("script"))
      .map((panel) => {
        const still = panel.querySelector(".chart");
        const live = tools.element("div", "", "live");
        const data = JSON.parse(panel.querySelector("script").textContent || "");
        still.before(live);
        still.classList.add("still");
        return { data, live, hint: tools.element("div", "", "hint"), said: tools.element("div", "", "said"), plot: null, height: panels.length > 1 ? 210 : 0 };
      });
    if (parts.length === 0) return;
    const first = parts[0].data;
    const plotted = first.kind === "lines" || first.kind === "areas";
    const look = { log: plotted && first.y.log, missing: false, whole: false, hidden: new Set() };

    function draw() {
      parts.forEach((part) => {
        if (part.plot) part.plot.destroy();
        part.live.textContent = "";
        if (plotted) {
          part.plot = plots.draw(part, look);
          part.live.append(part.said);
        } else if (first.kind === "bars") marks.bars(part, look);
        else if (first.kind === "boxes") marks.boxes(part);
        else marks.map(part);
        if (part.data.remark) part.live.append(tools.element("p", part.data.remark, "remark"));
      });
    }

    const head = tools.element("div", "", "head");
    const title = figure.querySelector("h3") || tools.element("h3", first.title);
    const buttons = tools.element("div", "", "tools");
    if (plotted) {
      buttons.append(tools.toggle("log", look.log, (on) => {
            look.log = on;
            draw();
          }));
      if (plots.isShare(first))
        buttons.append(
          tools.toggle("complement", false, (on) => {
            look.missing = on;
            look.log = on;
            buttons.querySelector("button").setAttribute("aria-pressed", String(on));
            draw();
          })
        );
      if (parts.some((part) => plots.isCut(part.data))) buttons.append(tools.toggle("whole range", false, (on) => {
            look.whole = on;
            draw();
          }));
    }
    const take = tools.button("copy as CSV", () => {
      const table = (data) => (plotted ? plots.table(data) : marks.table(data));
      const names = panels.map((panel) => panel.querySelector("h4").textContent);
      const rows = parts.flatMap((part, i) => table(part.data).map((row, k) => (names.length === 0 ? row : [k === 0 ? "variant" : names[i]].concat(row))).slice(i === 0 ? 0 : 1));
      tools.copy(tools.csv(rows), take);
    });
    buttons.append(take);
    head.append(title, buttons);
    figure.prepend(head);

    const colours = new Map();
    parts.forEach((part) => (part.data.series || []).forEach((each) => colours.set(each.name, each.colour)));
    if (colours.size > 1) {
      const legend = tools.element("div", "", "legend");
      colours.forEach((colour, name) => {
        const entry = tools.toggle(name, true, (on) => {
          if (on) look.hidden.delete(name);
          else look.hidden.add(name);
          draw();
        });
        entry.title = "show or hide";
        const mark = tools.element("span", "", "mark");
        mark.style.background = colour;
        entry.prepend(mark);
        legend.append(entry);
      });
      head.after(legend);
    }
    parts.forEach((part) => {
      part.hint.hidden = true;
      part.said.setAttribute("aria-live", "polite");
      part.live.setAttribute("role", "group");
      part.live.setAttribute("aria-label", part.data.title + (plotted ? ": arrow keys read its values, plus and minus zoom" : ""));
      if (plotted) {
        part.live.tabIndex = 0;
        part.live.addEventListener("keydown", (event) => plots.key(part, event));
      }
    });
    draw();
    let width = parts[0].live.clientWidth;
    new ResizeObserver(() => {
      if (plotted && parts[0].live.clientWidth !== width) {
        width = parts[0].live.clientWidth;
        draw();
      }
    }).observe(parts[0].live);
    if (plotted) window.matchMedia("(prefers-color-scheme: dark)").addEventListener("change", draw);
  }

  followLatest();
  // An older browser shows the page as it is without scripts.
  if (!window["IntersectionObserver"] || !window["ResizeObserver"] || !window["uPlot"]) return;
  document.documentElement.classList.add("drawn");
  document.querySelectorAll(".scroll").forEach((scroll) => tables.enliven(/** @type {!HTMLElement} */ (scroll)));
  const waiting = new IntersectionObserver(
    (entries) =>
      entries.forEach((entry) => {
        if (!entry.isIntersecting) return;
        waiting.unobserve(entry.target);
        try {
          enliven(/** @type {!HTMLElement} */ (entry.target));
        } catch (failure) {
          // The drawing is still there.
          entry.target.querySelectorAll(".still").forEach((still) => still.classList.remove("still"));
          entry.target.querySelectorAll(".live, .head, .legend").forEach((part) => part.remove());
        }
      }),
    { rootMargin: "600px" }
  );
  document.querySelectorAll("figure").forEach((figure) => waiting.observe(figure));
})();
