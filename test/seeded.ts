/** Random streams for generators of test cases. They follow the seed of the property tests, `SYNCLINE_SEED`. */
import { randomInt } from 'node:crypto';
import type { RandomStream } from '../runtime/api/random.ts';
import { createStream } from '../runtime/base/random/random-stream.ts';
import ofRelease from './seed.json' with { type: 'json' };

const given = process.env.SYNCLINE_SEED ?? ofRelease.seed;

export const SEED = given === 'random' ? randomInt(2 ** 31) : Math.abs(Number(given));

export const seededStream = (purpose: string): RandomStream => createStream(SEED, 0, purpose);

export const pick = <const T>(random: RandomStream, items: readonly T[]): T => items[random.integer(items.length)];
