// Describes a song in DIDL-Lite, the metadata format from which a renderer learns what to play and display.
import type { Media } from '../renderer.ts';
import { formatTime } from './times.ts';
import { escapeXml } from './xml.ts';

/** DLNA limits a tag to 256 bytes in these fields, and strict devices reject the whole song otherwise. */
const TAG_BYTES_MAX = 256;

/** Tells a Sonos that the song comes from the local network and needs no music service account. */
const SONOS_SOURCE =
  '<desc id="cdudn" nameSpace="urn:schemas-rinconnetworks-com:metadata-1-0/">RINCON_AssociatedZPUDN</desc>';

const shorten = (text: string): string =>
  text.slice(0, new TextEncoder().encodeInto(text, new Uint8Array(TAG_BYTES_MAX)).read);

const element = (name: string, text: string): string => (text === '' ? '' : `<${name}>${escapeXml(text)}</${name}>`);

export function didlOf(media: Media, { isSonos }: { readonly isSonos: boolean }): string {
  const duration = media.durationMs > 0 ? ` duration="${formatTime(Math.round(media.durationMs / 1000))}.000"` : '';
  const protocol = `http-get:*:${media.contentType}:${media.dlnaFeatures ?? '*'}`;
  return [
    '<DIDL-Lite xmlns="urn:schemas-upnp-org:metadata-1-0/DIDL-Lite/" xmlns:dc="http://purl.org/dc/elements/1.1/"',
    ' xmlns:upnp="urn:schemas-upnp-org:metadata-1-0/upnp/">',
    '<item id="1" parentID="0" restricted="1">',
    element('dc:title', shorten(media.title) || 'Untitled'),
    // Some devices display the creator and others the artist.
    element('dc:creator', shorten(media.artist)),
    element('upnp:artist', shorten(media.artist)),
    element('upnp:album', shorten(media.album)),
    element('upnp:albumArtURI', media.coverUrl ?? ''),
    element('upnp:class', `object.item.audioItem.${media.isLive ? 'audioBroadcast' : 'musicTrack'}`),
    `<res protocolInfo="${escapeXml(protocol)}"${duration}>${escapeXml(media.url)}</res>`,
    isSonos ? SONOS_SOURCE : '',
    '</item></DIDL-Lite>',
  ].join('');
}
