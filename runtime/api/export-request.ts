/** The request with which the editor asks the language server to export a method to PyTorch. */

export const EXPORT_REQUEST = 'syncline/export';

export interface PythonTemplates {
  /** The modules of the support package, by name. */
  readonly support: Readonly<Record<string, string>>;
  /** The module `train`, and the ones that it imports. */
  readonly script: Readonly<Record<string, string>>;
}

export interface ExportQuestion {
  readonly uri: string;
  readonly experiment: string;
  /** One of the `points` of an earlier answer. */
  readonly point?: number;
  /** The name of the exported file, which lies beside the document and the training script. */
  readonly method: string;
  /** The files of `templates/pytorch`, which a server in a browser cannot read. */
  readonly templates: PythonTemplates;
}

export type ExportAnswer =
  | { readonly problem: string }
  /** The axis values of the points to choose from. */
  | { readonly points: readonly string[] }
  | { readonly python: string; readonly script: string; readonly nWorkers: number; readonly notes: readonly string[] };
