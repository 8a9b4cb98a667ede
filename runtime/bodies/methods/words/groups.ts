/** The word that applies a symmetry group to points. */
import type { BoundKind } from '../../../api/descriptor.ts';
import type { Action, GroupDescriptor } from '../../../api/group.ts';
import { isErrorFinding } from '../../../api/issue.ts';
import { EvaluationError } from '../../../base/expr/evaluate.ts';
import { createTensor, reshape, type Shape, type Tensor } from '../tensor.ts';
import { transposed } from './matrices.ts';
import { type Outline, perComponent, type Word } from './word.ts';

type Group = BoundKind<GroupDescriptor>;

function shapeOfOrbit({ descriptor, values }: Group, { rows, columns }: Shape): Shape {
  const [fault] = descriptor.requires(values, rows).filter(isErrorFinding);
  if (fault) throw new EvaluationError(`${fault.message}; \`orbit\` takes a point in each column`);
  return { rows, columns: columns * descriptor.size(values) };
}

const actions = new WeakMap<Group, Map<number, Action>>();

function actionOf(group: Group, dimension: number): Action {
  const known = actions.get(group) ?? new Map<number, Action>();
  const action = known.get(dimension) ?? group.descriptor.action(group.values, dimension);
  actions.set(group, known.set(dimension, action));
  return action;
}

export const ORBIT: Word = {
  name: 'orbit',
  doc: 'The images of points under all elements of a group such as `cyclic(4)`. Points are columns; the images of each point follow one another, starting with the point itself.',
  params: [
    { name: 'group', takes: 'group', doc: 'The symmetry group, such as `cyclic(4)`.' },
    { name: 'points', takes: 'vector', doc: 'A matrix with a point in each column.' },
  ],
  gives: 'vector',
  shape: ([group, points]: [Group?, Outline?]) => group && points && shapeOfOrbit(group, points),
  time: perComponent(20),
  start() {
    const [out, byRow, images] = [createTensor(), createTensor(), createTensor()];
    return (group: Group, points: Tensor) => {
      const { rows, columns } = shapeOfOrbit(group, points);
      const action = actionOf(group, rows);
      const [from, to] = [transposed(points, byRow).data, reshape(images, columns, rows)];
      for (let k = 0; k < columns; k++) {
        action.apply(k % action.size, from, Math.floor(k / action.size) * rows, to, k * rows);
      }
      return transposed(images, out);
    };
  },
  back(by, [group, { rows, columns }]: [Group, Tensor], [, into], result) {
    const action = actionOf(group, rows);
    const [from, one] = [transposed({ ...result, data: by }).data, new Float64Array(rows)];
    // The elements are orthogonal, so their transposes are their inverses.
    for (let k = 0; into && k < result.columns; k++) {
      action.applyInverse(k % action.size, from, k * rows, one, 0);
      for (let i = 0; i < rows; i++) into[i * columns + Math.floor(k / action.size)] += one[i];
    }
  },
};
