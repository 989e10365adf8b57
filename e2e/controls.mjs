// Every control that tests use, and the way to it. When a control moves, only this file changes.
//
//   await use(page, ui.theme("dark")).click();        opens the menus that hide the control, then acts
//   await page.waitForSelector(`${ui.cure}:focus`);   `ui` holds plain selectors
//   await find.restart(page).click();                 `find` holds the controls that are known by their role and name
//
// What only shows something, such as the verdict, is no control: tests select that with `by`.
// tests/controls.mjs fails if another file selects a control.

export const by = (id) => `[data-testid="${id}"]`;
const entry = (id) => `[data-act="${id}"]`;
const inAdd = (id) => `${by("fault-panel")} ${entry(id)}`;
const segment = (id, words) => `${by(id)} button:text-is("${words}")`;
const part = (name) => `[data-node="${name}"]`;

/** For each hidden control, the control that opens its menu, dialog or fold. */
const openers = new Map();

/** Notes that `opener` shows these controls. A control with a parameter is noted when it is asked for. */
function behind(opener, controls) {
  const note = (control) => (openers.set(control, opener), control);
  const noted = (control) => (typeof control === "string" ? note(control) : (...given) => note(control(...given)));
  return Object.fromEntries(Object.entries(controls).map(([name, control]) => [name, noted(control)]));
}

const shareForm = (form) => `.dropdown ${entry(form)}`;
const { usualForm, otherForms } = behind(by("share-menu"), { usualForm: shareForm, otherForms: entry("formats") });
const { rareForm } = behind(otherForms, { rareForm: (form) => `${by("formats")} ${entry(form)}` });

