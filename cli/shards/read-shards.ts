/** Reads the shard files of folders. */
import path from 'node:path';
import { UsageError } from '../../driver/environment.ts';
import { textOf } from '../../driver/load-file.ts';
import type { HeaderRecord, RunRecord, ShardInfo } from '../../runtime/api/run.ts';
import { readText } from '../../runtime/host/files/read-text.ts';
import { readRecords } from '../results/read-results.ts';
import { recordFilesAt } from '../results/record-files.ts';

export interface ShardFile {
  /** The path for messages. */
  readonly name: string;
  readonly header: HeaderRecord & { readonly shard: ShardInfo };
  readonly text: string;
  readonly records: readonly RunRecord[];
}

/** `places` are folders or files. @throws UsageError if they contain no shards. */
export async function readShards(places: readonly string[], cwd: string): Promise<ShardFile[]> {
  const names = places.flatMap((place) => recordFilesAt(place, cwd));
  const shards: ShardFile[] = [];
  for (const name of names) {
    const text = await textOf(name, readText(path.resolve(cwd, name)));
    shards.push(...shardsIn(text, name));
  }
  if (shards.length === 0)
    throw new UsageError(
      `there are no shards in ${places.map((place) => `\`${place}\``).join(', ')}; \`syncline run --shard\` writes them`,
    );
  return shards;
}

/** One per experiment. Whole results are ignored, and so are shards without an end, which were cut off. */
function shardsIn(text: string, name: string): ShardFile[] {
  const records = readRecords(text, name);
  return records.flatMap((header) => {
    if (header.type !== 'header' || !header.shard) return [];
    const own = records.filter(({ experiment }) => experiment === header.experiment);
    if (!own.some(({ type }) => type === 'end')) return [];
    return [{ name, header: { ...header, shard: header.shard }, text, records: own }];
  });
}
