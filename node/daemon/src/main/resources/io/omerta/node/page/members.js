// Who is in the network, and the steward's invite, admit and expel.
import {call, Problems} from './api.js';
import {byId, element, say, shortId, show} from './dom.js';
import {actions, ask, button, field, formOf, onOrder, onSubmit, showProblems} from './forms.js';
import {finding} from './remedies.js';
import {count, sentence, time, whatAndRemedy} from './words.js';

/** @import {Member, Overview, View} from './types.js' */

/** @param {Overview} now */
export const isSteward = now => now.status.steward === 'this node';

/** @param {Overview} now */
export const others = now => now.members.filter(member => member.short_id !== now.status.short_id);

/** @param {Overview} now */
export const waiting = now => others(now).filter(member => !member.listed && (member.connected || !member.expelled));

/** @param {Overview} now */
export const isExpelled = now => now.members.some(member => member.short_id === now.status.short_id && member.expelled);

/** @param {Member} member @param {Overview} now */
export function nameOf(member, now) {
  const claim = now.owner.claims[member.short_id];
  return member.name || (claim ? `A computer that calls itself ${claim}` : 'A computer without a name');
}

/** @param {Member} member @param {Overview} now */
function row(member, now) {
  const isSelf = member.short_id === now.status.short_id;
  const isOnline = isSelf ? !now.owner.out : member.connected;
  /** @param {string} style @param {string} action @param {string} label */
  const labelled = (style, action, label) => {
    const made = button(style, action, label, member.short_id);
    made.setAttribute('aria-label', `${label} ${member.name || member.short_id}`);
    return isSteward(now) && !isSelf && made;
  };
  return element('li.row', {'data-key': member.short_id},
    element('div', {},
      element('p.row', {}, element('strong', {}, isSelf ? now.owner.name || 'This computer' : nameOf(member, now)), isSelf && element('span.tag', {}, 'you'),
        (isSelf ? isSteward(now) : now.status.steward.startsWith(member.short_id)) && element('span.tag', {}, 'steward')),
      element('p.row.quiet', {}, shortId(member.short_id), element(isOnline ? 'span.dot.good' : 'span.dot', {}, isOnline ? 'Online' : 'Not connected'))),
    isSelf && button('', 'rename', 'Rename'),
    !member.listed && labelled('.primary', 'admit', 'Admit'),
    (member.connected || !member.expelled) && labelled('', 'expel', 'Expel'));
}

/** @param {string} title @param {Member[]} all @param {Overview} now */
const list = (title, all, now) =>
  all.length > 0 && element('div.card', {'data-key': title}, element('h2', {}, title), element('ul.list', {}, all.map(member => row(member, now))));

const invite = formOf('invite');
const link = field(invite, 'link');

/** The latest request for an invite. @type {Promise<{invite: string, expires: string, router?: string, warning?: string}>} */
let creating;

/** @param {boolean} opensPort */
async function createInvite(opensPort) {
  show('copied');
  const mine = creating = call('invite', {address: field(invite, 'address').value.trim(), open_port: opensPort});
  const made = await mine;
  if (mine !== creating) {
    return;
  }
  link.value = made.invite;
  show('expires', 'valid until ' + time(made.expires));
  show('reach', made.warning ? [
    element('p.dot.warn', {}, 'This invite may work only in your own home or office network.'),
    made.router ? element('p.hint', {}, sentence(made.router)) : element('div.row', {}, button('', 'open_port', 'Ask my router to open a port')),
  ] : []);
}

/** The command whose place the dialog's field for an address takes. */
const WITH_ADDRESS = ': "omerta node invite HOST:PORT"';

/** @param {Error} failure */
const atAddress = failure => new Problems({address: failure.message.replace(WITH_ADDRESS, ' here')});

actions.invite = async () => {
  show('reach');
  ask(invite);
  await createInvite(false).catch(failure => showProblems(invite, failure.message.includes(WITH_ADDRESS) ? atAddress(failure) : failure));
};
actions.open_port = () => createInvite(true);
actions.copy = async () => {
  await creating.catch(() => {}); // whoever asked for it shows why it failed
  if (link.value) {
    link.select();
    show('copied', await navigator.clipboard.writeText(link.value).then(() => 'Copied.', () => 'Press Ctrl+C to copy.'));
  }
};
onSubmit(invite, () => createInvite(false).catch(failure => {
  throw atAddress(failure);
}));

/** The member that each dialog shows. A slow answer can open both. @type {Record<string, {short_id: string, name: string}>} */
const chosen = {};

/** @param {string} action admit or expel @param {string} verb @param {string} id @returns {Promise<Overview>} */
async function choose(action, verb, id) {
  /** @type {Overview} */
  const now = await call('overview');
  chosen[action] = {short_id: id, name: now.members.find(member => member.short_id === id)?.name || id};
  show(action + '-title', `${verb} ${chosen[action].name}?`);
  show(action + '-id', shortId(id, true));
  return now;
}