export const ui = {
  // The header
  examples: by("presets"),
  ...behind(by("presets"), {
    findScript: by("find-script"),
    newScript: by("new"),
    openFile: by("open-file"),
    learn: by("learn"),
    example: (id) => `[data-preset="${id}"]`,
    restoreExample: `.presets ${by("reset")}`,
    anyExample: "[data-preset]",
    exampleGroup: ".presets summary",
    foundExample: (id) => `[data-preset="${id}"][data-found]`,
    foundLesson: "[data-lesson]",
    ownScript: "[data-own]",
    allScripts: by("all-scripts"),
    renameScript: by("rename"),
    scriptName: by("script-name"),
    deleteScript: by("delete"),
    restoreScript: by("restore"),
  }),
  checkSetup: by("check-setup"),
  language: by("language"),
  ...behind(by("help"), { shortcuts: by("shortcuts"), legend: by("legend"), docs: "a.docs" }),
  article: by("article"),
  ...behind(by("share-menu"), { share: by("share"), shareTitle: by("share-title"), shareNote: by("share-note") }),
  shareMenu: by("share-menu"),
  shareAs: (form) => (["link", "picture", "gif", "html"].includes(form) ? usualForm : rareForm)(form),
  copyText: by("copy-text"),
  cancelGif: by("cancel-gif"),
  openPlayground: by("open-playground"),

  // A narrated run
  tourGo: by("tour-go"),
  tourBack: by("tour-back"),
  changeIt: by("change-it"),
  present: by("present"),
  toPrepared: by("to-prepared"),
  noteMark: by("note-mark"),
  noteText: ".stops[data-editable]",

  // The verdict
  crashLeader: by("crash-leader"),
  cure: by("cure"),
  cureAsk: by("cure-ask"),
  harden: by("harden"),
  whyWorst: by("why-worst"),
  revert: by("revert"),
  everyStep: by("every-step"),
  related: by("related"),
  suggestion: (id) => `${by(id)}:visible`,
  /** A word of the verdict that has a meaning, and a setting there with its values. */
  term: (word) => `${by("reason")} .term button:text-is("${word}")`,
  termInCharts: `${by("charts")} .term`,
  termLink: `${by("meaning")} a`,
  settingInReason: (key) => `${by("reason")} [data-setting]:text-is("${key}")`,
  more: by("more"),
  ...behind(by("more"), {
    explainWorst: entry("tab-why"),
    advise: entry("advise"),
    pinRun: entry("pin"),
    sweep: entry("sweep"),
    losses: entry("losses"),
    details: entry("tab-details"),
    tabInMenu: (name) => entry(`tab-${name}`),
    help: by("help"),
    openReference: by("open-reference"),
    theme: (name) => `${by("theme")} ${entry(name)}`,
    // On narrow screens
    shareInMore: by("share-forms"),
    undoInMore: `.more ${entry("Undo")}`,
    firstSetup: by("first-setup"),
  }),
  ...behind(entry("tab-details"), { listLost: `${by("details")} [data-number="lost"] button` }),
  heldExpectation: `${by("details")} li.holds button`,
  unpin: by("unpin"),

  // A sweep, and the search for losses
  sweepName: (index) => by(`sweep-name-${index}`),
  sweepValues: (index) => by(`sweep-values-${index}`),
  sweepStart: by("sweep-start"),
  sweepStop: by("sweep-stop"),
  sweepCell: `${by("sweep")} td button:not(.missing)`,
  sweepWatch: by("sweep-watch"),
  sweepClose: by("sweep-close"),
  sweepUndo: by("sweep-undo"),
  sweepShare: by("sweep-share"),
  againstFailures: by("against-failures"),
  backToTable: by("back-to-table"),
  addFailure: by("add-failure"),
  editPart: (name) => `${by("sweep-edit")}[aria-label^="Edit ${name}"]`,
  partText: by("sweep-text"),
  partSetting: (key) => by(`sweep-set-${key}`),
  partRemove: by("sweep-remove"),
  partDone: by("sweep-done"),
  ...behind(by("add-design"), { newDesign: (name) => `${entry("offer")}:has-text("${name}")` }),
  ...behind(by("sweep-export"), { tableAs: (form) => `${by("sweep")} ${entry(form)}` }),
  lossesCrash: by("losses-crash"),
  lossesPause: by("losses-pause"),
  lossesPauseStep: `${by("losses-list")} .count:has(#losses-pause) button`,
  lossesRack: by("losses-rack"),
  lossesAlone: by("losses-alone"),
  lossesSearch: by("losses-search"),
  lossesOpen: by("losses-open"),
  lossesPrevent: by("losses-prevent"),
  lossesRemedy: `${by("losses-prevented")} button`,

  // The script and its settings
  editor: ".cm-content",
  plainEditor: by("plain-editor"),
  unfold: '.cm-content .fold[aria-expanded="false"]',
  refold: '.cm-content .fold[aria-expanded="true"]',
  /** A value in the script, and what its menu has. */
  value: (text) => `.cm-content .tok-value:is(:text-is("${text}"), :has(:text-is("${text}")))`,
  valueChoice: (id) => `${by("value-menu")} ${entry(id)}`,
  valueSlider: `${by("value-menu")} [type="range"]`,
  valueField: `${by("value-menu")} [type="text"]`,
  correct: by("correct"),
  problemCount: by("problem-count"),
  unfinished: by("unfinished"),
  reset: by("reset"),
  useLines: by("use-lines"),
  settingsToggle: by("settings-toggle"),
  ...behind(by("settings-toggle"), {
    findSetting: by("find-setting"),
    settingsDone: by("settings-done"),
    moreSettings: by("more-settings"),
    moreOf: (kind) => by(`more-of-${kind}`),
    setting: (name) => by(`set-${name}`),
    /** A button of a setting that has one for each value. */
    settingValue: (name, value) => `${by(`set-${name}`)} [data-value="${value}"]`,
    otherValue: ".setting .other",
    releases: `${by("release")} select`,
    release: (version) => `[data-release="${version}"]`,
  }),
  ...behind(by("more-settings"), {
    clusterSetting: (name) => `${by("set-cluster")} ${by(`set-${name}`)}`,
    stepBrokers: (direction) => `[aria-label="Brokers: one ${direction}"]`,
  }),
  ...behind(by("more-of-topic"), { topicSetting: (name) => `${by("set-topic")} ${by(`set-${name}`)}` }),
  splitScript: by("split-script"),
  splitCluster: by("split-cluster"),

  // Notes and banners
  undo: by("undo"),
  redo: by("redo"),
  noteUndo: by("note-undo"),
  saveScript: by("save-script"),
  noteNext: by("note-next"),
  wayOut: by("way-out"),
  stopRun: by("stop-run"),
  runAgain: by("run-again"),

  // The bar below the picture
  play: by("play"),
  speedMenu: by("speed"),
  ...behind(by("speed"), {
    speed: (name) => `.speed [role=menuitemradio]:has(:text-is("${name}"))`,
    zoomIn: by("zoom-in"),
    zoomOut: by("zoom-out"),
    zoomWholeInMenu: entry("zoom-whole"),
    /** A frame has its views, `Undo`, `keep-going` and `legend` there too. */
    inFrameMenu: (id) => `.speed ${entry(id)}`,
  }),
  step: by("step"),
  stepBack: by("step-back"),
  previous: by("previous"),
  next: by("next"),
  partition: by("partition"),
  zoomWhole: by("zoom-whole"),
  zoomFailures: by("zoom-failures"),
  addFault: by("add-fault"),
  ...behind(by("add-fault"), {
    keepGoing: by("keep-going"),
    addProducer: by("add-producer"),
    add: inAdd,
    ...Object.fromEntries(["OfBroker", "OfRack", "Consumer"].map((id) => [`add${id}`, inAdd(id)])),
  }),
  ...behind(inAdd("OfBroker"), { faultBroker: (id) => segment("fault-broker", id), fault: inAdd }),
  ...behind(inAdd("OfRack"), { faultRack: (name) => segment("fault-rack", name) }),
  ...behind(inAdd("Consumer"), { addGroup: entry("AddGroup"), addConsumer: entry("AddConsumer") }),

  // The picture of the cluster
  cluster: "#cluster",
  part,
  menuOf: part,
  /** An entry of the open menu of a part, or of a broker's log. */
  entry,
  partField: (key) => `${by(`node-${key}`)} select`,
  /** A choice in such a menu: one of its buttons, or its list. */
  segment,
  menuList: by,
  menuBack: ".tree .back:visible",
  crashPart: by("crash-node"),
  replicaOf: (partition) => `[data-replica^="${partition}@"]`,
  wholeCluster: by("whole-cluster"),
  sendOne: by("send-one"),
  build: by("build"),

  // The charts
  scrub: by("scrub"),
  faultTrack: by("faults"),
  faultHandle: ".track .fault",
  grip: "[data-grip]",
  zoomLoss: by("zoom-loss"),
  overviewRows: by("overview-rows"),
  overviewRow: by("overview-row"),

  // The pages of a narrow screen, the views, and what is in them
  tab: (name) => by(`tab-${name}`),
  anyTab: ".tabs button",
  ...behind(by("tab-more"), { otherView: (name) => `.view-head ${entry(`tab-${name}`)}` }),
  closeTab: by("close-tab"),
  storyToggle: `${by("why-story")} summary`,
  whyStep: `${by("why-steps")} li`,
  decidedToggle: by("decided-toggle"),
  decidedMoment: `${by("decided")} li button`,
  certainMoment: `${by("decided")} li [data-percent='100']`,
  certainStrip: `${by("decided")} .strip .certain`,
  logMenu: (broker) => by(`menu-${broker}`),
  quick: (broker) => by(`quick-${broker}`),
  addChart: by("add-chart"),
  ...behind(by("add-chart"), { chart: (name) => `.add-chart ${entry(name)}`, changedMetrics: entry("ChangedMetrics"), csvMenu: entry("Csv") }),
  ...behind(entry("ChangedMetrics"), { metric: (name) => `.popup ~ .popup ${entry(name)}` }),
  ...behind(entry("Csv"), { csv: (name) => `.popup + .popup ${entry(name)}` }),
  saveCsv: (name) => `${by(`graph-${name}`)} ${by("save-csv")}`,
  removeChart: (name) => `${by(`graph-${name}`)} ${by("remove-chart")}`,
  partitionInTable: (row) => `${by("overview")} tbody tr:nth-child(${row}) button`,
  eventsHeading: ".events h2",
  filter: by("filter"),
  search: by("search"),
  eventAt: (micros) => `${by("events")} li button[data-time-us="${micros}"]`,
  chartsTable: by("charts-table"),
  fate: (name) => `${by("records")} [data-fate="${name}"]`,
  recordRow: `${by("records")} ol li button[data-first]`,
  recordsMore: by("records-more"),
  comparePartition: by("compare-partition"),
  compareRun: by("compare-run"),
  compareStop: by("compare-stop"),

  // Lessons
  lessons: by("lessons"),
  openChoice: `${by("bet")} button:enabled`,
  hint: by("hint"),
  solve: by("solve"),
  nextStep: by("next-step"),

  // Files, logs and errors that the reader brings
  setupExample: by("setup-example"),
  chooseFolder: by("choose-folder"),
  question: `${by("setup")} textarea`,
  fileText: by("file-text"),
  saveFile: by("save-file"),
  removeFile: by("remove-file"),
  stopReading: by("stop-reading"),
  again: by("again"),
  showLine: by("show-line"),
  showMoment: by("show-moment"),
  incidentPartition: `${by("setup")} .pick select`,
  applyFix: by("apply-fix"),
  undoFix: by("undo-fix"),
  copyFixed: by("copy-fixed"),
  playFinding: by("play-finding"),
  playError: by("play-error"),
  playExample: by("play-example"),
  chooseQuestion: by("choose-question"),
  playAgain: by("play-again"),
  openSetup: by("open-setup"),
  backToFiles: by("back-to-files"),
  closeSetup: by("close-setup"),

  // The first picture, before the page has started
  earlyCrash: '[data-early="crash-leader"]',
  earlyEditor: ".script textarea",

  // The site around the page, and the live page of `highwater cluster`
  openExample: "a.open",
  docsSearch: "#local-search button",
  docsSearchField: "#localsearch-input",
  docsEmbedding: ".vp-doc a[href$='embedding.html']",
  liveLine: "#line",
};

