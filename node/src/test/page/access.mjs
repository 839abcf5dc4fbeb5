// What another local user and another site get from a node: nothing private, and no change.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import http from 'node:http';

/** @import {Page} from 'playwright-core' */
/** @import {User} from './computer.mjs' */

/** @param {User} owner whose node has the default ports @param {User} stranger @param {string[]} secrets others that must not show */
export async function anotherUserGetsNothing(owner, stranger, secrets) {
  const {origin, secret} = await owner.access();
  /** @param {User} user @param {...string} words */
  const curl = async (user, ...words) => (await user.run(['curl', '-s', '-w', ' %{http_code}', ...words])).text;
  const bearer = ['-H', 'Authorization: Bearer ' + secret];
  assert.match(await curl(owner, '-d', '{}', ...bearer, origin + '/api/overview'), /"spendable_credits".* 200$/);
  for (const call of ['overview', 'pause', 'invite', 'backup', 'stop']) {
    assert.match(await curl(stranger, '-d', '{}', `${origin}/api/${call}`), /^{"error":"the secret is missing.*} 401$/);
  }
  assert.match(await curl(stranger, '-d', '{}', '-H', 'Authorization: Bearer ' + secrets[0], origin + '/api/pause'), / 401$/);
  assert.match(await curl(owner, '-d', '{}', ...bearer, '-H', 'Host: site.example:80', origin + '/api/pause'), / 403$/);
  assert.match(await curl(owner, '-d', '{}', ...bearer, '-H', 'Origin: http://127.0.0.1:1', origin + '/api/pause'), / 403$/);

  const token = ['-d', '', '-H', 'Authorization: Bearer ' + (await owner.link()).split('#token=')[1]];
  assert.match(await curl(stranger, ...token, origin + '/api/secret'), / 401$/, 'a token from the process list is of no use to others');
  assert.match(await curl(owner, ...token, origin + '/api/overview'), / 401$/);
  assert.equal(await curl(owner, ...token, origin + '/api/secret'), secret + ' 200');
  assert.match(await curl(owner, ...token, origin + '/api/secret'), / 401$/);

  const statusPage = await curl(stranger, 'http://127.0.0.1:9464/');
  assert.match(statusPage, /only to its owner/);
  const metrics = await curl(stranger, 'http://localhost:9464/metrics');
  assert.match(metrics, /omerta_ready 1/);
  assert.doesNotMatch(metrics, /omerta_price_factor|omerta_in_debt|credits/);
  assert.match(await curl(stranger, '-H', 'Host: site.example', 'http://127.0.0.1:9464/metrics'), /only as localhost.* 403$/s);

  const found = await stranger.run(['sh', '-c', 'cat /proc/[0-9]*/cmdline /proc/[0-9]*/environ "$0"/.omerta/*', owner.home]);
  assert.match(found.text, /node\0start/);
  const log = fs.readFileSync(owner.home + '/.omerta/node.log', 'utf8');
  for (const each of [secret, ...secrets]) {
    assert.ok(![found.text, statusPage, metrics, log, owner.output].some(text => text.includes(each)));
  }
  assert.ok(!fs.existsSync(owner.home + '/.omerta/machines/paused'));
}

/** The site even knows the secret. @param {User} owner */
export async function anotherSiteChangesNothing(owner) {
  const access = await owner.access();
  const site = http.createServer((_, answer) => answer.setHeader('Content-Type', 'text/html').end('<title>Site</title>'));
  await new Promise(listening => site.listen(8080, '127.0.0.1', () => listening(null)));
  const tab = await /** @type {Page} */ (owner.tab).context().newPage();
  await tab.goto('http://127.0.0.1:8080/');
  const read = await tab.evaluate(async ({origin, secret}) => {
    const frame = document.createElement('iframe');
    frame.src = `${origin}/#secret=${secret}`;
    await new Promise(loaded => document.body.appendChild(frame).addEventListener('load', loaded));
    await fetch(origin + '/api/pause', {method: 'POST', mode: 'no-cors', body: '{}'}).catch(() => {});
    return Promise.all(['pause', 'overview'].map(call =>
      fetch(`${origin}/api/${call}`, {method: 'POST', headers: {Authorization: 'Bearer ' + secret}, body: '{}'}).then(answer => answer.text(), () => 'refused')));
  }, access);
  assert.deepEqual(read, ['refused', 'refused']);
  assert.ok(!tab.frames().some(frame => frame.url().startsWith(access.origin)), 'the page is not shown in a frame');
  assert.ok(!fs.existsSync(owner.home + '/.omerta/machines/paused'));
  await tab.close();
  site.close();
}
