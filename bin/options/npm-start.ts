// npm keeps the options of `npm start` for itself unless they follow `--`, and passes their values on like folders.
import type { Command } from 'commander';
import { PeerError } from '../../lib/errors.ts';
import { keepWhole } from '../output/wrap.ts';

/** @throws PeerError BAD_USAGE */
export function checkNpmStart(program: Command, start: Command, env = process.env): void {
  if (env.npm_lifecycle_event !== 'start' || env.npm_package_name !== program.name()) return;
  for (const option of [...program.options, ...start.options]) {
    const value = env[`npm_config_${option.name().replaceAll('-', '_')}`];
    // These names may come from npm's own configuration.
    if (!value || (['cache', 'name'].includes(option.name()) && value !== 'true')) continue;
    throw new PeerError(
      'BAD_USAGE',
      `npm only passes on options that follow --, as in: ${keepWhole(`npm start -- ${option.flags}`)}`,
    );
  }
}
