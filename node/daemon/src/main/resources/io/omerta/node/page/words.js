// Numbers, times and the node's messages as people read them.

/** Phrases that the node words for a terminal, and what the page says instead. @type {[RegExp, (...found: string[]) => string][]} */
const PHRASES = [
  [/\d{4}-\d\d-\d\dT[\d:.]+Z/g, instant => time(instant)],
  [/(unknown key \S+); there are .*/g, (_, key) => key],
  [/\b([Tt]his) node\b/g, (_, word) => word + ' computer'],
  [/\bthe node(?= keeps| runs)|(?<=restart )the node\b/g, () => 'Omerta'],
  [/^(\d+) MiB free/, (_, mebibytes) => memory(+mebibytes * 2 ** 20) + ' free'],
  [/^(\d+) over UDP, (\d+) over TCP, (\d+) relayed/, (_, udp, tcp, relayed) => `connected to ${count(+udp + +tcp, 'member')} directly` + (+relayed ? `, and to ${relayed} through another member` : '')],
  [/^by-balance, ([\d.]+) x the configured price/, (_, factor) => `today your price is multiplied by ${+factor}`],
  [/^none is connected/, () => 'no member is connected'],
  [/, but was ""$/, () => ''],
  [/^it is a number/, () => 'write a number'],
  [/write always for the whole day/, () => 'for the whole day, choose "At any time"'],
];

/** In the page's words, with a capital and a full stop. @param {string} message */
export function sentence(message) {
  const text = PHRASES.reduce((said, [phrase, instead]) => said.replace(phrase, instead), message);
  return (/^[a-z]+[ :,]/.test(text) ? text[0].toUpperCase() + text.slice(1) : text) + (/[.!?]$|^$/.test(text) ? '' : '.');
}

/** @param {number} number @param {string} noun */
export const count = (number, noun) => `${number} ${noun}${number === 1 ? '' : 's'}`;

/** Cut to two decimals, or to two digits that are not zero; never more than there is. @param {string} amount */
export const credits = amount => amount.replace(/^([+-]?(?:0\.0*\d{1,2}|\d+\.\d{1,2}))\d*$/, '$1').replace(/\.0+$|(\.\d*[1-9])0+$/, '$1');

/** The rule for every typed number: a comma is a decimal point, unless it may separate thousands, as in "1,024". @param {string} typed */
export const decimal = typed => typed.trim().replace(/^(?![1-9]\d*,\d{3}(?!\d))(\d+),(?=\d[^,.]*$)/, '$1.');

/** @param {number} seconds */
export function duration(seconds) {
  const minutes = Math.floor(seconds / 60);
  if (minutes < 60) {
    return minutes === 0 && seconds > 0 ? `${seconds} s` : `${minutes} min`;
  }
  return `${Math.floor(minutes / 60)} h` + (minutes % 60 === 0 ? '' : ` ${minutes % 60} min`);
}

/** @param {number} bytes */
export const memory = bytes => bytes < 2 ** 30 ? `${Math.round(bytes / 2 ** 20)} MiB` : `${+(bytes / 2 ** 30).toFixed(1)} GiB`;

/** @param {string} instant */
export const time = instant => new Date(instant).toLocaleString(undefined, {month: 'short', day: 'numeric', hour: 'numeric', minute: '2-digit'});

/** @param {string} date such as 2027-01-04 */
export const day = date => new Date(date + 'T12:00').toLocaleDateString(undefined, {month: 'short', day: 'numeric'});

/** A message of the node says what is wrong, and after a full stop or semicolon what to do. @param {string} message */
export function whatAndRemedy(message) {
  const [, what, remedy] = /^(.*?)(?:[.;] (.*))?$/s.exec(message) ?? [];
  return [sentence(what), sentence(remedy ?? '')];
}

/** Without the quotes around words that need none. @param {string} line for a shell */
export const command = line => line.replace(/(?:'[^']*'|"(?:\\.|[^"\\])*"|\\.|[^\s'"\\])+/gs, word => /^'[\w@%+:,./-]+'$/.test(word) ? word.slice(1, -1) : word);

/** As a terminal would leave it: without colour codes, and with only the last state of a progress line. @param {string} log */
export const printed = log => log.replace(/\x1b\[[0-?]*[ -/]*[@-~]/g, '').split('\n').map(line => line.split('\r').filter(Boolean).at(-1) ?? '').join('\n');
