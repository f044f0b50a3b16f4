// Connects a person to a scrobbling service, and shows their connections.
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { type ScrobbleProblem, SERVICE_TITLES, type ServiceName } from '../../../lib/api/scrobbling-names.ts';
import type { ScrobblingJson } from '../../../lib/api/scrobbling.ts';
import { entryFor } from '../../../lib/api/later-values.ts';
import { PeerError } from '../../../lib/errors.ts';
import { Client } from '../../client.ts';
import { dataFolder } from '../../options/data-folder.ts';
import { Passwords } from '../../options/passwords.ts';
import type { ProfileOptions } from '../../options/profile.ts';
import { runHere } from '../../output/advice.ts';
import { plural, printable } from '../../output/text.ts';
import { tellWritten } from '../../output/user-data.ts';
import { profileOf } from '../../resolve/person.ts';

type Options = ProfileOptions & { readonly url?: string; readonly tokenStdin?: boolean };

const APPROVAL_POLL_MS = 3_000;
const PROBLEMS: Readonly<Record<ScrobbleProblem, string>> = {
  offline: "That computer is offline. It catches up when it's back, or you can connect again on this one.",
  unreachable: 'The service is unavailable. Plays will be sent when it is back.',
  rateLimit: "The service's rate limit was reached. Sending continues later.",
  token: 'The token is no longer valid. Connect again to send the waiting plays.',
  account: 'The token is valid, but the service refuses your plays. Check that your email address is verified there.',
  unknownSongs: "The waiting songs aren't in the library, or have no artist.",
  namesake: 'Another person with this name was merged with you. Connect again to send new plays.',
};

async function readSecrets(prompts: readonly string[], { tokenStdin }: Options): Promise<string[]> {
  if (tokenStdin) return (await text(process.stdin)).split('\n');
  if (!process.stdin.isTTY)
    throw new PeerError('BAD_USAGE', "can't prompt for a token without a terminal; use --token-stdin");

  using reader = new Passwords({ fromStdin: false });
  const answers = [] as string[];
  for (const prompt of prompts) answers.push(await reader.secret(`${prompt}: `));
  return answers;
}

export async function connect(service: ServiceName, options: Options): Promise<void> {
  const client = await Client.local(dataFolder(options));
  const profile = await profileOf(client, options, { asksFirst: true });

  const prompts = service === 'lastfm' ? ['API key', 'Shared secret'] : ['User token'];
  const [first, apiSecret] = await readSecrets(prompts, options);
  const secrets = service === 'lastfm' ? { apiKey: first, apiSecret } : { token: first };

  const body = { profile, service, url: options.url, ...secrets };
  const { approveUrl } = await client.api('POST /api/scrobbling/connect', { body });
  if (approveUrl) {
    process.stderr.write(`Waiting for you to allow access at ${approveUrl}\n`);
    while (!(await client.api('POST /api/scrobbling/finish', { body: { profile } })).connected)
      await sleep(APPROVAL_POLL_MS);
  }

  await status(options);
}

function skippedLines({ skipped, skippedPlays = [] }: ScrobblingJson): string[] {
  if (skippedPlays.length === 0) return [];
  const lines = skippedPlays.map(({ title, artist, atMs }) => {
    const when = new Date(atMs).toLocaleString('en-GB', { dateStyle: 'medium', timeStyle: 'short' });
    return `    ${when}  ${[artist, title].filter(Boolean).join(' - ') || 'Unknown song'}`;
  });
  return [`  ${skipped > lines.length ? 'Latest plays' : 'Plays'} that the service didn't accept:`, ...lines];
}

export async function status(options: Options): Promise<void> {
  const client = await Client.any(dataFolder(options));
  const profile = await profileOf(client, options);
  const all = await client.api('GET /api/scrobbling', { query: { profile } });

  const lines = all.flatMap((link) => {
    const { service, user, url, computer, sent, waiting, skipped, problem } = link;
    return [
      `${SERVICE_TITLES[service]}: ${computer.name} sends ${profile}'s plays to ${url}${user && ` as ${user}`}`,
      `  ${plural(sent, 'play')} sent, ${waiting} waiting, ${skipped} skipped`,
      ...(problem ? [`  ${entryFor(PROBLEMS, problem) ?? `Problem: ${problem}`}`] : []),
      ...skippedLines(link),
    ];
  });
  if (all.length === 0) lines.push(`${profile} isn't scrobbling. To start, ${runHere('scrobble connect SERVICE')}`);
  process.stdout.write(`${options.json ? JSON.stringify(all) : lines.map(printable).join('\n')}\n`);
}

export async function disconnect(service: ServiceName | undefined, options: Options): Promise<void> {
  const client = await Client.local(dataFolder(options));
  const body = { profile: await profileOf(client, options, { asksFirst: true }), service };
  const line = 'Disconnected. If another computer was sending, it stops once it has synced.';
  tellWritten(options, await client.api('POST /api/scrobbling/disconnect', { body }), line);
}
