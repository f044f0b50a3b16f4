// Keeps each scrobbling token in a file of its own. The database would keep a deleted token until its next compaction.
import { join } from 'node:path';
import { codeOf, PeerError } from '../../../lib/errors.ts';
import { isId } from '../../../lib/ids.ts';
import { makeFolder, saveFile } from '../../../storage/files/durable.ts';
import { readdir, readFile, rm } from '../../../storage/gate/fs.ts';
import type { Link } from '../../user-data/scrobbling-links.ts';
import type { Credentials, Listen } from './service.ts';

export interface TokenFile extends Credentials {
  readonly link: Link;
  /** Everyone who connects on this computer may use an owner's API key. */
  readonly isByOwner: boolean;
  /** Plays that may have reached the service, by their marks (ids). They are kept as they were sent, because services
   *  only recognise a repeat if its tags are the same. */
  readonly unconfirmed: Readonly<Record<string, Listen>>;
}

export class TokenFiles {
  readonly #folder: string;

  constructor(data: string) {
    this.#folder = join(data, 'scrobbling');
  }

  async readAll(): Promise<TokenFile[]> {
    const files: TokenFile[] = [];
    for (const name of (await readdir(this.#folder).catch(() => [])).filter(isId)) {
      try {
        const file: TokenFile = JSON.parse(await readFile(join(this.#folder, name), 'utf8'));
        if (file.link.tokenId === name && file.unconfirmed && URL.canParse(file.url)) files.push(file);
      } catch {
        // The parser's message would quote the token. The person is asked to connect again.
      }
    }
    return files;
  }

  /** @throws PeerError DISK_FULL, DATA_FOLDER_UNUSABLE */
  async save(file: TokenFile): Promise<void> {
    const path = join(this.#folder, file.link.tokenId);
    try {
      await makeFolder(this.#folder);
      await saveFile(path, JSON.stringify(file));
    } catch (cause) {
      const code = codeOf(cause) === 'ENOSPC' ? 'DISK_FULL' : 'DATA_FOLDER_UNUSABLE';
      throw new PeerError(code, `cannot write to ${this.#folder} (${codeOf(cause)})`, { cause });
    }
  }

  async remove({ link: { tokenId } }: TokenFile): Promise<void> {
    for (const name of [tokenId, `${tokenId}.new`]) await rm(join(this.#folder, name), { force: true });
  }
}
