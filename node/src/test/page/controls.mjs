// Every form and button of a node's page, and who gets in. No guest runs.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import {anotherSiteChangesNothing, anotherUserGetsNothing} from './access.mjs';
import {downloaded, go, look, press, problemAt, sees, step, tell, User} from './computer.mjs';
import {found} from './founding.mjs';

/** @import {Route} from 'playwright-core' */

const MARKUP = '<img src=x onerror=alert(1)><i>x</i>&amp;';
const [ann, bob, eve] = ['ann', 'bob', 'eve'].map(name => new User(name));

await tell([ann, bob], async () => {
  const {annPage, bobPage, invite, setupSecret} = await found(ann, bob);

  await step('another user and another site get nothing', async () => {
    await anotherUserGetsNothing(ann, eve, [setupSecret, (await bob.access()).secret, invite.slice(20, 80)]);
    await anotherSiteChangesNothing(ann);
  });

  await step('a double click pauses, and a key resumes', async () => {
    await bobPage.getByRole('button', {name: 'Pause'}).dblclick({delay: 150});
    await sees(bobPage, 'Paused: no new work');
    await look(bobPage, 'home-paused');
    await bobPage.getByRole('button', {name: 'Resume'}).press('Enter');
    await sees(bobPage, 'Offered to members');
  });

  await step('the lending form keeps comments, what is being typed, and an edit made meanwhile', async () => {
    await go(bobPage, 'Lending');
    await bobPage.getByLabel('Memory in GiB').fill('9999');
    await press(bobPage, 'Save');
    await problemAt(bobPage, 'memory_mib', /can lend 0.125 to [\d.]+ GiB/);
    assert.equal(await bobPage.locator('#said').innerText(), '', 'an earlier confirmation covers no message');
    await sees(bobPage, 'Not saved yet');
    await bobPage.getByLabel('Memory in GiB').fill('1,024');
    await press(bobPage, 'Save');
    await problemAt(bobPage, 'memory_mib', /separator of thousands/);
    await bobPage.getByLabel('Memory in GiB').fill('256 MB');
    await bobPage.getByLabel('VMs at once').fill('2');
    await sees(bobPage, 'In all up to 2 cores, 0.5 GiB');
    await bobPage.getByLabel('Only in these hours').check();
    await bobPage.locator('[name=until]').fill('22:00');
    await press(bobPage, 'Save');
    await problemAt(bobPage, 'hours', /choose "At any time"/);
    await bobPage.locator('[name=until]').fill('07:00');
    await bobPage.getByRole('checkbox', {name: 'ann'}).check();
    await look(bobPage, 'lending-wrong');
    await bobPage.getByLabel('Memory in GiB').fill('0,5');
    fs.writeFileSync(bob.config, '# mine\n' + fs.readFileSync(bob.config, 'utf8').replace('  price: 1', '  price: 3'));
    await bobPage.waitForResponse(/overview/);
    await bobPage.keyboard.press('Enter');
    await sees(bobPage, 'changed elsewhere');
    assert.equal(await bobPage.getByLabel('Price').inputValue(), '3');
    await look(bobPage, 'lending-edited');
    await press(bobPage, 'Save');
    await sees(bobPage, 'Saved.');
    const saved = fs.readFileSync(bob.config, 'utf8');
    [/^# mine$/m, /^## Memory of/m, /^ +memory: 512 MiB/m, /^ +price: 3/m, /^ +when.hours: "?22:00-07:00/m, /^ +free_for: \["?\w{16}/m].forEach(line => assert.match(saved, line));
  });

  await step('a field that was also edited in the file shows that edit before it can be overwritten', async () => {
    const before = fs.readFileSync(bob.config, 'utf8');
    await bobPage.getByLabel('Price').fill('5');
    fs.writeFileSync(bob.config, before.replace('  price: 3', '  price: 4'));
    await press(bobPage, 'Save');
    await sees(bobPage, 'changed elsewhere');
    assert.equal(await bobPage.getByLabel('Price').inputValue(), '4');
    await bobPage.getByLabel('Price').fill('3');
    await press(bobPage, 'Save');
    await sees(bobPage, 'Saved.');
    assert.equal(fs.readFileSync(bob.config, 'utf8'), before);
  });

  await step('a confirmation says what is offered and what goes on, and a price takes a comma', async () => {
    const sound = fs.readFileSync(bob.config);
    const hour = (/** @type {number} */ later) => `${(new Date().getHours() + later) % 24}:00`.padStart(5, '0');
    await bobPage.getByLabel('Price').fill('1,000');
    await press(bobPage, 'Save');
    await problemAt(bobPage, 'price', /comma may mean two things/);
    await bobPage.getByLabel('Price').fill('0,5');
    await bobPage.locator('[name=hours]').fill(hour(3));
    await bobPage.locator('[name=until]').fill(hour(4));
    await bobPage.getByLabel('Lend this computer to members').uncheck();
    await bobPage.route('**/api/overview', async route => {
      const json = await (await route.fetch()).json();
      json.hosted.machines = [{session: '1', consumer_id: '0'.repeat(16), consumer_name: 'ann', cpus: 1, memory_bytes: 2 ** 28, seconds: 60, running: true}];
      await route.fulfill({json});
    });
    await press(bobPage, 'Save');
    await sees(bobPage, /^Saved\. Lending is off: no new work starts\. The work of others on 1 VM goes on/);
    await look(bobPage, 'lending-off');
    assert.match(fs.readFileSync(bob.config, 'utf8'), /^ +price: 0.5/m);
    await bobPage.unrouteAll({behavior: 'wait'});
    await go(bobPage, 'Home');
    await press(bobPage, 'Start lending');
    await sees(bobPage, /^Lending is on\. Not offered now: /);
    await look(bobPage, 'home-outside-hours');
    fs.writeFileSync(bob.config, sound);
    await bob.admin({command: 'reload'});
  });

  await step('a broken omerta.yaml is named, and the page recovers', async () => {
    const sound = fs.readFileSync(bob.config);
    await go(bobPage, 'Home');
    await sees(bobPage, 'Earned by lending');
    fs.appendFileSync(bob.config, 'colour: red\n');
    await go(bobPage, 'Lending');
    await sees(bobPage, 'unknown key colour');
    await bobPage.getByRole('heading', {name: 'Lending', exact: true}).waitFor();
    await look(bobPage, 'lending-broken');
    fs.writeFileSync(bob.config, sound);
    await sees(bobPage, 'Who may rent free');
  });

  await step('a double click and a repeated request pay once', async () => {
    await go(annPage, 'Money');
    await look(annPage, 'money-empty');
    await press(annPage, 'Pay a member');
    await annPage.getByLabel('Member', {exact: true}).selectOption({index: 1});
    await annPage.locator('#amount').fill('5000');
    await press(annPage, 'Pay');
    await problemAt(annPage, 'amount', /can spend/);
    await look(annPage, 'pay-wrong');
    await annPage.locator('#amount').fill('7');
    await annPage.route('**/api/pay', route => route.fetch().then(() => route.abort()), {times: 1});
    await press(annPage, 'Pay');
    await problemAt(annPage, 'amount', /may have paid/);
    await annPage.locator('#amount').fill('8');
    await press(annPage, 'Pay');
    await problemAt(annPage, 'amount', /already paid 7 credits/);
    await annPage.locator('#amount').fill('7');
    await annPage.getByRole('button', {name: 'Pay', exact: true}).dblclick();
    await sees(annPage, 'Paid.');
    await annPage.reload();
    await sees(annPage, /^You gave 7$/);
    await go(bobPage, 'Money');
    await sees(bobPage, /^327 credits$/);
  });

  await step('each answer belongs to its own payment, and is shown after its form was closed', async () => {
    /** @type {(route: Route) => void} */
    let hold = () => {};
    await annPage.route('**/api/pay', route => hold(route));
    /** Presses Pay, and returns what lets the request through. @param {string} amount */
    const paySlowly = async amount => {
      await press(annPage, 'Pay a member');
      await annPage.getByLabel('Member', {exact: true}).selectOption({index: 1});
      await annPage.locator('#amount').fill(amount);
      /** @type {Promise<Route>} */
      const held = new Promise(done => hold = done);
      await press(annPage, 'Pay');
      return held;
    };
    const first = await paySlowly('1');
    await press(annPage, 'Cancel');
    await sees(annPage, 'Payment of 1 to bob: Waiting for the answer');
    const second = await paySlowly('12.345');
    await first.continue();
    await sees(annPage, 'Payment of 1 to bob: Paid.');
    assert.equal(await annPage.locator('dialog[open] #pay[aria-busy]').count(), 1);
    await second.continue();
    await sees(annPage, /^Paid\.$/);
    await sees(annPage, /^−12\.345$/);
    const third = await paySlowly('5000,5001');
    await annPage.keyboard.press('Escape');
    await third.continue();
    await sees(annPage, /Payment of 5000.5001 to bob: This computer can spend/);
    assert.equal(await annPage.locator('#said').innerText(), '');
    await annPage.unrouteAll({behavior: 'wait'});
    await look(annPage, 'money-late-answers');
    for (const left of [1, 0]) {
      await annPage.getByRole('button', {name: 'Dismiss'}).first().click();
      assert.equal(await annPage.locator('#answers > *').count(), left);
    }
  });

  await step('the own payments can be reached after 52 incoming ones', async () => {
    for (let paid = 0; paid < 52; paid++) {
      assert.equal((await bob.admin({command: 'pay', peer: 'ann', amount: '1'})).state, 'paid');
    }
    await sees(annPage, /^372 credits$/);
    await press(annPage, 'All payments');
    await press(annPage, 'Show earlier ones');
    await annPage.locator('#earlier:empty').waitFor({state: 'attached'});
    assert.deepEqual(await annPage.locator('#all-payments .amount').allInnerTexts(), [...Array(52).fill('+1'), '−12.345', '−1', '−7']);
    await look(annPage, 'payments');
    await press(annPage, 'Close');
  });

  await step('the chart draws a month to scale', async () => {
    await bobPage.route('**/api/overview', async route => {
      const json = await (await route.fetch()).json();
      json.owner.earnings.days = json.owner.earnings.days.map((/** @type {object} */ day, /** @type {number} */ at) =>
        ({...day, seconds_lent: at % 7 * 7_200, seconds_used: at % 4 * 3_600}));
      await route.fulfill({json});
    });
    await sees(bobPage, /^12 h$/);
    const heights = await bobPage.locator('rect.lent').evaluateAll(bars => bars.map(bar => Number(bar.getAttribute('height'))));
    assert.deepEqual([heights.length, heights[0], heights[6] / heights[3]], [30, 0, 2]);
    await look(bobPage, 'money-month');
    await bobPage.unrouteAll({behavior: 'wait'});
  });

  await step('a job shows its command and logs as text, and is stopped', async () => {
    await go(annPage, 'Jobs');
    await sees(annPage, 'You have no jobs');
    await look(annPage, 'jobs-empty');
    const job = await ann.submit({line: `'echo' '${MARKUP}'\nsleep 1`, count: 3, machines: 1, tries: 1, policy: {queue: true},
      machine: {image: 'small', cpus: 64, memory_bytes: 2 ** 28, seconds: 600}});
    await sees(annPage, `echo '${MARKUP}'`);
    await look(annPage, 'jobs-waiting');
    fs.mkdirSync(job.results + '/logs', {recursive: true});
    fs.writeFileSync(job.results + '/logs/0.1.out', `10 %\r\x1b[31mlog\x1b[0m ${MARKUP}\r\nend`);
    await go(annPage, 'Logs');
    await sees(annPage, 'log ' + MARKUP);
    assert.equal(await annPage.locator('#logs pre').textContent(), `log ${MARKUP}\nend`);
    assert.equal(await annPage.getByRole('group', {name: 'Script'}).innerText(), `echo '${MARKUP}'\nsleep 1`);
    const log = annPage.locator('#logs pre');
    const grow = async (/** @type {string} */ last) => {
      fs.appendFileSync(job.results + '/logs/0.1.out', '\nline'.repeat(50) + last);
      await sees(annPage, last);
      return log.evaluate(box => box.scrollHeight - box.scrollTop - box.clientHeight < 2);
    };
    assert.ok(await grow('followed'));
    await log.evaluate(box => box.scrollTo(0, 0));
    assert.ok(!await grow('left alone'));
    await annPage.locator('#task').fill('3');
    await sees(annPage, 'the numbers 0 to 2');
    assert.equal(await annPage.locator('main img, main i').count(), 0);
    await press(annPage, 'Stop');
    await look(annPage, 'job-stop');
    /** @type {(route: Route) => void} */
    let hold = () => {};
    /** @type {Promise<Route>} */
    const held = new Promise(done => hold = done);
    await annPage.route('**/api/job_stop', route => hold(route));
    await press(annPage, 'Stop the job');
    await annPage.keyboard.press('Escape');
    await press(annPage, 'Stop');
    await (await held).continue();
    await sees(annPage, /^Stop of job \w+: The job is stopped\.$/);
    assert.equal(await annPage.locator('dialog[open]').count(), 1, 'the answer belongs to the first dialog');
    await annPage.keyboard.press('Escape');
    await press(annPage, 'Dismiss');
    await sees(annPage, /^Stopped$/);
    fs.writeFileSync(job.results + '/../ended', 'the rest of the spending limit pays for no VM');
    await sees(annPage, 'The rest of the spending limit pays for no VM');
  });

  await step('the start at login is switched on, and a backup is downloaded that restores', async () => {
    await go(bobPage, 'Settings');
    await bobPage.getByLabel('Start Omerta when I log in').check();
    await sees(bobPage, 'starts when you log in');
    assert.equal(fs.readdirSync(bob.home + '/.config/autostart').length, 1);
    await press(bobPage, 'Download a backup');
    await problemAt(bobPage, 'passphrase', /Choose a passphrase, or agree/);
    await bob.omerta('node', 'pause');
    await bobPage.locator('#seal').fill('sésame');
    await press(bobPage, 'Download a backup');
    await problemAt(bobPage, 'again', /differ/);
    await look(bobPage, 'settings');
    await bobPage.locator('#again').fill('sésame');
    const file = await downloaded(bobPage, 'Download a backup');
    fs.writeFileSync(bob.home + '/seal', 'sésame\n');
    assert.match(await bob.omerta('node', 'restore', file, '--seal-file', 'seal', '--data', 'restored'), /offer: paused/);
    assert.ok(fs.existsSync(bob.home + '/restored/machines/paused'));
  });

  await step('a remedy in a dialog leads somewhere', async () => {
    const failInvite = async (/** @type {string} */ error) => {
      await annPage.route('**/api/invite', route => route.fulfill({status: 409, json: {error}}), {times: 1});
      await press(annPage, 'Invite someone');
    };
    await go(annPage, 'Members');
    await failInvite('this computer has no network address; connect it, or give one: "omerta node invite HOST:PORT"');
    await problemAt(annPage, 'address', /give one here/);
    await press(annPage, 'Close');
    await failInvite('see "omerta node members"');
    await annPage.getByRole('dialog').getByRole('link').click();
    assert.equal(await annPage.locator('dialog[open]').count(), 0);
  });

  await step('a name stays text, and an expulsion needs the id', async () => {
    await go(annPage, 'Members');
    await annPage.route('**/api/overview', async route => route.fulfill({
      body: (await (await route.fetch()).text()).replace('"name":"bob"', `"name":"${MARKUP}"`),
    }), {times: 1});
    await annPage.waitForFunction(text => document.body.innerText.includes(text), MARKUP);
    await sees(annPage, /^bob$/);
    await annPage.getByText('A member cannot connect').click();
    await look(annPage, 'members');
    await annPage.route('**/api/overview', async route => {
      const json = await (await route.fetch()).json();
      const {short_id} = json.members.find((/** @type {{name: string}} */ member) => member.name === 'bob');
      json.owner.earnings.rentals = [{short_id, name: 'bob', direction: 'used', running: true, free: false}];
      await route.fulfill({json});
    });
    await press(annPage, 'Expel bob');
    await sees(annPage, 'A rental is running: 1 VM rented from bob');
    await annPage.unrouteAll({behavior: 'wait'});
    await annPage.getByLabel('To confirm').fill('zzzz');
    await press(annPage, 'Expel');
    await problemAt(annPage, 'digits', /Nobody was expelled/);
    await look(annPage, 'expel');
    await annPage.getByLabel('To confirm').fill((await annPage.locator('#expel-id').innerText()).slice(0, 4));
    await press(annPage, 'Expel');
    await sees(annPage, /^Expelled$/);
    await go(bobPage, 'Home');
    await sees(bobPage, 'You were expelled');
    await look(bobPage, 'home-expelled');
    assert.doesNotMatch(await bobPage.locator('#overview').textContent() ?? '', /--force|not admitted/);
    await go(bobPage, 'Members');
    await bobPage.locator('#member-lists .card', {hasText: 'You were expelled'}).getByText('bob').waitFor();
    assert.doesNotMatch(await bobPage.locator('#member-lists').innerText(), /Waiting/);
    await look(bobPage, 'members-expelled');
  });

  await step('a computer that is out takes a new invite, and no revoked one', async () => {
    await go(bobPage, 'Home');
    await bobPage.getByLabel('Paste a new invite').fill(invite);
    await press(bobPage, 'Join again');
    await problemAt(bobPage, 'invite', /revoked/);
    await bobPage.getByLabel('Paste a new invite').fill((await ann.admin({command: 'invite'})).invite);
    await press(bobPage, 'Join again');
    await sees(bobPage, '1 other computer online');
    await sees(annPage, 'Waiting to be admitted');
  });

  await step('a disconnected tab connects when a printed address is pasted into it', async () => {
    await bobPage.evaluate(() => sessionStorage.setItem('secret', 'stale'));
    await sees(bobPage, 'no longer connected');
    await bobPage.goto((await bob.omerta('open', '--print')).split('\n')[0]);
    await sees(bobPage, 'Earned by lending');
    assert.doesNotMatch(bobPage.url(), /secret/);
  });

  await step('a node that dies during a payment leaves the warning on the page', async () => {
    await go(bobPage, 'Money');
    await press(bobPage, 'Pay a member');
    await bobPage.getByLabel('Member', {exact: true}).selectOption({index: 1});
    await bobPage.locator('#amount').fill('1');
    await bobPage.route('**/api/pay', route => bobPage.route('**/api/overview', later => later.abort()).then(() => route.abort()));
    await press(bobPage, 'Pay');
    await sees(bobPage, 'no longer connected');
    await problemAt(bobPage, 'amount', /may have paid/);
  });

  await step('the page of a stopped node says what to do', async () => {
    await go(annPage, 'Settings');
    await press(annPage, 'Stop Omerta');
    await press(annPage, 'Stop');
    await sees(annPage, 'no longer connected');
    await look(annPage, 'closed');
  });
});
