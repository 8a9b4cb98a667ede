/** Entry of the playground: a static page with editor, results and network view. */
import { experimentAt } from '../client/runs/experiment-at.ts';
import { choose } from './choose.ts';
import { createEditor } from './editor.ts';
import { type Examples, readExamples } from './examples.ts';
import { NETWORK_COMMAND, type PlanReply, RUN_COMMAND, startLanguage, uriOf } from './language.ts';
import { createNetworkView } from './network.ts';
import { createResults } from './results.ts';
import { hashOfText, textOfHash } from './shared-text.ts';
import { followTheme } from './theme.ts';

/** Storage key of the text of the last visit. */
const TEXT_KEY = 'syncline.text';
/** File name of texts that come from links. */
const FILE_OF_LINKS = 'playground.syncline';

const part = <T extends HTMLElement>(id: string) => document.getElementById(id) as T;
const page = document.documentElement;
const run = part<HTMLButtonElement>('run');
const status = part('status');
/** Opens the next lesson; only shown after a solved one. */
const next = part('next');
let isRunning = false;

followTheme(part('theme'));
const examples = await readExamples();
const client = startLanguage(examples.files);
const editor = createEditor({
  parent: part('editor'),
  client,
  call(command, [, target]) {
    if (command === RUN_COMMAND && typeof target === 'string') void runExperiment(target);
    else if (command === NETWORK_COMMAND && typeof target === 'number') {
      showView('network');
      network.show(target);
    }
  },
  onRun: () => void runExperiment(),
  onChange() {
    showStatus('');
    next.hidden = true;
    network.follow();
    results.textChanged();
    localStorage.setItem(TEXT_KEY, JSON.stringify({ file: editor.file(), text: editor.text() }));
  },
});
const results = createResults({
  client,
  editor,
  onRunAgain: (name) => void runExperiment(name),
  onRunLive: (name) => void runLive(name),
  onReveal(line) {
    showView('text');
    editor.reveal(line);
  },
  onState(state) {
    isRunning = state === 'running';
    run.textContent = isRunning ? 'Cancel' : 'Run';
  },
  onEnd(claims) {
    const lesson = lessonAt();
    if (lesson < 0) return;
    const nOpen = claims.filter(({ passed }) => !passed).length;
    const isSolved = claims.length > 0 && nOpen === 0;
    next.hidden = !isSolved || lesson + 1 === examples.lessons.length;
    if (isSolved) showStatus(next.hidden ? 'Solved. This was the last lesson.' : 'Solved.');
    else showStatus(`Not yet: ${nOpen} of ${claims.length} claims ${nOpen === 1 ? 'does' : 'do'} not hold.`);
  },
});
const network = createNetworkView(client, editor, () => page.dataset.view === 'network');
part('results').append(results.element);
part('network').append(network.element);

for (const tab of document.querySelectorAll<HTMLButtonElement>('[data-shows]')) {
  tab.addEventListener('click', () => showView(tab.dataset.shows as View));
}
run.addEventListener('click', () => (isRunning ? results.cancel() : void runExperiment()));
part('examples').addEventListener('click', async () => {
  const example = await choose('Open an example', examples.list);
  if (example) await openExample(example.name);
});
part('lessons').addEventListener('click', async () => {
  const lesson = await choose('Open a lesson', examples.lessons);
  if (lesson) await openExample(lesson.name);
});
next.addEventListener('click', () => void openExample(examples.lessons[lessonAt() + 1].name));
part('share').addEventListener('click', share);
window.addEventListener('hashchange', () => void openLink());

if (!(await openLink()) && !openLastText()) await openFirstExample();
page.dataset.ready = 'true';

type View = 'text' | 'results' | 'network';

/** Selects the visible part. A narrow page shows one part; a wide one shows the text and one of the others. */
function showView(view: View): void {
  page.dataset.view = view;
  if (view !== 'text') page.dataset.side = view;
  for (const tab of document.querySelectorAll<HTMLButtonElement>('[data-shows]')) {
    tab.setAttribute('aria-current', String(tab.dataset.shows === view));
  }
  if (view === 'network') network.follow();
}

/** The index of the open lesson, or -1. */
function lessonAt(): number {
  return examples.lessons.findIndex(({ name }) => `${name}.syncline` === editor.file());
}

function showStatus(message: string): void {
  status.textContent = message;
}

function open(file: string, text: string): void {
  editor.open(file, text);
  part('file').textContent = file;
  next.hidden = true;
  results.textChanged();
  showView('text');
}

async function openExample(name: Examples['list'][number]['name']): Promise<void> {
  open(`${name}.syncline`, await examples.textOf(name));
}

/** Only this example runs without a click: a linked or stored text could take arbitrarily long. */
async function openFirstExample(): Promise<void> {
  await openExample(examples.list[0].name);
  const text = editor.text();
  const { planned } = await planOfText();
  if (!planned || editor.text() !== text || page.dataset.ran) return;
  page.dataset.ran = 'true';
  results.run(planned, planned.plan.experiments[0].name);
}

/** Opens the text or the example in the URL. */
async function openLink(): Promise<boolean> {
  const text = await textOfHash(location.hash);
  const example = new URLSearchParams(location.hash.slice(1)).get('example');
  if (text !== undefined) open(FILE_OF_LINKS, text);
  else if (example !== null && [...examples.list, ...examples.lessons].some(({ name }) => name === example))
    await openExample(example);
  else return false;
  return true;
}

function openLastText(): boolean {
  try {
    const { file, text } = JSON.parse(localStorage.getItem(TEXT_KEY) ?? '') as Record<string, unknown>;
    if (typeof file !== 'string' || typeof text !== 'string' || text.trim() === '') return false;
    open(file, text);
    return true;
  } catch {
    return false;
  }
}

async function share(): Promise<void> {
  history.replaceState(null, '', await hashOfText(editor.text()));
  await navigator.clipboard.writeText(location.href).then(
    () => showStatus('Copied a link to this text.'),
    () => showStatus('The address of this page contains the text; copy it from the address bar.'),
  );
}

function planOfText(): Promise<PlanReply> {
  client.sync();
  return client.request<object, PlanReply>('syncline/plan', { uri: uriOf(editor.file()) });
}

async function runLive(name: string): Promise<void> {
  const text = editor.text();
  const { planned } = await planOfText();
  if (planned && editor.text() === text) results.run(planned, name, true);
}

/** Runs the named experiment, otherwise the one at the cursor, otherwise the first. */
async function runExperiment(name?: string): Promise<void> {
  const { planned, nErrors, stopped } = await planOfText();
  if (!planned)
    return showStatus(
      `${nErrors === 1 ? 'There is an error' : `There are ${nErrors} errors`} in the text: nothing was run.`,
    );
  const chosen = name ?? experimentAt(planned, editor.line(), stopped) ?? planned.plan.experiments[0]?.name;
  if (chosen === undefined) return showStatus('This text has no experiment to run.');
  const error = stopped?.find((one) => one.name === chosen)?.error;
  if (error) return showStatus(`The error in line ${error.line} stops ${chosen}: nothing was run.`);
  showStatus('');
  page.dataset.ran = 'true';
  showView('results');
  results.run(planned, chosen);
}
