/** Methods without common steps, against a plain replay of the same arrivals and against the built-in kinds. */
import assert from 'node:assert/strict';
import { analyze, fullText } from '../../../language/marks.ts';
import { assertNear, assertSameRun, assertSameWeights, type Trained, trainEach } from './run-file.ts';

const BOWLS = `problem bowls {
  state x = zeros(4)
  let centre    = vector([sin(1 + 3 * worker + j) for j in 0 ..< 4])
  let curvature = vector([1 + 0.5 * cos(worker * j + 2) for j in 0 ..< 4])
  loss = sum(curvature * (x - centre) ^ 2) / 2
}`;

type Vector = readonly number[];
const gradientOf = (worker: number, x: Vector): Vector =>
  x.map((value, j) => (1 + 0.5 * Math.cos(worker * j + 2)) * (value - Math.sin(1 + 3 * worker + j)));
const minus = (x: Vector, factor: number, y: Vector): Vector => x.map((value, j) => value - factor * y[j]);

/** Worker 0 needs 3.7 s for a gradient and the others 1 s, so it never arrives together with them. */
const team = (more: string): string => `workers(4, computeTime: 1 s, stragglers: 1, slowdown: 3.7, ${more})`;
const SLOW = 0;
const secondsOf = (worker: number): number => (worker === SLOW ? 3.7 : 1);

interface Arrival {
  readonly sender: number;
  readonly staleness: number;
  readonly computedAt: Vector;
  readonly step: number;
}

/** An asynchronous server without a network. Each worker computes `period` gradients for a message. */
function replay(steps: number, period: number, update: (x: Vector, arrival: Arrival) => Vector) {
  let x: Vector = [0, 0, 0, 0];
  const workers = [0, 1, 2, 3].map((sender) => ({ sender, done: period * secondsOf(sender), begun: 0, computedAt: x }));
  let wallClock = 0;
  for (let step = 0; step < steps; step++) {
    const next = workers.reduce((first, one) => (one.done < first.done ? one : first));
    x = update(x, { ...next, staleness: step - next.begun, step });
    wallClock = next.done;
    Object.assign(next, { done: next.done + period * secondsOf(next.sender), begun: step + 1, computedAt: x });
  }
  return { x, wallClock };
}

function assertReplayed(found: Trained, { x, wallClock }: { x: Vector; wallClock: number }): void {
  assertSameWeights(found, { ...found, rows: [x] });
  assertNear(found.metrics.wallClock, wallClock, 'wallClock', 1e-9);
}

function afterLocalSteps(worker: number, start: Vector, period: number): Vector {
  let x = start;
  for (let k = 0; k < period; k++) x = minus(x, 0.1, gradientOf(worker, x));
  return x;
}

const train = (declarations: string, workers: string, rules: string[], rest = 'for 30 steps') =>
  trainEach(`${BOWLS}\n${declarations}`, `train bowls with rule across ${workers} ${rest}`, rules);

const issuesOf = async (text: string): Promise<string> => (await analyze(text)).issues.map(fullText).join('\n');