const button = (name) => (within) => within.getByRole("button", { name });

/** Each takes the page, or the element within which to look. */
export const find = {
  /** The button of a row, a step or a note. */
  buttonOf: (element) => element.getByRole("button"),
  linkOf: (element) => element.getByRole("link"),
  link: (page, name) => page.getByRole("link", { name }),
  answer: (question, name) => question.getByRole("button", { name, exact: true }),
  firstAnswer: (page) => page.locator(by("bet")).getByRole("button").first(),
  summaryOf: (details) => details.locator("summary"),
  storyStep: (story, hasText) => story.locator("li", { hasText }).locator("> button"),
  whyNext: button("What happened next"),
  whyPrevious: button("What happened before"),
  cutPowerOf: (page, rack) => button(`Cut the power of ${rack}`)(page),
  correction: (page, word) => page.locator(by("no-run")).getByText(word),
  searchReference: (page) => page.locator(by("reference")).getByRole("searchbox"),
  closeReference: (page) => button("Close")(page.locator(by("reference"))),
  closeNote: (page) => button("Close")(page.locator(by("note"))),
  reload: button("Reload"),
  restart: (page) => button("Restart")(page.getByRole("alert")),
  reportError: (page) => page.getByRole("alert").getByText("Report the error"),
  errorReport: (page) => page.getByRole("alert").getByRole("textbox"),

  // Figures, the documents, and the live page
  sendRecord: button("Send a record"),
  startAgain: button("Start again"),
  crashFirstBroker: button("Crash broker 1"),
  play: button("Play"),
  pause: button("Pause"),
  choice: (figure, name) => figure.getByRole("radio", { name, exact: true }),
  otherChoice: (figure) => figure.locator("#act, #choice input:not(:checked), #length input").first(),
  lengthOf: (figure) => figure.locator("#length input"),
  clockOf: (figure) => figure.locator("#controls").getByRole("slider"),
  setting: (sandbox, name) => sandbox.getByRole("combobox", { name }),
  /** In a sandbox, such as "Crash: broker 1". */
  named: (sandbox, name) => sandbox.getByRole("button", { name, exact: true }),
  fault: (sandbox, name) => sandbox.locator("#menu").getByRole("button", { name }),
  hint: button("Hint"),
  playgroundOf: (figure) => figure.locator("a"),
  fold: (page, words, options) => page.getByText(words, options),
  start: (page, broker) => button(`Start ${broker}`)(page),
};

