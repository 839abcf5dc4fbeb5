// What this computer offers now, in words. Confirmations come from here too, since hours, a pause or a battery can overrule a setting.
import {call} from './api.js';
import {say} from './dom.js';
import {count, credits, sentence} from './words.js';

/** @import {Overview} from './types.js' */

/** The VMs of other members. @param {Overview} now */
export const guests = now => (now.hosted?.machines ?? []).filter(vm => vm.consumer_id !== now.status.short_id);

/** @param {Overview} now */
export const isOffered = now => now.status.offer.startsWith('open');

/** @param {Overview} now */
export const isLent = now => now.owner.lends && !now.status.offer.endsWith('machines.count is 0');

/** @param {Overview} now */
export function terms(now) {
  const {offer} = now.status;
  return isOffered(now) ? `Offered to members${offer.replace(/^open,/, '').replace(/\d+\.\d+/g, credits).replace(' 1 credits', ' 1 credit')}.`
    : now.owner.paused ? 'Paused: no new work starts until you resume.'
      : !isLent(now) ? 'Lending is off: no new work starts.'
        : sentence(offer.replace('withdrawn', 'Not offered now').replace(/ \(machines\.[\w.]+\)/g, ''));
}

/** Confirms a change with what holds after it. @param {string} done */
export async function confirm(done) {
  /** @type {Overview | null} */
  const now = await call('overview').catch(() => null);
  const running = now && !isOffered(now) ? guests(now).length : 0;
  say([done, now && terms(now), running > 0 && `The work of others on ${count(running, 'VM')} goes on until its time is over; "Take back now" on Home ends it.`]
    .filter(Boolean).join(' '));
}
