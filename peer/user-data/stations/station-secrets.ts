// Removes whatever may be a key, token or password from a station's addresses, for the backup disk.
import { URL_CHARACTERS_MAX } from '../../../lib/limits.ts';
import { type Station, stationIdOf } from './station.ts';

const MARK = 'REDACTED';
/** A secret can have any name, so only the parameters that usually choose a stream are kept. */
const HARMLESS_PARAMETER =
  /^(?:(?:s?id|bitrate|br|nocache|port)=\d{1,6}|(?:aggregator|channel|codec|format|lang|mount|mp|quality|station|stream|type)=[\w./-]{1,32})$/i;
/** Matches a run of 16 or more letters and digits with a digit in it, any run of 24, or the start of a UUID. */
const RANDOM_TEXT = /(?=[a-z]*\d)[a-z\d]{16}|[a-z\d]{24}|[\da-f]{8}-[\da-f]{4}-/i;
/** A part of a path that announces a secret in the next part, as in `/token/abc`. */
const SECRET_FOLLOWS = /^(?:auth|pass(?:word)?|secret|session|(?:access|api|auth|listen)?[_-]?(?:key|token))$/i;
/** IPTV providers use `/live/USER/PASSWORD/123.ts`. */
const LOGIN_IN_PATH = /^\/live\/[^/]+\/[^/]+(?=\/\d+(?:\.ts|\.m3u8)?$)/;

const looksRandom = (text: string): boolean =>
  RANDOM_TEXT.test(text) || (/\d/.test(text) && (text.match(/[a-z][A-Z]/g) ?? []).length >= 3);

function redactParameter(parameter: string): string {
  if (parameter === '' || (HARMLESS_PARAMETER.test(parameter) && !looksRandom(parameter))) return parameter;
  return (/^[a-z_.-]{1,20}=(?=[^=])/i.exec(parameter)?.[0] ?? '') + MARK;
}

export function redactAddress(address: string): string {
  if (!URL.canParse(address)) return address && `http://invalid/${MARK}`;
  const { origin, pathname, search } = new URL(address);
  const path = pathname
    .replace(LOGIN_IN_PATH, `/live/${MARK}/${MARK}`)
    .split('/')
    .map((part, i, parts) =>
      looksRandom(part) || /[=@]|%3D|%40/i.test(part) || SECRET_FOLLOWS.test(parts[i - 1] ?? '') ? MARK : part,
    );
  const redacted =
    origin + path.join('/') + (search && `?${search.slice(1).split('&').map(redactParameter).join('&')}`);
  return redacted.length <= URL_CHARACTERS_MAX ? redacted : `${origin}/${MARK}`;
}

export const isRedacted = ({ url }: Pick<Station, 'url'>): boolean => url.includes(MARK);

export function redactStation<T extends Pick<Station, 'homePage' | 'id' | 'name' | 'url'>>(station: T): T {
  const url = redactAddress(station.url);
  // An imported station may be named after its address.
  const name = isRedacted({ url }) ? station.name.replace(/([.:][\w\]]+)[/?]\S+/g, '$1') : station.name;
  // The id is a hash of the address, against which a password could be guessed.
  const id = isRedacted({ url }) ? stationIdOf(`${url} ${name}`) : station.id;
  const page = redactAddress(station.homePage);
  return { ...station, id, name, url, homePage: isRedacted({ url: page }) ? new URL('/', page).href : page };
}