const admit = formOf('admit');
actions.admit = id => choose('admit', 'Admit', id).then(() => ask(admit));
onOrder(admit, () => {
  const {short_id: peer, name} = chosen.admit;
  return {what: 'Admission of ' + name, outcome: call('admit', {peer, no_grant: field(admit, 'no_grant').checked}).then(() => `${name} is admitted.`)};
});

const rename = formOf('rename');
actions.rename = async () => {
  /** @type {Overview} */
  const now = await call('overview');
  ask(rename);
  field(rename, 'name').value = now.owner.name;
  field(rename, 'name').select();
};
onOrder(rename, () => {
  const name = field(rename, 'name').value.trim();
  return {what: 'New name', outcome: call('rename', {name}).then(() => `This computer is now called ${name}.`)};
});

/** What an expulsion does to this computer's rentals. @param {Overview} now @param {string[]} ids of those that are locked out */
function endingRentals(now, ids) {
  const running = now.owner.earnings.rentals.filter(rental => rental.running && ids.includes(rental.short_id));
  const each = running.map(rental => `${rental.direction === 'lent' ? 'lent to' : 'rented from'} ${rental.name || rental.short_id}`);
  const parts = [...new Set(each)].map(what => `${count(each.filter(other => other === what).length, 'VM')} ${what}`);
  return running.length > 0 && `${running.length > 1 ? 'Rentals are' : 'A rental is'} running: ${parts.join(', ')}. The expulsion ends that work, and deletes its VM.`
    + (running.some(rental => rental.direction !== 'lent' && !rental.free) ? ' If the lender is offline, the money set aside comes back only after the grace period.' : '');
}

const expel = formOf('expel');
actions.expel = async id => {
  const now = await choose('expel', 'Expel', id);
  const unlisted = waiting(now).filter(member => member.short_id !== id);
  show('expel-rentals', endingRentals(now, [id, ...unlisted.map(member => member.short_id)]));
  byId('expel-others').hidden = unlisted.length === 0;
  show('unlisted', 'Also lock out those who are not admitted yet: ' + unlisted.map(member => member.name || member.short_id).join(', '));
  ask(expel);
};
onOrder(expel, () => {
  const digits = field(expel, 'digits').value.replace(/\s/g, '').toLowerCase();
  const drops = field(expel, 'drop_unlisted').checked;
  if (digits.length < 4 || !chosen.expel.short_id.startsWith(digits)) {
    throw new Problems({digits: 'These are not the first four characters of the id above. Nobody was expelled.'});
  }
  if (!drops && !byId('expel-others').hidden) {
    throw new Problems({drop_unlisted: 'An expulsion locks them out too. Agree to that, or admit them first.'});
  }
  const {short_id: peer, name} = chosen.expel;
  /** @type {Promise<{next: string}>} */
  const answer = call('expel', {peers: [peer], drop_unlisted: drops});
  return {what: 'Expulsion of ' + name, outcome: answer.then(({next}) => `${name} is expelled. ` + (next.startsWith('nothing') ? '' : sentence(next)))};
});

const connect = formOf('connect');
actions.ask_router = async () => say(sentence((await call('invite', {open_port: true})).router ?? ''));
onSubmit(connect, async () => {
  if (field(connect, 'address').value.trim() === '') {
    throw new Problems({address: 'Write the other member\'s public address, such as 203.0.113.1.'});
  }
  /** @type {{connected: boolean, calling: string}} */
  const answer = await call('connect', {address: field(connect, 'address').value.trim()}).catch(failure => {
    throw new Problems({address: failure.message});
  });
  say(answer.connected ? 'Connected.' : `No answer from ${answer.calling} yet. Omerta keeps calling.`);
});

/** @type {View} */
export const members = {
  draw(now) {
    const out = now.members.filter(member => now.owner.out && member.short_id === now.status.short_id);
    const unlisted = now.members.filter(member => !member.listed && !out.includes(member) && (member.connected || !member.expelled));
    const hasList = now.status.steward !== 'none';
    show('member-lists',
      list(isExpelled(now) ? 'You were expelled' : 'Your invite was revoked', out, now),
      list(hasList ? 'Waiting to be admitted' : 'Known computers', unlisted, now),
      list('Admitted', now.members.filter(member => member.listed), now),
      list('Expelled', now.members.filter(member => !member.listed && ![...out, ...unlisted].includes(member)), now));
    show('router', !now.owner.opens_port && [
      element('p', {}, 'If members live in different homes, one of them needs an open port.'),
      element('div.row', {}, button('', 'ask_router', 'Ask my router to open a port'))]);
    show('connections', now.status.connection.map(whatAndRemedy).map(([what, remedy]) => finding(remedy ? 'warn' : 'good', what, remedy)));
  },
};
