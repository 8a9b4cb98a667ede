/** A language server with a plugin whose calls last until the test releases them. */
import assert from 'node:assert/strict';
import type { CompletionList, Diagnostic, PublishDiagnosticsParams } from 'vscode-languageserver';
import type { PlanAnswer } from '../../language/plan-request.ts';
import type { NetworkAnswer } from '../../runtime/api/network-picture.ts';
import { createGatedProject, type GatedProject, isRunning } from '../runtime/host/plugins/gated-plugin.ts';
import { until } from '../vscode/harness/until.ts';
import { type PlainClient, startServer } from './plain-client.ts';

const RING = 'ring(4, bandwidth: 1 GB/s)';
const sending = (size: string, rest = ''): string =>
  `experiment e { allreduce ${size} * 1 MB on ${RING} using ring ${rest} }`;
const rooted = (root: string): string => `algorithm rooted {
  let root = ${root}
  step { for r in 0 ..< root { reduce 0 from r to root } }
  step { for r in 0 ..< root { copy 0 from root to r } }
}
experiment e { allreduce 1 MB on switched(4, bandwidth: 1 GB/s) using rooted }`;

/** The place, the call that is held, and the text. */
const USES = [
  ['an argument', 'twice2', sending('twice(2)')],
  ['a column', 'twice3', sending('1', 'vary k = [1, 3] let c = if k > 1 then twice(k) else 0')],
  ['an algorithm', 'twice4', rooted('twice(n) - 5')],
  [
    'a topology',
    'twice5',
    'topology t { node g[2] link g[0] <-> g[1] (bandwidth: twice(5) * 1 GB/s) }\nexperiment e { allreduce 1 MB on t using ring }',
  ],
  ['an import', 'twice6', `import { shared } from "./shared.syncline"\n${sending('shared')}`],
  ['a kind', 'shape7', 'experiment e { allreduce 1 MB on hub(n) using ring vary n = [6, 7] }'],
] as const;

describe('slow plugins in the editor', () => {
  let project: GatedProject;
  let server: PlainClient;
  let nFiles = 0;

  before(async () => {
    project = createGatedProject();
    server = startServer(['--stdio']);
    const options = { capabilities: {}, initializationOptions: { trusted: true } };
    await server.request('initialize', { processId: process.pid, rootUri: project.ref.from.slice(0, -1), ...options });
    server.notify('initialized', {});
  });
  after(async () => {
    server.child.kill();
    await server.closed;
    project.remove();
  });

  function open(text: string, name = `${nFiles++}`) {
    const uri = `${project.ref.from}${name}.syncline`;
    server.notify('textDocument/didOpen', { textDocument: { uri, languageId: 'syncline', version: 1, text } });
    /** All diagnostics that were published for the file, up to the one that is awaited. */
    const seen = new Set<Diagnostic>();
    const shows = (isAwaited: (diagnostic: Diagnostic) => boolean) =>
      server.notification('textDocument/publishDiagnostics', (published: PublishDiagnosticsParams) => {
        const own = published.uri.endsWith(`/${name}.syncline`) ? published.diagnostics : [];
        for (const diagnostic of own) seen.add(diagnostic);
        return own.some(isAwaited);
      });
    return {
      uri,
      shows,
      plan: () => server.request('syncline/plan', { uri }) as Promise<PlanAnswer>,
      async expectPending(): Promise<void> {
        await shows(({ code, severity }) => code === 'plugin/pending' || severity === 1);
        assert.deepEqual(
          [...seen].filter(({ severity }) => severity === 1),
          [],
        );
      },
    };
  }

  it('are no error while they load, and a plan waits for them', async () => {
    project.hold('load');
    const file = open('experiment e { allreduce twice(1) * 1 MB on hub(3) using ring }');
    await file.expectPending();
    const plan = file.plan();
    project.release('load');
    assert.equal((await plan).planned?.plan.experiments.length, 1);
  });

  for (const [place, call, text] of USES)
    it(`are no error in ${place}, and only the plan waits`, async () => {
      project.hold(call);
      if (place === 'an import') await open('let shared = twice(6)', 'shared').expectPending();
      const file = open(text);
      await project.called(call);
      await file.expectPending();
      const plan = file.plan();
      const position = { line: 0, character: 0 };
      const offered = await server.request('textDocument/completion', { textDocument: { uri: file.uri }, position });
      assert.ok((offered as CompletionList).items.length > 0);
      project.release(call);
      const { planned, nErrors } = await plan;
      assert.deepEqual([planned?.plan.experiments.length, nErrors, project.callers(call).length], [1, 0, 1]);
    });

  it('do not delay other files, and their result is checked when it arrives', async () => {
    project.hold('twice8');
    const wrong = open(rooted('twice(8) - 14'));
    await project.called('twice8');
    await wrong.expectPending();
    assert.ok((await open(sending('twice(9)')).plan()).planned);
    project.release('twice8');
    await wrong.shows(({ severity }) => severity === 1);
    assert.equal((await wrong.plan()).planned, undefined);
  });

  it('give their network when it is built, also if their process is killed meanwhile', async () => {
    project.hold('build10');
    const { uri, plan } = open('topology t = hub(10)');
    await plan();
    const answer = server.request('syncline/network', { uri, position: { line: 0, character: 14 } });
    await project.called('build10');
    // On Windows, this cannot be told from a crash.
    if (process.platform !== 'win32') process.kill(project.callers('build10')[0], 'SIGKILL');
    project.release('build10');
    assert.ok(((await answer) as NetworkAnswer).picture);
  });

  it('end their call when they are saved', async () => {
    project.hold('twice11');
    const plan = open(sending('twice(11)')).plan();
    await project.called('twice11');
    project.edit('apply(x) {', 'apply(x) { if (x === 11) return 4321;');
    assert.match(JSON.stringify((await plan).planned), /4321/);
    await until('the process has ended', () => !isRunning(project.callers('twice11')[0]));
  });
});
