// The page while no node serves one: create or join a network, or get the node to start.
import {call, given, Problems, Unreachable} from './api.js';
import {byId, element, shortId, show} from './dom.js';
import {actions, clearProblems, field, formOf, onSubmit, showProblems} from './forms.js';
import {finding} from './remedies.js';
import {decimal, sentence} from './words.js';

/** @typedef {{stage: string, text: string, invite: string, name: string, folder: string, ports_taken: boolean, invite_unused: boolean}} State */
/** @typedef {{status: string, detail: string, remedy: string}} Check */

const form = formOf('setup');
const invite = field(form, 'invite');
const lends = field(form, 'lends');
const joins = () => new FormData(form).get('way') === 'join';
let wantsToLend = true;
let isFilled = false;
/** An answer of `state` is out of date if an action has ended meanwhile. */
let acted = 0;

/** @param {string} id */
function showSection(id) {
  document.querySelectorAll('section').forEach(section => section.hidden = section.id !== id);
}

/** @param {State} state */
function enter(state) {
  if (state.stage === 'running') {
    location.replace(state.text + (state.invite_unused ? '&invite=unused' : ''));
    return;
  }
  showSection(state.stage);
  show('why', sentence(state.text));
  show('step', sentence(state.text));
  show('folder', state.folder);
  byId('ports-taken').hidden = byId('other-ports').hidden = !state.ports_taken;
  if (state.stage === 'new' && !isFilled) {
    isFilled = true;
    field(form, 'name').value = state.name;
    invite.value = state.invite;
    invite.focus();
    readInvite();
    check().catch(failure => showProblems(form, failure));
  }
}

function arrange() {
  byId('invite-field').hidden = !joins();
  byId('price-field').hidden = !lends.checked;
  show('go', (joins() ? 'Join' : 'Create the network') + (lends.checked ? ' and lend' : ''));
}

async function check() {
  /** @type {{checks: Check[], canLend: boolean}} */
  const found = await call('checks');
  /** @type {Record<string, string>} */
  const grades = {OK: 'good', WARN: 'warn', FAIL: 'bad'};
  show('checks', found.checks.map(each => finding(grades[each.status], sentence(each.detail), sentence(each.remedy))));
  document.querySelector('#checks .bad details')?.setAttribute('open', '');
  lends.disabled = !found.canLend;
  lends.checked = found.canLend && wantsToLend;
  byId('cannot-lend').hidden = found.canLend;
  arrange();
}

async function readInvite() {
  const pasted = invite.value;
  show('invited');
  clearProblems(form);
  try {
    /** @type {{inviter: string, grant: string} | null} */
    const read = pasted.trim() ? await call('read_invite', {invite: pasted}) : null;
    if (read && pasted === invite.value) {
      show('invited',
        element('p.dot.good', {}, 'A valid invite', read.inviter ? [' from ', shortId(read.inviter)] : [], '.',
          read.grant !== '0' && ` You get ${read.grant} credits when you are admitted.`),
        element('p.hint', {}, 'Join only if you know who sent it.'));
      arrange();
    }
  } catch (failure) {
    if (pasted === invite.value) {
      showProblems(form, failure, false);
    }
  }
}

/** @param {string} name a call that takes long @param {object} body */
async function act(name, body = {}) {
  enter(await call(name, body).finally(() => acted++));
}

async function poll() {
  try {
    const before = acted;
    const state = await call('state');
    if (acted === before) {
      enter(state);
    }
  } catch (failure) {
    if (failure instanceof Unreachable) {
      showSection('closed');
    }
  }
  setTimeout(poll, byId('working').hidden ? 3_000 : 1_000);
}

onSubmit(form, async () => {
  if (joins() && invite.value.trim() === '') {
    throw new Problems({invite: 'Paste the invite that a member has sent you. Without one, choose "Create a new network" above.'});
  }
  show('busy', 'Setting up. This can take a minute.');
  const chosen = {...Object.fromEntries(new FormData(form)), price: decimal(field(form, 'price').value), lends: lends.checked,
    open_port: field(form, 'open_port').checked};
  await act(joins() ? 'join' : 'create', chosen).finally(() => show('busy'));
});
onSubmit(formOf('retry'), () => act('start'));
onSubmit(formOf('restart'), () => act('start', {restart: true}));
onSubmit(formOf('unseal'), () => act('start', {passphrase: field(formOf('unseal'), 'passphrase').value}));
actions.other_ports = () => act('start', {other_ports: true});
actions.check = check;
lends.addEventListener('change', () => wantsToLend = lends.checked);
invite.addEventListener('input', readInvite);
form.addEventListener('change', arrange);
byId('unused-invite').hidden = !given.has('invite');
arrange();
poll();
