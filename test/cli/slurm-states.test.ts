import assert from 'node:assert/strict';
import { statesOf } from '../../cli/slurm/slurm.ts';
import { inFolder } from './call-cli.ts';
import { BOWL, bowlFrom, RINGS } from './sample-files.ts';
import { withCommands } from './with-commands.ts';

/** Answers of `squeue` for an array job. */
const ANSWERS: readonly (readonly [states: string, expected: Record<string, number> | undefined])[] = [
  ['PENDING RUNNING RUNNING COMPLETED', { PENDING: 1, RUNNING: 2 }],
  // With `PreemptMode=CANCEL`, a preempted task does not run again.
  ['PREEMPTED COMPLETED', undefined],
  ['PREEMPTED PENDING', { PENDING: 1 }],
  ['COMPLETED FAILED CANCELLED TIMEOUT NODE_FAIL OUT_OF_MEMORY DEADLINE BOOT_FAIL', undefined],
];

describe('the state of a Slurm job', () => {
  before(function () {
    if (process.platform === 'win32') this.skip();
  });

  for (const [states, expected] of ANSWERS)
    it(`with tasks ${states}`, () =>
      inFolder({ squeue: `#!/bin/sh\nprintf '%s\\n' ${states}\n` }, async ({ path: folder }) => {
        const found = await withCommands(folder, ['squeue'], () => statesOf('7'));
        assert.deepEqual(found && Object.fromEntries(found), expected);
      }));

  it('with tasks that all ended without results asks for another try', () =>
    inFolder(
      {
        sbatch: '#!/bin/sh\necho 7\n',
        squeue: "#!/bin/sh\nprintf '%s\\n' PREEMPTED PREEMPTED\n",
        scontrol: "#!/bin/sh\necho 'MaxArraySize = 1001'\n",
        'rings.syncline': RINGS,
      },
      async ({ path: folder, call }) => {
        const { code, stderr } = await withCommands(folder, ['sbatch', 'squeue', 'scontrol'], () =>
          call(['submit', 'rings.syncline', '--slurm', '--tasks', '2']),
        );
        assert.equal(code, 75, stderr);
        assert.match(stderr, /\nerror: no task produced results: see their logs in `results\/rings\/slurm`/);
      },
    ));

  it('with finished tasks is submitted again only after an edit of a plugin', () =>
    inFolder(
      {
        sbatch: '#!/bin/sh\necho 7\n',
        squeue: '#!/bin/sh\necho COMPLETED\n',
        scontrol: "#!/bin/sh\necho 'MaxArraySize = 1001'\n",
        'a.syncline': BOWL,
        'one.mjs': bowlFrom('1'),
        'edited.mjs': bowlFrom('10'),
      },
      async ({ path: folder, call }) => {
        const submit = (plugin: string) =>
          withCommands(folder, ['sbatch', 'squeue', 'scontrol'], () =>
            call(['--plugin', plugin, 'submit', 'a.syncline', '--slurm', '--tasks', '1', '--detach']),
          );
        await submit('./one.mjs');
        await call(['--plugin', './one.mjs', 'run', 'a.syncline', '--shard', '0/1', '--out', 'results/a/shards']);
        assert.doesNotMatch((await submit('./one.mjs')).stderr, /submitted 1 task/);
        assert.match((await submit('./edited.mjs')).stderr, /a plugin has changed.*submitted 1 task/s);
      },
    ));
});
