/** Links a translated method with the support package: by an import, or with copies of the modules that it needs. */
import type { PythonTemplates } from '../../runtime/api/export-request.ts';
import { SUPPORT_PACKAGE } from '../../runtime/base/files/python-templates.ts';
import { type Import, importBlock, isRelative, type PythonSource, parseSource, section } from './python-source.ts';

export interface LinkedMethod {
  /** The names of the support modules that it needs. */
  readonly modules: readonly string[];
  readonly selfContained: string;
  /** Imports the support package. */
  readonly methodOnly: string;
}

export interface MethodTraits {
  /** Whether it is an update rule that uses nothing but the mean gradient. */
  readonly isSynchronous: boolean;
  /** Whether all its bodies are elementwise rules or schedules. */
  readonly isElementwise: boolean;
}

export interface SupportCode {
  /** The names that translated code can use, which its variables must not hide. */
  readonly publicNames: readonly string[];
  /** All global names, which a translated definition must not replace. */
  readonly names: readonly string[];
  link(code: string, traits: MethodTraits): LinkedMethod;
}

/** What translated code can use besides the support package. */
const LIBRARIES: readonly Import[] = [
  ...['math', 'torch'].map((module) => ({ module, names: [] })),
  { module: 'collections.abc', names: ['Sequence'] },
  { module: 'typing', names: ['Any'] },
  { module: 'torch', names: ['Tensor'] },
];

/** The members of `Worker` that translated code can use. All others need `VectorWorker`. */
const ELEMENTWISE_MEMBERS = ['rank', 'tensor', 'where', 'zeros'];

function optimizerClass(code: string, { isSynchronous, isElementwise }: MethodTraits): string {
  const optimizer = (worker: string): string =>
    ['class Optimizer(MethodOptimizer):', '    setup = staticmethod(setup)', `    workerClass = ${worker}`].join('\n');
  if (!isSynchronous) return optimizer('GeneralWorker');
  const members = code.match(/(?<=\bworker\.)\w+/g) ?? [];
  if (isElementwise && members.every((name) => ELEMENTWISE_MEMBERS.includes(name)))
    return optimizer('SynchronousWorker');
  return `class RuleWorker(SynchronousWorker, VectorWorker):\n    pass\n\n\n${optimizer('RuleWorker')}`;
}

const HEADING = '# Support code: the optimizer, and the built-in functions of Syncline on torch.distributed.';

const boundBy = ({ module, names }: Import): readonly string[] =>
  names.length > 0 ? names : module.split(' as ').slice(-1);

/** Without strings, comments, attributes and the names of keyword arguments. */
const namesIn = (code: string): ReadonlySet<string> =>
  new Set(
    code.replace(/"""(?:[^"\\]|\\.|"(?!""))*"""|"(?:[^"\\\n]|\\.)*"|#.*/g, '').match(/(?<!\.)\b[A-Za-z]\w*\b(?!=)/g),
  );

/** The top-level names, and the built-in exceptions. */
const globalsOf = ({ imports, code }: PythonSource): readonly string[] => [
  ...imports.flatMap(boundBy),
  ...(code.match(/(?<=^def |^class )\w+|^\w+(?= = )|\b[A-Z]\w+(?:Error|Warning)\b/gm) ?? []),
];

export function readSupportCode(files: PythonTemplates['support']): SupportCode {
  const sources = Object.fromEntries(Object.entries(files).map(([name, text]) => [name, parseSource(text)]));
  const exported = sources.__init__.imports;
  const publicNames = ['setup', 'Optimizer', 'RuleWorker', ...[...exported, ...LIBRARIES].flatMap(boundBy)];

  /** Each module follows the ones that it imports. */
  function neededFor(imports: readonly Import[]): string[] {
    const ordered = new Set<string>();
    function visit({ module }: Import): void {
      const name = module.slice(1);
      if (ordered.has(name)) return;
      sources[name].imports.filter((one) => isRelative(one) && !one.isForTypes).forEach(visit);
      ordered.add(name);
    }
    imports.forEach(visit);
    return [...ordered];
  }

  function link(code: string, traits: MethodTraits): LinkedMethod {
    const optimizer = optimizerClass(code, traits);
    const used = namesIn(`${code}\n${optimizer}`);
    const isUsed = (one: Import): boolean => boundBy(one).some((name) => used.has(name));
    const libraries = LIBRARIES.filter(isUsed);
    const modules = neededFor(exported.filter(isUsed));
    const ofModules = modules.flatMap((name) => sources[name].imports.filter((one) => !isRelative(one)));
    const ofPackage = { module: SUPPORT_PACKAGE, names: exported.flatMap(boundBy).filter((name) => used.has(name)) };
    const copies = modules.map((name) => section(`${SUPPORT_PACKAGE}/${name}.py`, sources[name]));
    return {
      modules,
      selfContained: [importBlock([...libraries, ...ofModules]), code, HEADING, ...copies, optimizer].join('\n\n\n'),
      methodOnly: [importBlock([...libraries, ofPackage]), code, optimizer].join('\n\n\n'),
    };
  }

  return { publicNames, names: [...publicNames, ...Object.values(sources).flatMap(globalsOf)], link };
}
