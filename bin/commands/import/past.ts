// Lists past imports, and undoes one. Both cover every profile unless --profile is given, since importing for the wrong
// person is a common mistake.
import type { PastImportJson } from '../../../lib/api/imports.ts';
import { PeerError } from '../../../lib/errors.ts';
import { Client } from '../../client.ts';
import { confirm } from '../../confirm.ts';
import { dataFolder } from '../../options/data-folder.ts';
import type { ProfileOptions } from '../../options/profile.ts';
import { runHere } from '../../output/advice.ts';
import { filesText, pastImportsText, undoneText } from '../../output/import.ts';
import { printable } from '../../output/text.ts';

/** A shorter ID prefix is refused, because it could be a typo, or be meant as a position in the list. */
const ID_CHARACTERS_MIN = 4;

const pastImports = (client: Client, { profile }: ProfileOptions): Promise<readonly PastImportJson[]> =>
  client.api('GET /api/imports', { query: profile === undefined ? {} : { profile } });

export async function listImports(options: ProfileOptions): Promise<void> {
  const all = await pastImports(await Client.local(dataFolder(options)), options);
  process.stdout.write(`${options.json ? JSON.stringify(all) : pastImportsText(all)}\n`);
}

export async function undoImport(typed: string, options: ProfileOptions & { readonly yes?: boolean }): Promise<void> {
  const client = await Client.local(dataFolder(options));
  const [past, another] = (await pastImports(client, options)).filter(
    ({ id }) => typed.length >= ID_CHARACTERS_MIN && id.startsWith(typed.toLowerCase()),
  );
  const advice = `to see the IDs, ${runHere('import --list')}`;
  if (!past) throw new PeerError('NOT_FOUND', `there is no import with the ID "${printable(typed)}"; ${advice}`);
  if (another) throw new PeerError('BAD_USAGE', `several imports match ${typed}; give the whole ID and --profile`);
  await confirm(`Undo the import of ${filesText(past)} for ${printable(past.profile)}?`, options);
  const undone = await client.api('POST /api/imports/:id/undo', {
    params: { id: past.id },
    query: { profile: past.profile },
  });
  process.stdout.write(`${options.json ? JSON.stringify(undone) : undoneText(undone)}\n`);
}
