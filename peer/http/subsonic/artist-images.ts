// The addresses of artists' pictures. Apps open them without adding their login, and hand them to cars and other
// programs. So an address holds neither a name nor a password, but a key that only shows artists' pictures.
import type { ArtistJson } from '../../../lib/api/library.ts';
import { isHttps } from '../auth/proxy.ts';
import type { Call } from './endpoint.ts';
import { artistImageKeyOf, GET_ARTIST_IMAGE } from './login.ts';

/** The address of a picture, up to its id. Its only character that JSON or XML may have to escape is `&`. */
export async function artistImageBase({ peer, who, request }: Call): Promise<string> {
  const password = who.app?.password ?? (await peer.appPasswords())[0] ?? '';
  const host = (request.headers.host ?? '').replace(/[^\w.:[\]-]/g, '');
  const origin = `${isHttps(request) ? 'https' : 'http'}://${host}`;
  return `${origin}/rest/${GET_ARTIST_IMAGE}?key=${artistImageKeyOf(password)}&id=`;
}

/** Undefined for an artist without a picture of their own. */
export const artistImageUrl = (base: string, { picture }: ArtistJson): string | undefined => picture && base + picture;
