// A computer with several Unix users, each with a desktop on which "omerta open" is run. It lives in the namespaces of computer.sh.
import assert from 'node:assert/strict';
import {execFile, execFileSync} from 'node:child_process';
import {once} from 'node:events';
import fs from 'node:fs';
import {createRequire} from 'node:module';
import net from 'node:net';
import readline from 'node:readline';
import {chromium} from 'playwright-core';

/** @import {Page} from 'playwright-core' */

const axe = fs.readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');
const pictures = process.env.OMERTA_PAGE_PICTURES;
const began = Date.now();

/** @type {string[]} */
export const faults = [];

/** @param {string} sentence @param {() => Promise<unknown>} work */
export async function step(sentence, work) {
  console.log(`${((Date.now() - began) / 1000).toFixed(0).padStart(4)} s  ${sentence}`);
  await work();
}

export class User {
  /** @param {string} name one that computer.sh has made */
  constructor(name) {
    this.name = name;
    this.home = `${process.env.HOMES}/${name}`;
    this.config = this.home + '/.omerta/omerta.yaml';
    this.words = ['setpriv', '--reuid=' + name, '--regid=' + name, '--clear-groups'];
    this.output = '';
    /** @type {Page | undefined} */
    this.tab = undefined;
  }

  /**
   * @param {string[]} command
   * @param {Record<string, string>} more variables
   * @returns {Promise<{status: number, text: string}>}
   */
  run(command, more = {}) {
    const env = {PATH: process.env.PATH, JAVA_HOME: process.env.JAVA_HOME, OMERTA_NO_BUILD: '1', OMERTA_JAVA_OPTS: process.env.OMERTA_JAVA_OPTS, HOME: this.home, ...more};
    return new Promise(done => execFile(this.words[0], [...this.words.slice(1), ...command], {env, cwd: this.home}, (failure, out, err) =>
      done({status: Number(failure?.code ?? 0), text: out + err})));
  }

  /** @param {...string} words */
  async omerta(...words) {
    const {status, text} = await this.run(['omerta', ...words]);
    assert.equal(status, 0, text);
    return text;
  }

