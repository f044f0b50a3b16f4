// Divides the options of `start` into those that the peer remembers and those that it needs every time. Only the second kind
// belongs in a unit. Otherwise each reboot would undo the changes made in Settings since the service was installed.
import type { StartOptions } from '../options/start.ts';

type Value = string | boolean | readonly string[] | undefined;

const flags = (values: Readonly<Record<string, Value>>): string[] =>
  Object.entries(values).flatMap(([name, value]) => {
    if (typeof value === 'boolean') return [value ? `--${name}` : `--no-${name}`];
    return [value ?? []].flat().map((text) => `--${name}=${text}`);
  });

/** The folders and the network key are remembered too, but aren't passed as flags. */
export const rememberedArguments = (options: StartOptions): string[] =>
  flags({
    name: options.name,
    network: options.network,
    cache: options.cache,
    'tag-encoding': options.tagEncoding,
    speaker: options.speaker,
    'sound-card': options.soundCard,
    'cloud-files': options.cloudFiles,
    reset: options.reset,
  });

export const unitArguments = (options: StartOptions): string[] =>
  flags({
    port: options.port,
    http: options.http,
    group: options.group,
    interface: options.interface,
    join: options.join,
    advertise: options.advertise,
    roles: options.roles,
  });
