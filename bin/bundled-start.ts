// Replaces commands/start.ts in the bundled command line, and loads that command's own bundle through the code cache.
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { CodeCache } from './code-cache.ts';
import type * as Command from './commands/start.ts';
import { dataFolder } from './options/data-folder.ts';
import { knownCommands } from './output/wrap.ts';
import { advisedDataFolder } from './program.ts';

export const start: typeof Command.start = (folders, options) => {
  const cache = new CodeCache(join(dataFolder(options), 'code-cache'));
  const command = cache.load(fileURLToPath(new URL('./peer.cjs', import.meta.url))) as typeof Command;
  command.setAdvisedDataFolder(advisedDataFolder);
  command.shareKnownCommands(knownCommands);
  return command.start(folders, options, () => cache.save());
};
