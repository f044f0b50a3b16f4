// Reads a device description: the XML document that gives a UPnP device's name and the URLs of its services.
import { cleanName } from '../renderer-name.ts';
import { badResponse, send, type Target, urlAt } from './http.ts';
import type { Service } from './soap.ts';
import { isUdn } from './ssdp.ts';
import { child, children, descendants, type Element, parseXml, textOf } from './xml.ts';

/** The location at which a renderer was announced. */
export interface Source {
  readonly udn: string;
  /** The URL of its description, already checked with `urlAt`. */
  readonly location: string;
  readonly host: string;
  readonly localHost: string;
}

export interface Description {
  readonly udn: string;
  readonly name: string;
  readonly model?: string;
  readonly host: string;
  readonly localHost: string;
  readonly isSonos: boolean;
  readonly transport: Service;
  readonly rendering?: Service;
  readonly connections?: Service;
  /** Only on a Sonos. */
  readonly groupRendering?: Service;
  /** Only on a Sonos. */
  readonly topology?: Service;
}

function modelOf(device: Element | undefined): string {
  const parts = ['manufacturer', 'modelName', 'modelNumber'].map((tag) => cleanName(textOf(device, tag)));
  return [...new Set(parts)].filter(Boolean).join(' ');
}

export async function readDescription(source: Source, text: string): Promise<Description> {
  const { host, localHost, location } = source;
  const target = { name: host, localHost };
  const root = await parseXml(target, text);
  const base = urlAt(host, { url: textOf(root, 'URLBase') }) ?? location;

  function serviceOf(device: Element | undefined, name: string): Service | undefined {
    const pattern = new RegExp(`^urn:[\\w.-]+:service:${name}:\\d+$`);
    const services = children(child(device, 'serviceList'), 'service');
    const service = services.find((candidate) => pattern.test(textOf(candidate, 'serviceType')));
    const controlUrl = urlAt(host, { url: textOf(service, 'controlURL'), base });
    if (controlUrl === undefined) return undefined;
    const descriptionUrl = urlAt(host, { url: textOf(service, 'SCPDURL'), base });
    return { type: textOf(service, 'serviceType'), controlUrl, descriptionUrl };
  }

  // The renderer may be embedded in another device, and an amplifier may have one for each zone.
  const renderers = descendants(root, 'device').filter((device) => serviceOf(device, 'AVTransport') !== undefined);
  const device = renderers.find((candidate) => textOf(candidate, 'UDN') === source.udn) ?? renderers[0];
  const transport = serviceOf(device, 'AVTransport');
  if (transport === undefined) throw badResponse(target, 'no playback service at its own address');

  const outer = child(root, 'device');
  const isSonos = textOf(outer, 'deviceType').includes(':device:ZonePlayer:');
  const names = [
    isSonos ? textOf(outer, 'roomName') : '',
    textOf(device, 'friendlyName'),
    textOf(outer, 'friendlyName'),
  ];
  const udn = textOf(device, 'UDN');
  return {
    udn: isUdn(udn) ? udn : source.udn,
    name: names.map(cleanName).find((name) => name !== '') ?? host,
    model: modelOf(device) || modelOf(outer) || undefined,
    host,
    localHost,
    isSonos,
    transport,
    rendering: serviceOf(device, 'RenderingControl'),
    connections: serviceOf(device, 'ConnectionManager'),
    groupRendering: serviceOf(device, 'GroupRenderingControl'),
    topology: serviceOf(outer, 'ZoneGroupTopology'),
  };
}

/** With UPnP turned off, a Sonos may withhold its description. It's listed anyway, so that choosing it explains why. */
function lockedSonos({ udn, location, host, localHost }: Source): Description {
  const transport: Service = {
    type: 'urn:schemas-upnp-org:service:AVTransport:1',
    controlUrl: new URL('/MediaRenderer/AVTransport/Control', location).href,
    descriptionUrl: undefined,
  };
  return { udn, name: `Sonos (${host})`, model: 'Sonos', host, localHost, isSonos: true, transport };
}

export async function fetchDescription(source: Source, signal?: AbortSignal): Promise<Description> {
  const target: Target = { name: source.host, localHost: source.localHost, signal };
  const { status, text } = await send(target, source.location);
  // The UDN of a Sonos player begins with RINCON_.
  if (status === 403 && source.udn.startsWith('uuid:RINCON_')) return lockedSonos(source);
  if (status !== 200) throw badResponse(target, `HTTP status ${status}`);
  return readDescription(source, text);
}
