// The batch jobs that this node has started on other computers.
import {call, download} from './api.js';
import {byId, element, show} from './dom.js';
import {actions, ask, button, formOf, onOrder} from './forms.js';
import {finding, withCommands} from './remedies.js';
import {command, count, credits, printed, sentence, time} from './words.js';

/** @import {Job, JobDetail, View} from './types.js' */

const task = /** @type {HTMLInputElement} */ (byId('task'));

/** @param {Job} job @returns {string[]} a colour and a word */
function state(job) {
  if (job.state === 'running') {
    return job.running === 0 && job.waiting_for ? ['warn', 'Waiting'] : ['busy', 'Running'];
  }
  return job.state === 'ended' ? ['off', 'Stopped'] : job.failed ? ['bad', `${count(job.failed, 'task')} failed`] : ['good', 'Finished'];
}

/** The list shows the first line of a script. @param {string} text @param {boolean} isOpened */
function script(text, isOpened) {
  const [first, ...rest] = text.trim().split('\n');
  if (!isOpened) {
    return element('code.command', {}, first + (rest.length > 0 ? ' …' : ''));
  }
  return rest.length > 0 ? element('pre', {'tabindex': 0, 'role': 'group', 'aria-label': 'Script'}, text) : element('code', {}, text);
}

const logBoxes = () => [...byId('logs').querySelectorAll('pre')];

/** @param {Job} job @param {boolean} isOpened */
function card(job, isOpened) {
  const [colour, word] = state(job);
  const runs = job.state === 'running';
  return element('div.card', {'data-key': job.id},
    element('div.stack.tight', {},
      element('div.row.spread', {}, element('h2', {}, 'Job ' + job.id), element('span.dot.' + colour, {}, word)),
      script(command(job.command), isOpened),
      runs && element('progress', {'max': job.tasks, 'value': job.done, 'aria-label': 'Tasks that have ended'}),
      element('p.hint', {}, `${job.done} of ${count(job.tasks, 'task')} ended${runs ? `, ${job.running} running` : ''}. ${credits(job.credits)} credits. Started ${time(job.since)}.`),
      runs && job.waiting_for && element('p.hint', {}, withCommands(sentence(job.waiting_for))),
      job.stopped_because && element('p.problem', {}, withCommands(sentence(job.stopped_because)))),
    element('div.row', {},
      !isOpened && element('a.button', {href: '#jobs/' + job.id}, 'Logs'),
      job.done > 0 && button('', 'results', 'Download results', job.id),
      runs && button('.danger', 'job_stop', 'Stop', job.id)));
}

/** @param {JobDetail} job */
function drawJob(job) {
  show('job-list', element('p', {}, element('a', {href: '#jobs'}, 'All jobs')), card(job, true),
    job.failures.length > 0 && element('div.card', {}, element('h2', {}, 'Failed tasks'),
      element('ul.list', {}, job.failures.map(end => finding('bad', `Task ${end.task}: ${end.problem || 'exit status ' + end.exit_code}`))),
      (job.failed ?? 0) > job.failures.length && element('p.hint', {}, 'The results list all of them in tasks.csv.')));
  const isTask = /^\d*$/.test(task.value.trim()) && Number(task.value) < job.tasks;
  const scrolledBack = logBoxes().filter(box => box.scrollHeight - box.scrollTop - box.clientHeight > 2);
  show('logs', job.logs.length === 0 && (isTask ? element('p.quiet', {}, job.state === 'running' ? 'No output yet.' : 'No output.')
    : element('p.problem', {}, `This job's tasks have the numbers 0 to ${job.tasks - 1}.`)),
    job.more_logs && element('p.hint', {}, 'These are the last logs. The results have all of them.'),
    job.logs.map(log => {
      const title = `${log.title.replace('task', 'Task')}${log.is_error ? ': errors' : ''}${log.is_cut ? ' (the end)' : ''}`;
      return element('div.stack.tight', {'data-key': log.title + log.is_error},
        element('h3', {}, title), element('pre', {'tabindex': 0, 'role': 'group', 'aria-label': title}, printed(log.text)));
    }));
  logBoxes().filter(box => !scrolledBack.includes(box)).forEach(box => box.scrollTop = box.scrollHeight);
}

/** @param {{count: number, jobs: Job[]}} all */
function drawList(all) {
  show('job-list', all.jobs.map(job => card(job, false)),
    all.count > all.jobs.length && element('p.hint', {}, `${all.count - all.jobs.length} more are not shown.`),
    all.count === 0 && element('div.card.tight', {}, element('p', {}, 'You have no jobs.'),
      element('p.quiet', {}, 'A job runs a command many times on other members\' computers. Start one in a terminal:'),
      element('code', {}, 'omerta swarm run --count 3 -- echo hello')));
}

const stop = formOf('job-stop');
let stopping = '';
actions.results = id => download('job_results', {id}, `job-${id}.zip`);
actions.job_stop = id => {
  stopping = id;
  show('job-stop-title', `Stop job ${id}?`);
  ask(stop);
};
onOrder(stop, () => ({what: 'Stop of job ' + stopping, outcome: call('job_stop', {id: stopping}).then(() => 'The job is stopped.')}));
task.addEventListener('input', () => dispatchEvent(new Event('acted')));
addEventListener('hashchange', () => task.value = '');

/** @type {View} */
export const jobs = {
  async draw(_, id) {
    const place = location.hash;
    const answer = await (id ? call('job', {id, task: task.value.trim()}) : call('jobs'));
    if (place === location.hash) {
      byId('job-logs').hidden = !id;
      (id ? drawJob : drawList)(answer);
    }
  },
};
