// Ann creates a network and Bob joins it, with no command but "omerta open".
import assert from 'node:assert/strict';
import fs from 'node:fs';
import {setTimeout} from 'node:timers/promises';
import {go, look, press, problemAt, sees, step} from './computer.mjs';

/** @import {User} from './computer.mjs' */

/** Waits until the first node of this computer is being started, and returns its process. */
async function startingNode() {
  /** @param {string} id */
  const isNode = id => {
    try {
      return fs.readFileSync(`/proc/${id}/cmdline`, 'utf8').includes('\0node\0start');
    } catch {
      return false;
    }
  };
  for (;;) {
    const id = fs.readdirSync('/proc').filter(name => /^\d+$/.test(name)).find(isNode);
    if (id) {
      return Number(id);
    }
    await setTimeout(20);
  }
}

/** @param {User} ann @param {User} bob who lends */
export async function found(ann, bob) {
  const [annPage, bobPage] = await Promise.all([ann.open(), bob.open()]);
  const setupSecret = (await ann.access()).secret;
  let invite = '';

  await step('Ann creates a network, and invites', async () => {
    await sees(annPage, 'VMs are confined');
    await look(annPage, 'setup');
    await press(annPage, 'Join and lend');
    await problemAt(annPage, 'invite', /Without one, choose/);
    await annPage.getByLabel('Create a new network').check();
    await annPage.getByLabel('Lend this computer').uncheck();
    await annPage.getByLabel('Name of this computer').fill('<b>ann');
    await press(annPage, 'Create the network');
    await problemAt(annPage, 'name', /up to 40 letters/);
    await look(annPage, 'setup-create');
    await annPage.getByLabel('Name of this computer').fill('ann');
    await annPage.keyboard.press('Enter');
    const starting = await startingNode();
    process.kill(starting, 'SIGSTOP');
    await annPage.reload();
    await sees(annPage, 'Starting the node.');
    await look(annPage, 'setup-working');
    process.kill(starting, 'SIGCONT');
    await sees(annPage, 'Your network is ready');
    await sees(annPage, 'This computer is not lent');
    assert.doesNotMatch(annPage.url(), /secret/);
    await look(annPage, 'home-alone');
    await annPage.route('**/api/invite', route => press(annPage, 'Copy the invite').then(() => route.continue()), {times: 1}); // before it is there
    await press(annPage, 'Invite someone');
    await sees(annPage, 'only in your own home');
    await sees(annPage, 'Copied.');
    invite = await annPage.evaluate(() => navigator.clipboard.readText());
    await look(annPage, 'invite');
    await annPage.keyboard.press('Escape');
  });

  await step('a remedy leads to the page\'s own control, and names no command', async () => {
    await go(annPage, 'Members');
    await annPage.getByText('A member cannot connect').click();
    await annPage.locator('#connections summary').click();
    assert.doesNotMatch(await annPage.locator('#connections').innerText(), /omerta node/);
    await go(annPage, 'Call a member');
    await annPage.locator('#members > details[open] > summary:focus').waitFor();
    await look(annPage, 'members-alone');
    await go(annPage, 'Home');
  });

  await step('a cut invite is refused at its field, and a wrapped one opens an offer with one paste and one click', async () => {
    await bobPage.keyboard.insertText(invite.slice(0, 300));
    await problemAt(bobPage, 'invite', /incomplete|cut/);
    await look(bobPage, 'setup-cut');
    await bobPage.reload();
    await sees(bobPage, 'VMs are confined');
    await bobPage.keyboard.insertText(invite.replace(/.{72}/g, '$&\n'));
    await sees(bobPage, 'You get 320 credits');
    await look(bobPage, 'setup-invited');
    await bobPage.getByLabel('Name of this computer').fill('Ann');
    await bobPage.getByLabel('Price').fill('1,0');
    await press(bobPage, 'Join and lend');
    await sees(bobPage, 'Offered to members at 1 credit an hour');
    await sees(bobPage, 'You are not admitted yet');
    await look(bobPage, 'home-unlisted');
  });

  await step('a newcomer whose name is taken is asked for another, and the warnings end', async () => {
    await sees(bobPage, 'Another computer is already called Ann');
    await sees(annPage, 'A computer that calls itself Ann asks to join');
    await sees(annPage, 'Several identities claim');
    assert.equal(await annPage.getByRole('button', {name: 'Choose a name'}).count(), 0);
    await look(bobPage, 'home-name-taken');
    await look(annPage, 'home-name-claimed');
    await press(bobPage, 'Choose a name');
    await bobPage.locator('#new-name').fill('ANN');
    await press(bobPage, 'Use this name');
    await problemAt(bobPage, 'name', /Another computer is called "ANN"/);
    await bobPage.locator('#new-name').fill('b o b');
    await press(bobPage, 'Use this name');
    await problemAt(bobPage, 'name', /up to 40 letters/);
    await look(bobPage, 'rename');
    await bobPage.locator('#new-name').fill('bob');
    await press(bobPage, 'Use this name');
    await sees(bobPage, 'now called bob');
    for (const page of [annPage, bobPage]) {
      await page.locator('#overview').filter({hasNotText: /already called|another name|Several identities/}).waitFor();
    }
  });

  await step('Ann compares the ids, and admits Bob', async () => {
    await sees(annPage, 'bob asks to join');
    await look(annPage, 'home-asked');
    await press(annPage, 'Review');
    await sees(annPage, 'Admit bob?');
    assert.equal(await annPage.locator('#admit-id').innerText(), await bobPage.locator('#self .id').innerText());
    await look(annPage, 'admit');
    await press(annPage, 'The ids match: admit');
    await annPage.locator('#overview h1:focus').waitFor(); // "Review" has gone
    await sees(bobPage, 'You can spend 319.');
    await sees(bobPage, /^0 credits$/);
  });
  return {annPage, bobPage, invite, setupSecret};
}
