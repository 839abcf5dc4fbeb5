// node agent.mjs OUT COMMAND...: drives "omerta mcp" with the official TypeScript client. ClientsIT provides the node.
import assert from 'node:assert/strict';
import {readFileSync, writeFileSync} from 'node:fs';
import {Client} from '@modelcontextprotocol/sdk/client/index.js';
import {StdioClientTransport} from '@modelcontextprotocol/sdk/client/stdio.js';

const [out, command, ...args] = process.argv.slice(2);
const client = new Client({name: 'test', version: '1'});
await client.connect(new StdioClientTransport({command, args}), {timeout: 300_000});

async function text(name, values = {}, onprogress = () => {}) {
  const result = await client.callTool({name, arguments: values}, undefined, {onprogress, resetTimeoutOnProgress: true});
  if (result.isError) throw new Error(`${name}: ${result.content[0].text}`);
  return result.content[0].text;
}
const call = async (...parts) => JSON.parse(await text(...parts));

async function longCommands(machine) {
  const {handle} = await call('machine_run', {machine, background: true, input: 'one\n', command:
    'cat; echo why >&2; echo not >/dev/stderr; until [ -f go ]; do sleep 1; done; echo two; exit 7'});
  const notes = [];
  const silent = await call('machine_run', {machine, command: 'sleep 7'}, note => notes.push(note));
  assert.deepEqual([silent.exit_code, silent.handle], [0, undefined]);
  assert.match(notes[0].message, /machine_run has run for 5 s/);

  const first = await call('machine_output', {handle});
  assert.deepEqual([first.running, first.output, first.error_output], [true, 'one\n', 'why\nnot\n']);
  await text('machine_write_file', {machine, path: 'go', text: ''});
  const last = await call('machine_output',
    {handle, offset: first.next_offset, error_offset: first.next_error_offset, wait_seconds: 60});
  assert.deepEqual([last.running, last.exit_code, last.output, last.error_output], [false, 7, 'two\n', '']);

  assert.equal((await call('machine_run', {machine, command: 'echo $PWD $A', cwd: '/tmp', env: ['A=b c']})).output, '/tmp b c\n');
  const endless = await call('machine_run', {machine, background: true, command: 'env -i sleep 900'});
  assert.equal((await call('machine_kill', {handle: endless.handle})).exit_code, 137);
  await assert.rejects(call('machine_output', {handle: `${machine}-${'0'.repeat(16)}`}), /handle is wrong/);
}

async function files(machine) {
  const content = '€'.repeat(20_000);
  writeFileSync(`${out}/large`, content);
  await call('machine_upload', {machine, local: 'large', path: 'a b/large'});
  const whole = await call('machine_read_file', {machine, path: 'a b/large', length: 4194304});
  assert.deepEqual([whole.text, whole.next_offset], [content, undefined]);
  const first = await call('machine_read_file', {machine, path: 'a b/large'});
  assert.deepEqual([first.next_offset, first.total_bytes], [3 * first.text.length, 60_000]);
  assert.ok(first.next_offset < 10_000 && first.more.includes('next_offset'));
  const last = await call('machine_read_file', {machine, path: 'a b/large', offset: first.next_offset, length: 60_000});
  assert.deepEqual([first.text + last.text, last.next_offset], [content, undefined]);
  assert.match((await call('machine_read_file', {machine, path: '/proc/version'})).text, /^Linux/);
  await assert.rejects(call('machine_read_file', {machine, path: 'a b/large', offset: 60_001}), /past the end/);
  const base64 = 'iVBORw0KGgr/4g==';
  await text('machine_write_file', {machine, path: 'plot', base64});
  const shown = await client.callTool({name: 'machine_read_file', arguments: {machine, path: 'plot', as_image: true}});
  assert.deepEqual(shown.content, [{type: 'image', data: base64, mimeType: 'image/png'}]);
  await assert.rejects(call('machine_read_file', {machine, path: 'a b/large', as_image: true}), /not a PNG/);
  await call('machine_download', {machine, path: 'a b', local: 'back'});
  assert.equal(readFileSync(`${out}/back/large`, 'utf8'), content);
}

async function jobOnAContainerImageWithAFreeLease() {
  writeFileSync(`${out}/data`, 'input');
  const job = await call('swarm_run', {
    image: 'app', memory_mib: 192, machines: 1, sum: 0, args: ['a b', 'none'], inputs: ['data'], outputs: ['*.txt'], env: ['X=1'],
    command: 'echo of $OMERTA_ARG >&2; [ "$OMERTA_ARG" = none ] || echo $(cat data) $OMERTA_ARG $X $MODE $(id -u) >result.txt'});
  assert.deepEqual([job.state, job.succeeded, job.failed, job.credits], ['done', 1, 1, '0'], JSON.stringify(job));
  assert.match(job.first_failures[0].problem, /matches nothing/);
  assert.equal(await text('result_read', {run: job.results, file: '0/result.txt'}), 'input a b 1 batch 77\n');
  assert.deepEqual(job.rows[0], {task: 0, argument: 'a b', exit_code: 0, error_output: 'of a b\n', files: {'result.txt': 21}});
  assert.deepEqual((await call('swarm_results', {job: job.job, failed_only: true})).rows.map(row => row.task), [1]);
  const log = await call('swarm_logs', {job: job.job, task: 1, error_offset: 3});
  assert.deepEqual([log.running, log.error_output], [false, 'none\n']);
  await assert.rejects(call('swarm_results', {job: job.job.slice(0, 4)}), /you have no job/);
  assert.deepEqual((await call('swarm_status')).jobs, [job.job]);
}

try {
  assert.ok((await client.listTools()).tools.some(tool => tool.name === 'swarm_run'));
  assert.equal((await call('node_status')).ready, true);
  assert.ok('payments' in await call('node_wallet'));
  assert.ok(!(await client.listTools()).tools.some(tool => tool.name.includes('pay')));
  assert.deepEqual((await call('machine_images')).map(image => image.name), ['app', 'small']);
  await assert.rejects(call('machine_rent', {minutes: 5, image: 'ubuntu'}), /app, small/);
  const {handle} = await call('machine_rent', {minutes: 15, memory_mib: 192, image: 'app', background: true});
  const machine = (await call('machine_output', {handle, wait_seconds: 600})).result.id;
  await longCommands(machine);
  await files(machine);
  await text('machine_release', {machine});
  await jobOnAContainerImageWithAFreeLease();
} finally {
  await client.close();
}
