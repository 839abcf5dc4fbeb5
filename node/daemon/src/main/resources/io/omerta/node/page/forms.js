// Forms and buttons: one request at a time, and each message at its field.
import {Problems} from './api.js';
import {byId, element, say, show} from './dom.js';
import {withCommands} from './remedies.js';
import {sentence} from './words.js';

/** @param {string} id */
export const formOf = id => /** @type {HTMLFormElement} */ (byId(id));

/** @param {HTMLFormElement} form @param {string} name */
export const field = (form, name) => /** @type {HTMLInputElement} */ (form.querySelector(`[name="${name}"]`));

/** @param {unknown} failure */
export const messageOf = failure => sentence(failure instanceof Error ? failure.message : String(failure));

/** @param {HTMLFormElement} form */
export function clearProblems(form) {
  form.querySelectorAll('.problem').forEach(problem => problem.remove());
  form.querySelectorAll('[aria-invalid]').forEach(input => ['aria-invalid', 'aria-describedby'].forEach(name => input.removeAttribute(name)));
}

/**
 * A message without a field stands above the buttons.
 *
 * @param {HTMLFormElement} form
 * @param {unknown} failure
 * @param {boolean} focuses the first wrong field
 */
export function showProblems(form, failure, focuses = true) {
  clearProblems(form);
  say('');
  for (const [name, text] of Object.entries(failure instanceof Problems ? failure.byField : {form: messageOf(failure)})) {
    const problem = element('p.problem', {role: 'alert', id: `${form.getAttribute('id')}-${name}-problem`}, withCommands(sentence(text)));
    const input = field(form, name);
    if (input) {
      input.setAttribute('aria-invalid', 'true');
      input.setAttribute('aria-describedby', problem.id);
      input.closest('.field')?.append(problem);
      input.closest('details')?.setAttribute('open', '');
    } else {
      form.querySelector('.buttons')?.before(problem);
    }
  }
  if (focuses) {
    /** @type {HTMLElement | null} */ (form.querySelector('[aria-invalid]'))?.focus();
  }
}

/** The latest work of each form or button. A dialog that is opened again has none. @type {WeakMap<Element, object>} */
const latest = new WeakMap();

/**
 * Unlike a disabled element, a busy one keeps the focus.
 *
 * @param {Element} source
 * @param {(isShown: () => boolean) => unknown} work can ask whether its source is still before the user as it was filled in
 * @param {(failure: unknown, isShown: boolean) => void} failed
 */
async function once(source, work, failed) {
  if (source.getAttribute('aria-busy') !== 'true') {
    const mine = {};
    const isShown = () => latest.get(source) === mine && source.closest('dialog')?.open !== false;
    latest.set(source, mine);
    source.setAttribute('aria-busy', 'true');
    try {
      await work(isShown);
    } catch (failure) {
      failed(failure, isShown());
    }
    if (latest.get(source) === mine) {
      source.removeAttribute('aria-busy');
    }
    dispatchEvent(new Event('acted'));
  }
}

/** What has become of requests whose dialogs were closed before the answer. Each stays until it is dismissed. @type {Map<string, Element>} */
const answers = new Map();

/** @param {string} key @param {string} style classes, each after a dot @param {string} text */
function report(key, style, text) {
  say(''); // it may be about another order
  answers.set(key, element('div.banner.row' + style, {'data-key': key}, element('p', {}, withCommands(text)), button('', 'dismiss', 'Dismiss', key)));
  show('answers', [...answers.values()].map(each => each.cloneNode(true)));
}

/** @param {HTMLFormElement} form @param {(isShown: () => boolean) => unknown} work */
export function onSubmit(form, work) {
  form.noValidate = true;
  form.addEventListener('submit', event => {
    event.preventDefault();
    const title = form.querySelector('h2')?.textContent;
    once(form, isShown => {
      clearProblems(form);
      return work(isShown);
    }, (failure, isShown) => isShown ? showProblems(form, failure) : report(crypto.randomUUID(), '.warn', `${title} – ${messageOf(failure)}`));
  });
}

/**
 * For a dialog that gives an order. Closing it does not take the order back, and the answer never reaches a later use of the dialog.
 *
 * @param {HTMLFormElement} form
 * @param {() => {what: string, outcome: Promise<string>}} order sends it; the outcome is the confirmation
 */
export function onOrder(form, order) {
  onSubmit(form, async isShown => {
    const {what, outcome} = order();
    const key = crypto.randomUUID();
    const answered = new AbortController();
    form.closest('dialog')?.addEventListener('close', () => report(key, '', `${what}: Waiting for the answer. Closing the form has not cancelled it.`),
      {once: true, signal: answered.signal});
    try {
      const confirmation = await outcome.finally(() => answered.abort());
      if (isShown()) {
        close(form);
        say(confirmation);
      } else {
        report(key, '', `${what}: ${confirmation}`);
      }
    } catch (failure) {
      if (isShown()) {
        throw failure;
      }
      report(key, '.warn', `${what}: ${messageOf(failure)}`);
    }
  });
}

/** Shows the dialog of a form, emptied. @param {HTMLFormElement} form */
export function ask(form) {
  latest.delete(form);
  form.removeAttribute('aria-busy');
  form.reset();
  clearProblems(form);
  form.closest('dialog')?.showModal();
}

/** @param {Element} part of a dialog */
export const close = part => part.closest('dialog')?.close();

/**
 * What a button with that `data-action` does; it gets the button's `data-key`.
 *
 * @type {Record<string, (key: string, button: Element) => unknown>}
 */
export const actions = {
  close: (_, button) => close(button),
  dismiss(key) {
    answers.delete(key);
    byId('answers').querySelector(`[data-key="${key}"]`)?.remove();
  },
};

/** @param {string} style classes, each after a dot @param {string} action @param {string} label @param {string} key */
export const button = (style, action, label, key = '') => element('button' + style, {'type': 'button', 'data-action': action, 'data-key': key}, label);

document.addEventListener('click', event => {
  const source = /** @type {Element} */ (event.target).closest('button');
  if (source && event.detail > 1) {
    event.preventDefault(); // the first click of the two may have put another button there
  } else if (source?.dataset.action) {
    const action = actions[source.dataset.action];
    once(source, () => action(source.dataset.key ?? '', source), (failure, isShown) => {
      if (source.form && isShown) {
        showProblems(source.form, failure);
      } else {
        say('');
        show('failure-text', withCommands(messageOf(failure)));
        ask(formOf('failure'));
      }
    });
  }
});
