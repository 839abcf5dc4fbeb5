// The first screen: who uses this computer, what it has earned, and what is wrong.
import {call, Problems} from './api.js';
import {element, say, shortId, show} from './dom.js';
import {actions, button, field, formOf, onSubmit} from './forms.js';
import {isExpelled, isSteward, nameOf, others, waiting} from './members.js';
import {figure, spendable} from './money.js';
import {confirm, guests, isLent, isOffered, terms} from './offer.js';
import {finding} from './remedies.js';
import {count, credits, duration, memory, sentence, whatAndRemedy} from './words.js';

/** @import {Consumer, Overview, View, Vm} from './types.js' */
/** @import {Child} from './dom.js' */

/** @param {Consumer} member */
const consumer = member => member.consumer_name || member.consumer_id;

/** A founder is alone until it has invited somebody, which is no fault. @param {Overview} now */
const isAlone = now => (isSteward(now) || !now.owner.invited) && others(now).every(member => member.expelled);

const NO_PEER = 'no peer is connected';

/** Findings that have a form of their own at the top. */
const ASKED_ABOVE = /^(another member is called|this node was expelled|this node's invite was revoked)/;

/** @param {Overview} now */
const isUnconnected = now => now.status.troubles.includes(NO_PEER);

/** @param {string} selector */
const connectionHelp = selector => element(selector, {href: '#members/connect'}, 'Get help with connecting');

/** @param {string} key @param {Child[]} text @param {Child} action */
const banner = (key, text, action) => element('div.banner.row', {'data-key': key}, element('div.stack.tight', {}, text), action);

/** @param {Overview} now @returns {Child[]} */
function nextSteps(now) {
  if (now.owner.out) {
    return [];
  }
  if (isAlone(now)) {
    return [banner('alone', [element('strong', {}, 'Your network is ready.'), element('p', {}, 'It has no other member yet.')],
      button('.primary', 'invite', 'Invite someone'))];
  }
  if (isSteward(now)) {
    const all = waiting(now);
    return all.length > 3
      ? [banner('many', [element('strong', {}, `${all.length} computers ask to join.`)], element('a.button.primary', {href: '#members'}, 'Review'))]
      : all.map(member => banner(member.short_id, [element('strong', {}, `${nameOf(member, now)} asks to join.`)], button('.primary', 'admit', 'Review', member.short_id)));
  }
  const isUnlisted = !now.status.listed && now.status.steward !== 'none';
  if (isUnlisted && !isExpelled(now) && isUnconnected(now)) {
    return [banner('calling', [element('strong', {}, 'Calling the network…'),
      element('p', {}, 'Nobody can admit you until a member answers. Omerta must run on the computer that invited you.')], connectionHelp('a.button'))];
  }
  return [isUnlisted && banner('unlisted', [
    element('strong', {}, isExpelled(now) ? 'You were expelled from the network.' : 'You are not admitted yet.'),
    element('p', {}, isExpelled(now) ? 'Only the steward can admit this id again.' : 'Tell this id to the steward, who admits members. That is usually the person who invited you.'),
  ], shortId(now.status.short_id, true))];
}

/** @param {Overview} now @returns {string[]} the colour, the headline and the line below it */
function use(now) {
  const names = [...new Set(guests(now).map(consumer))];
  if (names.length > 0) {
    return ['busy', `${new Intl.ListFormat('en').format(names)} ${names.length > 1 ? 'are' : 'is'} using this computer`, terms(now)];
  }
  if (!isLent(now) && !now.owner.paused) {
    return ['off', 'This computer is not lent', 'Lend it to help other members with their work.'];
  }
  return [isOffered(now) ? 'good' : 'warn', now.hosted?.machines.length ? 'Only your own work runs on this computer' : 'Nobody is using this computer', terms(now)];
}

/** @param {Vm} vm @param {Overview} now */
function vmRow(vm, now) {
  return element('li.row', {'data-key': vm.session},
    element('div', {}, element('strong', {}, vm.consumer_id === now.status.short_id ? 'You' : consumer(vm)), ' ',
      element('span.quiet', {}, shortId(vm.consumer_id)), element('p.hint', {}, `${count(vm.cpus, 'core')}, ${memory(vm.memory_bytes)} of memory`)),
    element('span', {}, vm.notice ? `Ends within ${duration(Math.max(1, vm.notice.seconds))}` : vm.running ? `For ${duration(vm.seconds)}` : 'Starting or ending'));
}

/** @param {Overview} now */
function drawUse(now) {
  const [colour, headline, line] = use(now);
  const {paused, image} = now.owner;
  const isOff = !isLent(now) && !paused;
  const vms = now.hosted?.machines ?? [];
  const queue = (now.hosted?.waiting ?? []).filter(member => !vms.some(vm => vm.consumer_id === member.consumer_id));
  show('use', element('span.dot.' + colour, {}, headline));
  show('offer', line);
  show('vms', vms.length > 0 && element('ul.list', {}, vms.map(vm => vmRow(vm, now))),
    queue.length > 0 && element('p.hint', {}, 'Waiting for a turn: ' + queue.map(consumer).join(', ')),
    image.state === 'building' && element('p.hint', {}, 'Preparing the system for VMs, which takes a few minutes once. ', sentence(image.text)));
  show('controls',
    isOff ? button('.primary', 'lend', 'Start lending') : paused ? button('.primary', 'resume', 'Resume') : button('', 'pause', 'Pause'),
    guests(now).length > 0 && button('.danger', 'take_back', 'Take back now'),
    element('a', {href: '#lending'}, 'Choose what to lend'));
}

/** @param {Overview} now */
function drawEarnings(now) {
  const {earnings} = now.owner;
  show('earned',
    element('h2', {}, 'Earned by lending'),
    element('div.stack.tight', {},
      figure(earnings.lending_credits),
      now.wallet.incoming_credits !== '0' && element('p', {}, `${credits(now.wallet.incoming_credits)} more are on their way.`),
      element('p.quiet', {}, `${earnings.seconds_lent > 0 ? duration(earnings.seconds_lent) + ' lent' : 'Nothing lent yet'}. You can spend ${credits(spendable(now.wallet))} credits.`)),
    element('p', {}, element('a', {href: '#money'}, 'See rentals and payments')));
}

/** @param {Overview} now */
function drawHealth(now) {
  const {troubles, warnings, notes = [], connection, peers_connected: online} = now.status;
  const {image} = now.owner;
  const hasNoImage = image.state === 'failed';
  /** @param {string} grade @returns {(message: string) => Element} */
  const graded = grade => message => finding(grade, whatAndRemedy(message)[0], whatAndRemedy(message)[1]);
  const found = [
    now.owner.out && finding('bad', 'This computer is out of the network; see above.'),
    now.owner.name_taken && finding('warn', 'This computer needs another name; see above.'),
    isUnconnected(now) && !isAlone(now) && finding('bad', 'No other member is connected. Their computers may be off.', '', connectionHelp('a')),
    ...troubles.filter(trouble => trouble !== NO_PEER && !ASKED_ABOVE.test(trouble)).map(graded('bad')),
    hasNoImage && finding('bad', 'The system for VMs could not be prepared.',
      'Check that this computer is online and has free disk space, and try again. ' + sentence(image.text), button('', 'prepare', 'Try again')),
    // A router that opens no port matters only while nobody gets through.
    ...connection.filter(line => online === 0 && /^(the router|there is no router|port mapping)/.test(line) && whatAndRemedy(line)[1]).map(graded('warn')),
    ...warnings.filter(warning => !ASKED_ABOVE.test(warning) && !(hasNoImage && warning.includes(image.text))).map(graded('warn')),
  ].filter(Boolean);
  show('health',
    element('h2', {}, found.length > 0 ? 'Needs attention' : 'Status'),
    element('ul.list', {}, found.length > 0 ? found : finding('good', 'Nothing is wrong.'), notes.map(graded('note'))),
    element('p', {}, element('a', {href: '#members'}, online > 0 ? `${count(online, 'other computer')} online` : 'No other computer online')));
}

actions.pause = () => call('pause').then(() => confirm(''));
actions.resume = () => call('resume').then(() => confirm('Resumed.'));
actions.take_back = async () => {
  say('Taking the computer back…');
  /** @type {{pause_problem?: string, machines?: {outcome: string}[]}} */
  const answer = await call('take_back');
  if (answer.machines?.some(vm => vm.outcome === 'not_gone')) {
    throw new Error('A VM has not ended yet. Omerta keeps trying.');
  }
  if (answer.pause_problem) {
    throw new Error('The computer is yours again, but a restart of Omerta would end the pause: ' + answer.pause_problem);
  }
  say('The computer is yours again.');
};
// Saving the settings, even unchanged, repeats a build that has failed.
actions.prepare = async () => call('lend', {revision: (await call('lending')).revision});
actions.lend = async () => {
  await call('lend', {revision: (await call('lending')).revision, lends: true}).catch(failure => {
    throw failure instanceof Problems && failure.byField.lends ? new Error('This computer cannot lend yet: ' + failure.message) : failure;
  });
  await confirm('Lending is on.');
};

const rejoin = formOf('rejoin');
onSubmit(rejoin, async () => {
  await call('rejoin', {invite: field(rejoin, 'invite').value});
  rejoin.reset();
  say('The invite is accepted. Calling the network…');
});

/** @type {View} */
export const overview = {
  draw(now) {
    rejoin.hidden = !now.owner.out;
    show('out', isExpelled(now) ? 'You were expelled from the network' : 'Your invite was revoked before you were admitted');
    show('next', now.owner.name_taken && banner('name', [element('strong', {}, `Another computer is already called ${now.owner.name}.`),
      element('p', {}, 'Choose another name, so that members can tell the two apart.')], button('.primary', 'rename', 'Choose a name')), nextSteps(now));
    drawUse(now);
    drawEarnings(now);
    drawHealth(now);
  },
};
