// Start at login, the backup, and stopping the node.
import {call, download, Problems} from './api.js';
import {byId, element, say, show} from './dom.js';
import {actions, ask, close, field, formOf, onSubmit} from './forms.js';
import {finding} from './remedies.js';
import {sentence} from './words.js';

/** @import {View} from './types.js' */

const login = formOf('login');
const atLogin = field(login, 'on');

/** @param {{supported: boolean, on: boolean, why: string}} state */
function showLogin(state) {
  atLogin.checked = state.on;
  atLogin.disabled = !state.supported && !state.on;
  show('login-hint', sentence(state.why) || 'Otherwise this computer is not lent after a restart, until you open Omerta.');
}

atLogin.addEventListener('change', () => login.requestSubmit());
onSubmit(login, async () => {
  const on = atLogin.checked;
  showLogin(await call('set_login', {on}).catch(failure => {
    atLogin.checked = !on;
    throw new Problems({on: failure.message});
  }));
  say(on ? 'Omerta starts when you log in.' : 'Omerta no longer starts when you log in.');
});

const backup = formOf('backup');
onSubmit(backup, async () => {
  const passphrase = field(backup, 'passphrase').value;
  if (passphrase !== field(backup, 'again').value) {
    throw new Problems({again: 'The two passphrases differ.'});
  }
  const unencrypted = field(backup, 'unencrypted').checked;
  if (unencrypted === (passphrase !== '')) {
    throw new Problems({passphrase: unencrypted ? 'Either give a passphrase or do without one.' : 'Choose a passphrase, or agree below to do without one.'});
  }
  await download('backup', {passphrase, unencrypted}, `omerta-${new Date().toISOString().slice(0, 10)}.backup`);
  /** @type {{warnings: string[]}} */
  const {warnings} = await call('backup_warnings');
  show('backup-warnings', warnings.map(warning => finding('warn', sentence(warning))));
  byId('backup-warnings').hidden = warnings.length === 0;
  backup.reset();
  say('The backup is downloaded. Keep it on another disk.');
});

const stop = formOf('stop');
actions.stop = () => ask(stop);
onSubmit(stop, async () => {
  await call('stop');
  close(stop);
  say('Stopping…');
});

/** @type {View} */
export const settings = {
  enter: async () => showLogin(await call('login')),
  draw: ({status, owner}) => show('about', `Version ${status.version}, on port ${status.port}${owner.opens_port ? ', which your router is asked to open' : ''}. Its files are in `,
    element('code', {}, owner.folder), '.'),
};