/** The controls to press, from the page as it opens: the menus that hide `control`, and then `control`. */
export const way = (control) => (openers.has(control) ? [...way(openers.get(control)), control] : [control]);

/** Opens what hides a control, and returns the control's locator. `press` gets the selector of each opener. */
export async function reach(page, control, press = (opener) => page.locator(opener).click()) {
  const [opener, target] = [openers.get(control), page.locator(control)];
  // A menu that is open may still wait for its entries.
  if (opener && !(await target.first().isVisible()) && !(await page.locator(`${opener}[aria-expanded="true"]`).count())) {
    await reach(page, opener, press);
    await press(opener);
  }
  return target;
}

/** The actions of Playwright on the first match of a control. Keys reach the control by keys, a finger by taps. */
export function use(page, control) {
  const means = { press: (opener) => page.locator(opener).press("Enter"), tap: (opener) => page.locator(opener).tap() };
  const action = (name) => async (...given) => (await reach(page, control, means[name])).first()[name](...given);
  const names = ["check", "click", "dispatchEvent", "fill", "focus", "hover", "press", "selectOption", "tap", "uncheck"];
  return Object.fromEntries(names.map((name) => [name, action(name)]));
}

/** Chooses an entry in the menu of a part of the picture, such as `Stop` for `broker-1`, or `Link` and then `Cut`. */
export async function actOn(page, name, ...ids) {
  await use(page, ui.menuOf(name)).click();
  for (const id of ids) await use(page, entry(id)).click();
}

