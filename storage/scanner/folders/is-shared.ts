// Applies the scanner's rules to a single folder, which need not exist yet.
import { dirname } from 'node:path';
import { FOLDER_DEPTH_MAX } from '../../../lib/limits.ts';
import { entriesOf } from '../../gate/entries.ts';
import { isSkippedName } from './folder.ts';
import { type IgnoreRules, ignorerOf, readIgnoreFiles, rulesWith } from './ignore-rules.ts';
import { exclusionOf } from './left-out.ts';

/** Whether sharing `root` shares this folder too. Both are real paths. */
export async function isSharedWith(folder: string, { root }: { readonly root: string }): Promise<boolean> {
  const way: string[] = [];
  for (let at = folder; at !== root; at = dirname(at)) {
    if (at === dirname(at) || isSkippedName(at)) return false;
    way.unshift(at);
  }
  if (way.length === 0) return true;
  if (way.length > FOLDER_DEPTH_MAX) return false;
  let rules: IgnoreRules = [];
  for (const at of [root, ...way]) {
    const entries = await entriesOf(at).catch(() => []);
    const names = entries.map(({ name }) => name);
    const own = await readIgnoreFiles(at, names);
    if (at !== root && (exclusionOf(at, entries) || ignorerOf(at, own, rules))) return false;
    rules = rulesWith(own, rules);
  }
  return true;
}
