/** Finds where a call that sends stands in its body, and how early in the backward pass its value can exist. */
import type { MessageOrigin } from '../../api/sending.ts';
import { allIn, type Block, blocksOf, type InstructionOf, type Program, type Variable } from './program.ts';
import { readBy } from './reads.ts';

type Call = InstructionOf<'call'>;

export function originOfMessage(program: Program, call: Call, text: string): MessageOrigin {
  const each = allIn(program.instructions).findLast((one) => one.do === 'each' && allIn(one.body).includes(call));
  return {
    text,
    loop: each?.do === 'each' ? each.part : undefined,
    isInEveryPass: each?.do === 'each' && each.body.includes(call),
    needsWholeGradient: needsWholeGradient(program, call),
  };
}

/** How much of the latest gradient a value needs: nothing, only the same layer, or all layers. */
const [NOTHING, SAME_LAYER, ALL_LAYERS] = [0, 1, 2];

/**
 * A layer of `g / norm(g)` exists only when the backward pass has ended. A layer of `0.9 * m + g` exists as soon as that
 * layer of `g` does, and so does `g / norm(g)` inside `for each layer`.
 */
function needsWholeGradient({ instructions, variables }: Program, call: Call): boolean {
  const needs = new Map<Variable, number>();
  let isNeeded = false;

  /** `guard` is what the conditions around the block need. `isCertain`: an assignment replaces the earlier value. */
  function visit(block: Block, guard: number, isInPart: boolean, isCertain: boolean): void {
    for (const one of block) {
      const read = Math.max(guard, ...readBy(one, variables).map((variable) => needs.get(variable) ?? NOTHING));
      if (one === call) isNeeded = read === ALL_LAYERS;
      if (one.do === 'call' && one.word.computes && one.word.evaluates === 'gradient') {
        needs.clear();
        needs.set(one.target, SAME_LAYER);
      } else if (one.do === 'each') {
        visit(one.body, guard, true, isCertain);
        // A number that leaves the loop has been computed from the layers.
        for (const [variable, need] of needs) if (variable.form === 'plain' && need) needs.set(variable, ALL_LAYERS);
      } else if (one.do === 'if' || one.do === 'for') {
        for (const inner of blocksOf(one)) visit(inner, read, isInPart, isCertain && allIn(inner).includes(call));
      } else if ('target' in one && one.do !== 'once') {
        const need = read === SAME_LAYER && one.target.form === 'plain' && !isInPart ? ALL_LAYERS : read;
        const isShapeOnly = one.do === 'call' && SHAPE_WORDS.includes(one.word.name);
        needs.set(
          one.target,
          Math.max(isShapeOnly ? NOTHING : need, isCertain ? NOTHING : (needs.get(one.target) ?? NOTHING)),
        );
      }
    }
  }
  visit(instructions, NOTHING, false, true);
  return isNeeded;
}

const SHAPE_WORDS: readonly string[] = ['length', 'rowsOf', 'columnsOf'];