/** Crashes a part of the picture for the rest of the run. */
export async function crashPart(page, name) {
  await actOn(page, name, ...(/^(producer|consumer|group)-/.test(name) ? ["Crashes"] : []));
  await use(page, ui.crashPart).click();
}

/** Chooses an entry in a broker's menu in the tab Logs. */
export async function actOnLog(page, broker, id) {
  await use(page, ui.logMenu(broker)).click();
  await use(page, entry(id)).click();
}

/** Opens a view by keyboard. */
export const tabByKeys = (page, name) => use(page, ui.tabInMenu(name)).press("Enter");

/** Opens a view or a page of a narrow screen, unless it is open. Outside frames, `charts` and `animation` are both the cluster. */
export async function tab(page, name) {
  const has = (selector) => page.locator(selector).count();
  await page.waitForSelector("#app main", { state: "attached" });
  if (await has(".embed")) {
    if (!(await has(`main[data-tab="${name}"]`))) await use(page, ui.inFrameMenu(`tab-${name}`)).click();
  } else if (["charts", "animation"].includes(name)) {
    const back = `:is(${ui.closeTab}, ${ui.tab("animation")}:not([aria-current])):visible`;
    if (await has(back)) await use(page, back).click();
  } else if (!(await has(`main[data-tab="${name}"] ${by("pane")}:visible`))) {
    await use(page, (await has(`.tabs ${ui.tab(name)}:visible`)) ? ui.tab(name) : ui.tabInMenu(name)).click();
  }
  await page.waitForSelector(":root:not([data-busy])");
}
