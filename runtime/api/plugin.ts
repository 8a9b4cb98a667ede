/** A plugin: a module with kinds and functions, and the version of the interface that it was written for. */

import type { AnyDescriptor } from './descriptor.ts';
import type { FunctionDescriptor } from './function.ts';

/** Increases with incompatible changes only, not with new optional fields. */
export const PLUGIN_API_VERSION = 1;

/** Configuration file that names the plugins for a folder and its subfolders. */
export const CONFIG_NAME = 'syncline.config.json';

/** Default export of the module of a plugin. */
export interface Plugin {
  readonly apiVersion: typeof PLUGIN_API_VERSION;
  readonly kinds: readonly AnyDescriptor[];
  readonly functions?: readonly FunctionDescriptor[];
}

/** Where a plugin is loaded from, as JSON. */
export interface PluginRef {
  /** Relative path or package name: `./plugins/moebius.ts`, `syncline-plugin-photonic`. */
  readonly module: string;
  /** URL of the folder from which `module` is resolved, with a slash at its end. */
  readonly from: string;
  /** The time limit, if the configuration of the file that uses the plugin sets one. */
  readonly timeoutSeconds?: number;
}