describe('update rules of an asynchronous server', () => {
  const RINGMASTER = 'optimizer ringmaster(limit: count) { if staleness < limit { x = x - 0.1 * gradient } }';
  const ASYNCHRONOUS = team('barrier: asynchronous');

  it('`staleness` lets Ringmaster drop old gradients, also inside of other optimizers', async () => {
    const around = 'optimizer around(inner: optimizer) { x = inner(x, gradient) }';
    const rules = ['ringmaster(4)', 'around(ringmaster(4))', 'clipped(ringmaster(4), maxNorm: 100)'];
    const expected = replay(30, 1, (x, { sender, staleness, computedAt }) =>
      staleness < 4 ? minus(x, 0.1, gradientOf(sender, computedAt)) : x,
    );
    for (const found of await train(`${RINGMASTER}\n${around}`, ASYNCHRONOUS, rules)) assertReplayed(found, expected);
  });

  it('DC-ASGD is the same with `computedAt`, by layer, and with a list indexed by `sender`', async () => {
    const update = (given: string) => `x = x - 0.1 * (gradient + 0.5 * gradient ^ 2 * (x - ${given}))`;
    const declarations = `optimizer direct { ${update('computedAt')} }
      optimizer layered { for each layer { ${update('computedAt')} } }
      optimizer listed {
        state given = [x for k in 0 ..< workers]
        ${update('given[sender]')}
        given[sender] = x
      }`;
    const expected = replay(30, 1, (x, { sender, computedAt }) => {
      const compensated = gradientOf(sender, computedAt).map((g, j) => g + 0.5 * g * g * (x[j] - computedAt[j]));
      return minus(x, 0.1, compensated);
    });
    for (const found of await train(declarations, ASYNCHRONOUS, ['direct', 'layered', 'listed'])) {
      assertReplayed(found, expected);
    }
  });

  it('synchronous gradients are fresh, and delayed ones have the age of their delay', async () => {
    const declarations = `optimizer aged(age: count) {
      state past = [x for k in 0 .. age]
      past[step mod (age + 1)] = x
      let expected = past[(step + 1) mod (age + 1)]
      x = x - 0.1 * gradient
      require step < age or staleness == age "the age"
      require norm(computedAt - expected) < 1e-12 "the point"
    }`;
    for (const [workers, age] of [
      ['workers(4)', 0],
      ['workers(4, delay: fixed(2))', 2],
    ] as const) {
      const [found, plain] = await train(declarations, workers, [`aged(${age})`, 'sgd(0.1)']);
      assertSameWeights(found, plain);
    }
  });

  it('`measure` can read the origin of a gradient, also without changing the run', async () => {
    const watched = `optimizer watched {
      x = x - 0.1 * gradient
      measure age = staleness
      measure moved = norm(x - computedAt) / norm(gradient)
    }`;
    let last = 0;
    replay(30, 1, (x, { staleness }) => {
      last = staleness;
      return x;
    });
    const [found, plain] = await train(watched, ASYNCHRONOUS, ['watched', 'sgd(0.1)']);
    assertSameRun(found, plain);
    assert.equal(found.metrics.age, last);
    const [synchronous] = await train(watched, 'workers(4)', ['watched']);
    assertNear(synchronous.metrics.moved, 0.1, 'the step');
  });

  it('names of the file hide the new words', async () => {
    const declarations = `let sender = 0.05
      fn partner(v: vector) = v
      optimizer old(staleness: real = 2) {
        let computedAt = partner(gradient)
        x = x - sender * staleness * computedAt
      }`;
    const [found, plain] = await train(declarations, ASYNCHRONOUS, ['old', 'sgd(0.1)']);
    assertSameRun(found, plain);
  });

  it('explains where the words do not apply', async () => {
    assert.match(await issuesOf('optimizer o { x = x - gradientAt(x) / (1 + staleness) }'), /arrives at a server/);
    const text =
      'optimizer o { x = x - sender * gradient }\nexperiment e { train quadratic([1]) with o across workers(2) for 2 steps }';
    assert.match(await issuesOf(text), /`sender` is always 0/);
  });
});

describe('local steps under a barrier', () => {
  it('FedBuff: the outer rule sees each change with its staleness and its start', async () => {
    const buffered = `optimizer buffered {
      state buffer = 0
      buffer = buffer + gradient / sqrt(1 + staleness) + 0.01 * sender * (x - computedAt)
      if (step + 1) mod 3 == 0 {
        x      = x - buffer / 3
        buffer = 0
      }
    }`;
    let buffer: Vector = [0, 0, 0, 0];
    const expected = replay(30, 5, (x, { sender, staleness, computedAt, step }) => {
      const change = minus(computedAt, 1, afterLocalSteps(sender, computedAt, 5));
      buffer = minus(minus(buffer, -1 / Math.sqrt(1 + staleness), change), -0.01 * sender, minus(x, 1, computedAt));
      if ((step + 1) % 3 !== 0) return x;
      const next = minus(x, 1 / 3, buffer);
      buffer = [0, 0, 0, 0];
      return next;
    });
    const [found] = await train(buffered, team('barrier: asynchronous'), ['diloco(sgd(0.1), buffered, period: 5)']);
    assertReplayed(found, expected);
  });

  for (const barrier of ['asynchronous', 'boundedStaleness(1)', 'backupWorkers(1)']) {
    it(`with a period of 1 they equal SGD under ${barrier}, in weights, time and bytes`, async () => {
      const workers = `workers(4, computeTime: exponential(1 s), gradient: 100 MB, barrier: ${barrier})`;
      const rest = 'on switched(4, bandwidth: 1 GB/s) using parameterServer for 30 steps';
      const rules = ['sgd(0.1)', 'localSgd(0.1, period: 1)', 'diloco(sgd(0.1), sgd(1), period: 1)'];
      const [plain, ...others] = await train('', workers, rules, rest);
      for (const found of others) assertSameRun(found, plain);
    });
  }

  it('over-selection: a round ends without its slowest worker', async () => {
    let x: Vector = [0, 0, 0, 0];
    for (let round = 0; round < 6; round++) {
      const results = [0, 1, 2, 3].filter((worker) => worker !== SLOW).map((worker) => afterLocalSteps(worker, x, 5));
      x = x.map((_, j) => results.reduce((sum, result) => sum + result[j], 0) / 3);
    }
    const rules = ['localSgd(0.1, period: 5)', 'diloco(sgd(0.1), sgd(1), period: 5)'];
    for (const found of await train('', team('barrier: backupWorkers(1)'), rules)) {
      assertReplayed(found, { x, wallClock: 30 });
      assertNear(found.metrics.computeTime, 30, 'the slow worker computes until the round ends');
    }
  });

  it('`participation` limits how many asynchronous workers train at a time, and each round has a download', async () => {
    const workers = 'workers(8, computeTime: 1 s, gradient: 1 kB, barrier: asynchronous)';
    const rest = 'on switched(8, bandwidth: 1000 GB/s, latency: 0 s) using parameterServer for 40 steps';
    const [{ metrics }] = await train('', workers, ['localSgd(0.1, period: 5, participation: 25%)'], rest);
    assertNear(metrics.wallClock, (40 / 2) * 5, 'wallClock', 1e-6);
    assertNear(metrics.staleness, 39 / 40, 'staleness');
    assert.equal(metrics.bytesSent, (40 + 39) * 1000);
  });

  it('refuses settings that need all workers', async () => {
    const check = (rule: string, barrier: string) =>
      issuesOf(
        `experiment e { train quadratic([1, 2]) with ${rule} across ${team(`barrier: ${barrier}`)} for 8 steps }`,
      );
    assert.match(
      await check('diloco(sgd(0.1), sgd(1), period: 4, delay: 1)', 'asynchronous'),
      /`delay` needs an all-reduce/,
    );
    assert.match(await check('localSgd(0.1, participation: 50%)', 'backupWorkers(2)'), /but only 2 take part/);
    assert.match(await check('localSgd(0.1, participation: 50%)', 'boundedStaleness(2)'), /waits for the slowest/);
  });
});

