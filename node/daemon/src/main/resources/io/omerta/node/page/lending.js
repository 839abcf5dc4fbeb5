// The form for what this computer lends. Only the fields that the owner has changed are sent, so other edits of the file survive.
import {call, Problems} from './api.js';
import {byId, element, shortId, show} from './dom.js';
import {field, formOf, onSubmit} from './forms.js';
import {nameOf, others} from './members.js';
import {confirm} from './offer.js';
import {withCommands} from './remedies.js';
import {count, decimal, sentence} from './words.js';

/** @import {Lending, Member, Overview, View} from './types.js' */

const form = formOf('lend');
const when = /** @type {RadioNodeList} */ (form.elements.namedItem('when'));

/** @type {Set<string>} */
const changed = new Set();
/** @type {(Member & {label: string})[]} */
let known = [];
let revision = '';
let memoryMibMax = 0;
/** The file as the form last got it. @type {Record<string, unknown>} */
let shown = {};

/** For each setting, how it gets into the form and out of it. @type {Record<string, {put: (saved: Lending) => void, take: () => unknown}>} */
const settings = {
  lends: {put: saved => field(form, 'lends').checked = saved.lends, take: () => field(form, 'lends').checked},
  cores: typed('cores'),
  vms: typed('vms'),
  price: typed('price'),
  memory_mib: {
    put: saved => field(form, 'memory_mib').value = String(+(saved.memory_mib / 1024).toFixed(3)),
    take() {
      if (Number.isNaN(typedMebibytes())) {
        throw new Problems({memory_mib: 'Write a number of GiB, such as 2 or 0.5, without a separator of thousands.'});
      }
      return typedMebibytes();
    },
  },
  hours: {
    put(saved) {
      when.value = saved.hours === 'always' ? 'always' : 'between';
      if (saved.hours !== 'always') {
        [field(form, 'hours').value, field(form, 'until').value] = saved.hours.replace('24:00', '00:00').split('-');
      }
    },
    take() {
      const times = [field(form, 'hours').value, field(form, 'until').value];
      if (when.value !== 'always' && times.includes('')) {
        throw new Problems({hours: 'Give both times.'});
      }
      return when.value === 'always' ? 'always' : times.join('-');
    },
  },
  free_for: {put: saved => putFree(saved.free_for), take: () => new FormData(form).getAll('free_for')},
};

/** @param {'cores' | 'vms' | 'price'} name */
function typed(name) {
  return {put: (/** @type {Lending} */ saved) => field(form, name).value = String(saved[name]), take: () => decimal(field(form, name).value)};
}

/** Not a number for "1,024", whose comma may separate thousands or decimals. */
function typedMebibytes() {
  const [, number, isMega] = /^(\d{1,6}(?:\.\d+)?) ?(?:(?:(m)|g)i?b?)?$/i.exec(decimal(field(form, 'memory_mib').value)) ?? [];
  return Math.round(Number(number) * (isMega ? 1 : 1024));
}

/** A new entry is an id, since anybody can claim a name. Entries of the file keep their spelling. @param {string[]} entries */
function putFree(entries) {
  /** @param {string} value @param {...(Node | string)} label */
  const choice = (value, ...label) => element('label.choice', {},
    element('input', {type: 'checkbox', name: 'free_for', value, checked: entries.includes(value)}), element('span', {}, label));
  const values = known.map(member => entries.find(entry => [member.short_id, member.name].includes(entry)) ?? member.short_id);
  const choices = [
    ...known.map((member, at) => choice(values[at], member.label, ' ', element('span.quiet', {}, shortId(member.short_id)))),
    ...entries.filter(entry => !values.includes(entry)).map(entry => choice(entry, entry)),
  ];
  byId('free').replaceChildren(...choices.length > 0 ? choices : [element('p.hint', {}, 'Members appear here once they are admitted.')]);
}

/** Rounded down, so that a limit can be typed as it is shown. @param {number} mebibytes */
const gibibytes = mebibytes => Math.floor(mebibytes / 102.4) / 10;

/** What follows from the fields as they are typed. */
function arrange() {
  const [vms, cores] = ['vms', 'cores'].map(name => Number(field(form, name).value));
  const mebibytes = Math.min(vms * typedMebibytes(), memoryMibMax);
  show('count-hint', vms > 1 && !field(form, 'lends').checked ? 'Switching lending off sets this to 1; Pause keeps it'
    : vms > 1 && cores > 0 && mebibytes > 0 ? `In all up to ${count(vms * cores, 'core')}, ${gibibytes(mebibytes)} GiB` : 'One for each piece of work');
  byId('between').hidden = when.value === 'always';
  show('unsaved', changed.size > 0 && 'Not saved yet');
}

/** A setting that has changed in the file replaces the owner's unsaved value, which would overwrite it unseen. @param {Lending} saved */
function fill(saved) {
  Object.entries(saved).filter(([name, value]) => String(value) !== String(shown[name])).forEach(([name]) => changed.delete(name));
  shown = {...saved};
  revision = saved.revision;
  memoryMibMax = saved.memory_mib_max;
  Object.entries(settings).filter(([name]) => !changed.has(name)).forEach(([, setting]) => setting.put(saved));
  show('cores-hint', `For each VM; up to ${saved.cores_max}`);
  show('memory-hint', `For each VM; up to ${gibibytes(saved.memory_mib_max)}`);
  show('obstacle', withCommands(saved.obstacle && sentence('This computer cannot lend yet: ' + saved.obstacle)));
  arrange();
}

form.addEventListener('input', event => {
  const {name} = /** @type {HTMLInputElement} */ (event.target);
  changed.add(name in settings ? name : 'hours');
  arrange();
});

onSubmit(form, async () => {
  try {
    const saved = await call('lend', {revision, ...Object.fromEntries([...changed].map(name => [name, settings[name].take()]))});
    changed.clear();
    fill(saved);
    await confirm('Saved.');
  } catch (failure) {
    if (failure instanceof Problems && failure.byField.memory_mib) {
      failure.byField.memory_mib = failure.byField.memory_mib.replace(/(\d+) to (\d+) MiB/, (_, least, most) => `${least / 1024} to ${gibibytes(most)} GiB`);
    }
    if (failure instanceof Problems && failure.byField.revision) {
      fill(await call('lending'));
      failure.byField.revision = 'The settings were changed elsewhere meanwhile, so nothing was saved. The form now shows those changes, and yours in the other fields. Check it, and save again.';
    }
    throw failure;
  }
});

/** @param {Overview} now */
const candidates = now => others(now).filter(member => member.listed || (now.status.steward === 'none' && !member.expelled))
  .map(member => ({...member, label: nameOf(member, now)}));

/** @type {View} */
export const lending = {
  async enter(now) {
    known = candidates(now);
    form.hidden = true; // and stays so while the file cannot be read
    fill(await call('lending'));
    form.hidden = false;
  },
  draw(now) {
    if (candidates(now).length !== known.length) {
      const ticked = new FormData(form).getAll('free_for').map(String);
      known = candidates(now);
      putFree(ticked);
    }
    show('pricing', now.status.pricing && sentence(now.status.pricing));
  },
};
