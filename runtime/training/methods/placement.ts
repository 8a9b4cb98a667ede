/** Decides whether the vectors of a run stay on the device of its PyTorch model, or are kept in Node. */
import type { BoundKind, Category } from '../../api/descriptor.ts';
import type { Note } from '../../api/note.ts';
import { descriptionNote, warningNote } from '../../base/notes/note.ts';
import type { TrainedParts } from './check-fit.ts';

export type PlacedParts = Pick<TrainedParts, 'problem' | 'optimizer' | 'workers'>;

export interface Placement {
  readonly isOnDevice: boolean;
  /** The part of the method that keeps a run on the host although its problem asks for the device. */
  readonly hostOnly?: string;
}

export const usesVectors = (category: Category): boolean =>
  ['problem', 'optimizer', 'workers', 'compressor', 'aggregator', 'attack'].includes(category);

export function placementOf(parts: PlacedParts): Placement {
  const { descriptor, values } = parts.problem;
  if (!descriptor.facts(values).device?.isWanted) return { isOnDevice: false };
  const hostOnly = hostOnlyPart(parts);
  return { isOnDevice: hostOnly === undefined, hostOnly };
}

/** Names the first part of a run that only works on the host. */
export const hostOnlyPart = ({ problem, optimizer, workers }: PlacedParts): string | undefined =>
  hostOnlyIn([problem, optimizer, workers]);

function hostOnlyIn(value: unknown): string | undefined {
  if (Array.isArray(value)) return value.map(hostOnlyIn).find(Boolean);
  const { descriptor, values = {} } = (value ?? {}) as Partial<BoundKind>;
  if (!descriptor || !usesVectors(descriptor.category)) return undefined;
  if (!descriptor.onDevice) return `\`${descriptor.name}\``;
  return descriptor.hostOnly?.(values) ?? hostOnlyIn(Object.values(values));
}

/** For the notes of a result. The default path of a model on the CPU has none. */
export function describePlacement(parts: PlacedParts): readonly Note[] {
  const { device } = parts.problem.descriptor.facts(parts.problem.values);
  if (!device || (!device.isWanted && device.name === 'cpu' && parts.problem.values.vectors !== 'host')) return [];
  const { isOnDevice, hostOnly } = placementOf(parts);
  const { name, bytesPerWeight } = device;
  if (isOnDevice)
    return [
      descriptionNote('vectors/device', `vectors: on the device \`${name}\`, in float${8 * bytesPerWeight}`, {
        device: name,
      }),
    ];
  const text = 'vectors: on the host, in float64';
  return [
    hostOnly ? warningNote('vectors/host', `${text}, because of ${hostOnly}`) : descriptionNote('vectors/host', text),
  ];
}
