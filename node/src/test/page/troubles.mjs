// What "omerta open" does when all is not well, and for nodes that are not its own making.
import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import fs from 'node:fs';
import net from 'node:net';
import {go, look, press, problemAt, sees, step, tell, User} from './computer.mjs';

const [ann, bob, eve] = ['ann', 'bob', 'eve'].map(name => new User(name));
const ADDRESS = /^http:\/\/127\.0\.0\.1:\d+\/#secret=\w{64}$/m;

await tell([ann, bob, eve], async () => {
  await step('two commands at once start one node, and print its address without a desktop', async () => {
    await ann.omerta('node', 'create', '--name', 'ann');
    const both = await Promise.all([ann.omerta('open'), ann.omerta('open')]);
    assert.match(both[0], ADDRESS);
    assert.equal(ADDRESS.exec(both[0])?.[0], ADDRESS.exec(both[1])?.[0]);
    assert.match((await eve.run(['curl', '-s', 'http://127.0.0.1:9464/'])).text, /only to its owner/);
  });

  const {invite} = await ann.admin({command: 'invite'});
  await step('a node that exists leaves an invite unused, begins to lend with one click, and asks the router', async () => {
    const page = await ann.open([invite]);
    await sees(page, 'The invite was not used');
    await press(page, 'Start lending');
    await sees(page, 'Offered to members');
    await look(page, 'home-lending');
    await press(page, 'Invite someone');
    await press(page, 'Ask my router to open a port');
    await page.locator('#reach .hint').waitFor();
    assert.match(fs.readFileSync(ann.config, 'utf8'), /^ +map_port: true/m);
    await look(page, 'invite-no-router');
    await press(page, 'Close');
    await go(page, 'Money');
    await sees(page, 'You can spend');
    await look(page, 'money-founder');
  });

  await step('the first screen names a router that opens no port and an image that was not built, and tries that again', async () => {
    const page = await ann.open();
    await page.locator('#health').getByText('no router to ask').waitFor();
    await sees(page, 'could not be prepared'); // these namespaces have no package mirror
    await look(page, 'home-no-image');
    const [answer] = await Promise.all([page.waitForResponse('**/api/lend'), press(page, 'Try again')]);
    assert.equal((await answer.json()).image.state, 'building');
  });

  await step('an invite as an argument is shown, stays in no process list, and joins only after a click', async () => {
    const page = await bob.open([invite]);
    await sees(page, 'A valid invite');
    assert.ok(!(await eve.run(['sh', '-c', 'cat /proc/[0-9]*/cmdline'])).text.includes(invite.slice(20, 80)));
    assert.ok(!fs.existsSync(bob.home + '/.omerta'));
    await page.getByLabel('Paste your invite').fill((await ann.admin({command: 'invite', hours: 0})).invite);
    await page.waitForTimeout(1_100); // it expires in the second in which it was made
    await press(page, 'Join and lend');
    await problemAt(page, 'invite', /expired/);
    await look(page, 'setup-expired');
    await page.getByLabel('Paste your invite').fill(invite);
    await page.getByLabel('Lend this computer').uncheck();
    await press(page, 'Join');
    await sees(page, '1 other computer online');
  });

  await step('a key opens the status page, and the secret of an earlier process is stale', async () => {
    const before = await ann.access();
    await ann.omerta('node', 'stop');
    fs.appendFileSync(ann.config, 'admin: {status_page: true}\n');
    const page = await ann.open();
    await sees(page, 'Offered to members');
    assert.match((await eve.run(['curl', '-s', 'http://127.0.0.1:9464/'])).text, /Earned/);
    await page.goto('about:blank');
    await page.goto(`${ADDRESS.exec(await ann.omerta('open'))?.[0].split('#')[0]}#secret=${before.secret}`);
    await sees(page, 'no longer connected');
  });

  await step('a sealed node asks for its passphrase, names a broken setting, and moves to free ports', async () => {
    fs.writeFileSync(eve.home + '/phrase', 'open sesame\n');
    await eve.omerta('node', 'create', '--passphrase-file', 'phrase');
    fs.writeFileSync(eve.config, 'machines: {memory: <b>much}\n');
    const page = await eve.open();
    await page.getByLabel('Passphrase of this node').fill('wrong');
    await press(page, 'Start');
    await problemAt(page, 'passphrase', /not the node's/);
    await look(page, 'sealed');
    await page.getByLabel('Passphrase of this node').fill('open sesame');
    await press(page, 'Start');
    await sees(page, 'machines.memory cannot be "<b>much"');
    await look(page, 'failed');
    fs.writeFileSync(eve.config, 'admin: {money_metrics: true}\n');
    await press(page, 'Try again');
    await sees(page, 'has its port');
    await look(page, 'failed-port');
    await press(page, 'Use a free port');
    await sees(page, 'Your network is ready');
    assert.match((await bob.run(['curl', '-s', 'http://127.0.0.1:9466/metrics'])).text, /omerta_in_debt.*omerta_price_factor/s);
  });

  await step('a running node of an older release is restarted after a click', async () => {
    await bob.omerta('node', 'stop');
    fs.writeFileSync(bob.config, 'listen: {port: 10000}\nadmin: {http: off}\n');
    const older = ['machines', 'socket'].map(name => net.createServer(client => client.on('data', line => {
      const {command} = JSON.parse(String(line));
      const stops = name === 'socket' && command === 'stop';
      client.end(JSON.stringify(stops ? {stopped: true} : {error: `this node knows no command "${command}"`}) + '\n');
      if (stops) {
        older.forEach(server => server.close());
      }
    })).listen({path: `${bob.home}/.omerta/admin/${name}`, writableAll: true}));
    const page = await bob.open();
    await sees(page, 'An older version');
    await look(page, 'older');
    await press(page, 'Restart Omerta');
    await sees(page, 'This computer is not lent');
  });

  await step('whoever joins while no member is online is told so', async () => {
    const made = await eve.admin({command: 'invite'});
    await eve.omerta('node', 'stop');
    const page = await ann.open(['--data', 'second', made.invite]);
    await press(page, 'Join and lend');
    await sees(page, 'Calling the network');
    await look(page, 'home-calling');
    await page.getByRole('link', {name: 'Get help with connecting'}).first().click();
    await sees(page, 'Ask my router to open a port');
  });

  await step('without QEMU the page says what to install, and still creates a network', async () => {
    execFileSync('sh', ['-c', 'for each in /usr/bin/qemu-system-*; do mount --bind /dev/null "$each"; done']);
    const page = await bob.open(['--data', 'second']);
    await sees(page, 'sudo apt-get install');
    await look(page, 'setup-no-qemu');
    await page.getByLabel('Create a new network').check();
    await press(page, 'Create the network');
    await press(page, 'Start lending');
    await sees(page, /cannot lend yet.*apt-get install/);
    await look(page, 'cannot-lend');
  });
});
