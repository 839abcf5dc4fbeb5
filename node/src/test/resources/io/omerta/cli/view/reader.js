// A reader who uses every control of a page. Gives what did nothing or went wrong, what was used, and the links to other files.
(async () => {
  /** Of the controls that one piece of code makes for rows, steps or messages, so many are tried. */
  const ALIKE_MAX = 12;
  /** @type {!Array<string>} */ const problems = [];
  /** @type {!Set<string>} */ const used = new Set();
  /** @type {!Set<!Element>} */ const tried = new Set();
  /** @param {string} selector @return {!Array<!HTMLElement>} */
  const all = (selector) => [...document.querySelectorAll(selector)];
  /** @param {function(): *} holds @param {string} what */
  const until = async (holds, what) => {
    for (const end = Date.now() + 30000; !holds(); await new Promise(requestAnimationFrame)) if (Date.now() > end) throw new Error("never: " + what);
  };
  const changes = new MutationObserver(() => {});
  changes.observe(document.body, { subtree: true, childList: true, attributes: true, characterData: true });
  /** @param {string} kind @param {!Element} control @param {function(): *} act must change the page, at once or in the next frame */
  const use = async (kind, control, act) => {
    changes.takeRecords();
    act();
    if (changes.takeRecords().length === 0) {
      const before = document.body.innerHTML;
      await new Promise(requestAnimationFrame);
      if (document.body.innerHTML === before) problems.push(kind + " does nothing: " + control.outerHTML.slice(0, 200));
    }
    used.add(kind);
    tried.add(control);
    const detail = document.getElementById("detail");
    if (detail && /undefined|NaN|\[object/.test(detail.textContent)) problems.push(kind + " shows " + detail.textContent);
    if (all("ul.list").some((list) => list.childNodes.length > list.children.length)) problems.push(kind + " shows a list of something else than items");
  };
  /** @param {string} kind @param {!Array<!Element>} controls */
  const press = async (kind, controls) => {
    for (const control of controls.slice(0, ALIKE_MAX)) await use(kind, control, () => control.dispatchEvent(new MouseEvent("click", { bubbles: true })));
    controls.forEach((control) => tried.add(control));
  };
  /** @param {string} kind @param {!HTMLElement} field @param {string} value @param {string} event */
  const enter = (kind, field, value, event) => use(kind, field, () => Object.assign(field, { value }).dispatchEvent(new Event(event)));
  /** @param {string} kind @param {!HTMLElement} control @param {string} key */
  const type = (kind, control, key) => use(kind, control, () => control.dispatchEvent(new KeyboardEvent("keydown", { key })));

  document.documentElement.style.scrollBehavior = "auto";
  for (const summary of all("summary")) await use("fold", summary, () => summary.click());

  if (document.getElementById("timeline")) {
    await until(() => document.body.dataset.ready, "the playback is ready");
    const [search, timeline, canvas, what] = ["search", "timeline", "map", "what"].map((id) => document.getElementById(id));
    await enter("speed", all("#speed")[0], "-2", "input");
    await press("play", [...all("#play"), ...all("#play")]);
    for (const option of what.options) {
      what.value = option.value;
      await press("jump", all("#next, #previous"));
    }
    tried.add(what);
    await type("timeline", timeline, "ArrowRight");
    timeline.setPointerCapture = () => {}; // only a real pointer can be captured
    await use("timeline", timeline, () => timeline.dispatchEvent(new PointerEvent("pointerdown", { clientX: timeline.getBoundingClientRect().right - 1 })));
    const box = canvas.getBoundingClientRect();
    await use("node", canvas, () => {
      for (let place = 0; place < 6400 && !all("#detail h2").some((heading) => heading.textContent === "Messages received"); place++) {
        canvas.dispatchEvent(new MouseEvent("click", { clientX: box.left + (box.width * (place % 80)) / 80, clientY: box.top + (box.height * Math.floor(place / 80)) / 80 }));
      }
    });
    await press("detail", all("#detail button").reverse());
    await enter("search", search, "node_1", "change");
    await press("found", all("#detail button"));
    const sessions = all("#sessions")[0];
    for (const option of sessions.options) await enter("session", sessions, option.value, "change");
    tried.add(sessions);
    await press("step", all("#chart [role=button], #chart button"));
    await press("printed line", all("#log button"));
    await press("conflict", all("#lanes [role=button]"));
    await press("story", all("#story button"));
    // Every click makes these again.
    await press("detail", all("#detail button, #picked button"));
    all("#detail button, #picked button, #chart [role=button], #chart button").forEach((control) => tried.add(control));
  } else {
    let copied = "";
    document.execCommand = () => Boolean((copied = all("textarea")[0].value));
    for (const figure of all("figure")) {
      figure.scrollIntoView();
      await until(() => figure.querySelector(".live"), "a drawing of " + figure.id);
      for (const live of figure.querySelectorAll(".live[tabindex]")) await type("keys", live, "End");
    }
    for (const field of all("input[type=search]")) {
      await enter("find rows", field, "no row has this", "input");
      await enter("find rows", field, "", "input");
    }
    for (const button of all("button")) {
      const label = button.textContent;
      const kind = button.closest("thead") ? "sort" : button.closest(".legend") ? "legend" : label.replace(/ \d+$/, "");
      copied = "";
      // A button that a figure has made again since still works.
      await use(kind, button.isConnected ? button : document.body, () => (button.isConnected ? button.click() : all("button").find((other) => other.textContent === label).click()));
      if (button.hasAttribute("aria-pressed")) await use(kind, button, () => button.click());
      if (label === "copy as CSV" && (copied === "" || /undefined|NaN|\[object/.test(copied))) problems.push("copied " + copied);
    }
    all(".live > button").forEach((control) => tried.add(control));
  }

  all("button, input, select, summary, [role=button], [role=slider]").filter((control) => !tried.has(control)).forEach((control) => problems.push("not tried: " + control.outerHTML.slice(0, 200)));
  for (const link of all('a[href^="#"]')) {
    link.click();
    if (!document.querySelector(":target") || "#" + document.querySelector(":target").id !== link.getAttribute("href")) problems.push("leads nowhere: " + link.outerHTML);
  }
  return {
    problems,
    used: [...used],
    links: all('a[href]:not([href^="#"])').map((link) => link.href),
    back: all(".back a").map((link) => link.href).join(),
    head: all("header")[0].innerText,
    text: document.body.innerText,
  };
})();
