// Balance, earnings, rentals and paying.
import {call, Problems, Unreachable} from './api.js';
import {chart} from './chart.js';
import {byId, element, show} from './dom.js';
import {actions, ask, button, field, formOf, onOrder} from './forms.js';
import {others} from './members.js';
import {credits, decimal, duration, time} from './words.js';

/** @import {Overview, Payment, Rental, View, Wallet} from './types.js' */

const ROWS_MAX = 10;

/** @param {Wallet} wallet */
export const spendable = wallet => wallet.spendable_credits;

/** @param {string} amount */
export const figure = amount => element('p.big', {title: amount}, credits(amount), element('small', {}, ' credits'));

/** @param {string} title @param {string} amount @param {string} note */
const sum = (title, amount, note) => element('div.card.tight', {}, element('p.quiet', {}, title), figure(amount), element('p.hint', {}, note));

/** @param {string} what @param {string} detail @param {string} amount */
const row = (what, detail, amount) => element('li.row', {}, element('div', {}, element('p', {}, what), element('p.hint', {}, detail)), element('strong.amount', {}, amount));

/** @param {Rental} each */
const rental = each => row(
  `${each.direction === 'lent' ? 'Lent to' : 'Rented from'} ${each.name || each.short_id}`,
  `${time(each.since)}, ${duration(each.seconds)}${each.running ? ' so far' : ''}`,
  each.free ? 'free' : (each.credits === '0' ? '' : each.direction === 'lent' ? '+' : '−') + each.credits);

/** @param {Payment} each */
const payment = each => row(
  `${each.credits.startsWith('-') ? 'To' : 'From'} ${each.peer.split(' ').at(-1)}`,
  time(each.since) + (each.for === 'given' ? '' : ', ' + each.for) + (['counts', 'firm'].includes(each.state) ? '' : ', ' + each.state),
  each.credits.replace('-', '−'));

/** @param {string} title @param {Element[]} rows @param {Element | false} all leads to the whole list */
const history = (title, rows, all = false) => element('div.card', {}, element('h2', {}, title),
  rows.length === 0 ? element('p.quiet', {}, all ? 'None lately.' : 'None yet.') : element('ul.list', {}, rows.slice(0, ROWS_MAX)),
  all || rows.length > ROWS_MAX && element('details', {}, element('summary', {}, 'Earlier ones'), element('ul.list', {}, rows.slice(ROWS_MAX))));

/** Adds a part to the list of all payments. @param {string} from where the part before has ended, or empty for the latest */
async function listPayments(from) {
  /** @type {{payments: Payment[], next?: string}} */
  const part = await call('payments', {from});
  const list = byId('all-payments');
  const added = part.payments.map(payment);
  list.replaceChildren(...from ? list.children : [], ...added);
  show('earlier', part.next && button('', 'earlier_payments', 'Show earlier ones', part.next));
  if (from) {
    list.focus();
    added[0]?.scrollIntoView();
  }
}

actions.payments = () => listPayments('').then(() => ask(formOf('payments')));
actions.earlier_payments = listPayments;

const pay = formOf('pay');

/** The node pays once for each id, however often it is asked. */
let paymentId = '';

actions.pay = async () => {
  /** @type {Overview} */
  const now = await call('overview');
  byId('payee').replaceChildren(element('option', {value: ''}, 'Choose…'), ...others(now).filter(member => !member.expelled).map(member =>
    element('option', {value: member.short_id}, `${member.name} ${member.short_id}${member.listed ? '' : ' (not admitted)'}`.trim())));
  show('spendable', `up to ${credits(spendable(now.wallet))}`);
  paymentId = crypto.randomUUID();
  ask(pay);
};

/** @param {{id: string, peer: string, amount: string}} order @returns {Promise<string>} the confirmation */
async function send(order) {
  /** @type {{state: string, why?: string}} */
  const answer = await call('pay', order).catch(failure => {
    throw failure instanceof Problems ? failure : new Problems({amount: failure instanceof Unreachable
      ? 'Omerta did not answer, so it may have paid. One form pays at most once, however often you press Pay. Before you fill in a new one, look at your recent payments.'
      : failure.message.replace(/; "omerta node wallet".*/, '')});
  });
  if (answer.state === 'failed') {
    if (paymentId === order.id) {
      paymentId = crypto.randomUUID();
    }
    throw new Problems({amount: 'Nothing was paid: ' + answer.why});
  }
  return answer.state === 'paid' ? 'Paid.' : `The payment is on its way${answer.why ? ', but ' + answer.why : ''}. Do not pay again.`;
}

onOrder(pay, () => {
  const order = {id: paymentId, peer: field(pay, 'peer').value, amount: decimal(field(pay, 'amount').value)};
  return {what: `Payment of ${order.amount} to ${pay.querySelector('option:checked')?.textContent?.split(' ')[0]}`, outcome: send(order)};
});

/** @type {View} */
export const money = {
  draw({wallet, owner: {earnings}}) {
    show('sums', [
      sum('You can spend', spendable(wallet), wallet.locked_credits !== '0' ? `${credits(wallet.locked_credits)} more are set aside for rentals`
        : wallet.incoming_credits !== '0' ? `${credits(wallet.incoming_credits)} more are on their way` : 'On rentals and payments'),
      sum('Earned by lending', earnings.lending_credits, `${duration(earnings.seconds_lent)} lent`),
      sum('Spent on rentals', earnings.renting_credits, `${duration(earnings.seconds_used)} used`),
      sum('Grants and gifts', earnings.grants_and_gifts_credits, `You gave ${earnings.payments_made_credits}`),
    ]);
    show('hours', chart(earnings.days));
    show('histories', history('Recent rentals', earnings.rentals.map(rental)),
      history('Recent payments', wallet.payments.filter(each => each.for === 'given').map(payment),
        wallet.payments.length > 0 && element('div.row', {}, button('', 'payments', 'All payments'))));
  },
};
