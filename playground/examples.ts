/** The bundled examples and lessons, listed in `examples.json` by the build. */

export interface Example {
  /** Without extension. */
  readonly name: string;
  readonly summary: string;
  /** Lessons have none. */
  readonly subject?: string;
}

export interface Examples {
  /** In reading order. */
  readonly list: readonly Example[];
  /** Texts with an exercise: it is solved when all claims hold. */
  readonly lessons: readonly Example[];
  /** Paths of the examples and of the files that they use. */
  readonly files: readonly string[];
  textOf(name: string): Promise<string>;
}

export async function readExamples(): Promise<Examples> {
  const reply = await fetch('examples.json');
  const found = (await reply.json()) as Omit<Examples, 'textOf'>;
  const folderOf = (name: string) => (found.lessons.some((lesson) => lesson.name === name) ? 'lessons' : 'examples');
  return { ...found, textOf: async (name) => (await fetch(`${folderOf(name)}/${name}.syncline`)).text() };
}