describe('meetings of two neighbors', () => {
  const RING = 'on torus(4, bandwidth: 1 GB/s, latency: 1 ms) for 60 steps';

  it('AD-PSGD in one line equals the built-in kind, also with an inner optimizer and with failures', async () => {
    const declarations = `optimizer plain { x = (x + partner(x)) / 2 - 0.1 * gradient }
      optimizer heavy {
        x = (x + partner(x)) / 2
        if worker == sender { x = momentum(lr: 0.05)(x, gradient) }
      }`;
    const workers = 'workers(4, computeTime: exponential(1 s), gradient: 100 MB, timeToFailure: 10 s, restart: 3 s)';
    const rules = ['plain', 'adPsgd(0.1)', 'heavy', 'adPsgd(momentum(lr: 0.05))'];
    const [plain, builtIn, heavy, builtInHeavy] = await train(declarations, workers, rules, RING);
    assertSameRun(plain, builtIn);
    assertSameRun(heavy, builtInHeavy);
  });

  it('randomized and continuized gossip equal their built-in kinds', async () => {
    const declarations = `optimizer pairs { x = (x + partner(x)) / 2 }
      optimizer accelerated(connectivity: positive, resistance: positive) {
        state z          = x
        state last: real = 0
        let kept   = exp(-2 * sqrt(connectivity / (2 * resistance)) * (meetingTime - last))
        let middle = (x + z) / 2
        x = middle + kept * (x - middle)
        z = middle + kept * (z - middle)
        let difference = x - partner(x)
        x    = x - difference / 2
        z    = z - difference / sqrt(2 * connectivity * resistance)
        last = meetingTime
      }`;
    const constants = 'connectivity: 0.5, resistance: 3';
    const rules = ['pairs', 'randomizedGossip', `accelerated(${constants})`, `continuizedGossip(${constants})`];
    const line = 'train consensus with rule on torus(4, bandwidth: 1 GB/s, latency: 1 ms) for 12 steps';
    const [pairs, randomized, accelerated, continuized] = await trainEach(declarations, line, rules);
    assertSameRun(pairs, randomized);
    assert.equal(pairs.metrics.flowTime, randomized.metrics.flowTime);
    // The built-in kind also mixes the waiting workers up to the present, so only the last two to meet are equal.
    const equal = accelerated.rows.filter((row, worker) => Math.abs(row[0] - continuized.rows[worker][0]) < 1e-9);
    assert.equal(equal.length, 2);
    assert.equal(accelerated.metrics.wallClock, continuized.metrics.wallClock);
  });

  it('a worker can meet after every few gradients, and compress what it sends', async () => {
    const declarations = `optimizer rarely {
      x = x - 0.1 * gradient
      if (senderStep + 1) mod 5 == 0 { x = (x + partner(halfPrecision()(x))) / 2 }
    }`;
    const [{ metrics }] = await train(declarations, 'workers(4, computeTime: 1 s, gradient: 100 MB)', ['rarely'], RING);
    assert.equal(metrics.bytesSent, 12 * 2 * 50e6);
  });

  it('refuses calls that need all workers', async () => {
    assert.match(await issuesOf('optimizer o { x = partner(x) - average(x) }'), /`average` needs all workers/);
    assert.match(await issuesOf('optimizer o { x = partner(x) - gradient - gradientAt(x) }'), /partner is busy/);
    assert.match(await issuesOf('optimizer o { x = x - meetingTime * gradient }'), /needs a body that calls `partner`/);
  });
});