  /** Runs "omerta open", and returns the address that it hands to the desktop. @param {string[]} words */
  async link(words = [], wanted = 0) {
    const {status, text} = await this.run(['omerta', 'open', ...words], {DISPLAY: ':99', BROWSER: 'ln -sf %s opened'});
    assert.equal(status, wanted, text);
    this.output += text;
    const address = fs.readlinkSync(this.home + '/opened');
    assert.match(address, /^http:\/\/127\.0\.0\.1:\d+\/#token=\w{64}(&invite=unused)?$/);
    return address;
  }

  /** Shows that address in this user's browser. @param {string[]} words */
  async open(words = [], wanted = 0) {
    const page = this.tab ??= await this.startBrowser();
    const address = await this.link(words, wanted);
    await Promise.all([page.waitForResponse('**/api/secret'), page.goto(address, {waitUntil: 'commit'})]);
    await page.waitForFunction(() => sessionStorage.getItem('secret'));
    return page;
  }

  /** Asks the node on its socket. @param {object} request @returns {Promise<Record<string, string>>} */
  async admin(request) {
    const socket = net.connect(this.home + '/.omerta/admin/machines');
    socket.write(JSON.stringify(request) + '\n');
    const [line] = await once(readline.createInterface(socket), 'line');
    socket.destroy();
    assert.ok(JSON.parse(line).done, line);
    return JSON.parse(line).done;
  }

  async startBrowser() {
    const program = this.home + '/chromium';
    fs.writeFileSync(program, `#!/bin/sh\nexec ${this.words.join(' ')} env HOME=${this.home} chromium "$@"\n`, {mode: 0o755});
    await this.run(['mkdir', 'profile', 'downloads']);
    const browser = await chromium.launchPersistentContext(this.home + '/profile', {
      executablePath: program, downloadsPath: this.home + '/downloads', args: ['--disable-gpu', '--disable-quic'],
      viewport: {width: 1400, height: 800}, locale: 'en-US', permissions: ['clipboard-read', 'clipboard-write'],
    });
    browser.setDefaultTimeout(120_000);
    const [page] = browser.pages();
    page.on('pageerror', error => faults.push(String(error)));
    page.on('console', message => /Content Security|Trusted/.test(message.text()) && page.url().startsWith('http') && faults.push(message.text()));
    return page;
  }

  /** The origin and secret of the page that is shown. */
  async access() {
    const [origin, secret] = await /** @type {Page} */ (this.tab).evaluate(() => [location.origin, sessionStorage.getItem('secret') ?? '']);
    return {origin, secret};
  }

  /** Starts a job by the local API. @param {object} order @returns {Promise<{results: string}>} */
  async submit(order) {
    return {results: (await this.admin({api: 1, command: 'job_submit', ...order})).results};
  }

  /** Copies a folder's content into this user's home. @param {string} from @param {string} to */
  give(from, to) {
    execFileSync('sh', ['-c', 'mkdir -p "$1" && cp -r "$0"/. "$1" && chown -R "$2:" "$1"', from, `${this.home}/${to}`, this.name]);
  }
}

/** @param {Page} page @param {string} name */
export const press = (page, name) => page.getByRole('button', {name, exact: true}).click();

/** @param {Page} page @param {string} name */
export const go = (page, name) => page.getByRole('link', {name, exact: true}).click();

/** @param {Page} page @param {string | RegExp} text */
export const sees = (page, text) => page.getByText(text).filter({visible: true}).first().waitFor();

/** Waits for the message that belongs to a field. @param {Page} page @param {string} name @param {RegExp} text */
export const problemAt = (page, name, text) => page.locator(`.field:has([name=${name}][aria-invalid]) .problem`).filter({hasText: text}).waitFor();

/** @param {Page} page @param {string} label of the button @returns {Promise<string>} the file */
export async function downloaded(page, label) {
  const [download] = await Promise.all([page.waitForEvent('download'), press(page, label)]);
  return download.path();
}

let looks = 0;

/**
 * Checks a state with axe-core, and that it fits its window. With OMERTA_PAGE_PICTURES it does so in all four looks, and saves them.
 *
 * @param {Page} page
 * @param {string} state
 */
export async function look(page, state) {
  /** @type {[number, 'light' | 'dark'][]} */
  const all = [[400, 'dark'], [1400, 'light'], [400, 'light'], [1400, 'dark']];
  if (!await page.evaluate(() => 'axe' in window)) {
    await page.evaluate(axe);
  }
  for (const [width, colorScheme] of pictures ? all : [all[looks++ % all.length]]) {
    await page.setViewportSize({width, height: 700});
    await page.emulateMedia({colorScheme});
    if (pictures) {
      await page.screenshot({path: `${pictures}/${state}-${width}-${colorScheme}.png`, fullPage: true, caret: 'initial'});
    }
    /** @type {import('axe-core').AxeResults} */
    const found = await page.evaluate('axe.run({resultTypes: ["violations"], preload: false})');
    faults.push(...found.violations.map(each => `${state}, ${width}, ${colorScheme}: ${each.impact} ${each.id} at ${each.nodes[0].html}`));
    if (await page.evaluate(() => document.documentElement.scrollWidth > innerWidth)) {
      faults.push(`${state} is wider than ${width} pixels`);
    }
  }
}

/** Runs a story, and ends the process; with it go all others of the namespace. @param {User[]} users @param {() => Promise<void>} story */
export async function tell(users, story) {
  try {
    await story();
    assert.deepEqual(faults, []);
    await step('all held', async () => {});
    process.exit(0);
  } catch (failure) {
    console.log(failure, faults);
    for (const user of users) {
      console.log(`== ${user.name}\n`, await user.tab?.locator('body').innerText({timeout: 5_000}).catch(String));
      console.log((await user.run(['tail', '-n', '15', '.omerta/node.log'])).text);
    }
    process.exit(1);
  }
}
