// Calls to the process that serves the page. The secret arrives in the address's fragment and stays in this tab.

const fragment = () => new URLSearchParams(location.hash.slice(1));
const bringsAccess = () => fragment().has('secret') || fragment().has('token');

/** What `omerta open` has put in the address. */
export const given = fragment();

/** A browser that `omerta open` starts gets a token, and trades it for the secret. */
async function enter() {
  history.replaceState(null, '', '/');
  const secret = given.get('secret') ?? await fetch('/api/secret', {method: 'POST', headers: {Authorization: 'Bearer ' + given.get('token')}})
    .then(answer => answer.ok ? answer.text() : null, () => null);
  if (secret !== null) {
    sessionStorage.setItem('secret', secret);
  }
}

const entered = bringsAccess() && enter();

// An address that differs only in its fragment loads nothing when it is pasted.
addEventListener('hashchange', event => {
  if (bringsAccess()) {
    event.stopImmediatePropagation();
    location.reload();
  }
});

/** The server is gone, or does not know the secret. */
export class Unreachable extends Error {}

/** Messages for the fields of a form. */
export class Problems extends Error {
  /** @param {Record<string, string>} byField */
  constructor(byField) {
    super(Object.values(byField).join('\n'));
    this.byField = byField;
  }
}

/**
 * @param {string} name
 * @param {object} body
 * @returns {Promise<Response>}
 */
async function send(name, body) {
  await entered;
  const headers = {'Authorization': 'Bearer ' + sessionStorage.getItem('secret'), 'Content-Type': 'application/json'};
  const response = await fetch('/api/' + name, {method: 'POST', headers, body: JSON.stringify(body)}).catch(() => null);
  if (response === null || response.status === 401) {
    throw new Unreachable('Omerta does not answer. If that lasts, open Omerta again.');
  }
  if (!response.ok) {
    throw new Error((await response.json()).error);
  }
  return response;
}

/**
 * @param {string} name
 * @param {object} body
 * @returns {Promise<any>} which the caller gives its type
 */
export async function call(name, body = {}) {
  const answer = await (await send(name, body)).json();
  if (answer.problems) {
    throw new Problems(answer.problems);
  }
  return answer;
}

/**
 * @param {string} name
 * @param {object} body
 * @param {string} file the name that the browser suggests
 */
export async function download(name, body, file) {
  const content = await (await send(name, body)).blob().catch(() => {
    throw new Error('The download was cut off, and nothing was saved. Try again.');
  });
  const link = document.createElement('a');
  link.href = URL.createObjectURL(content);
  link.download = file;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 600_000);
}
