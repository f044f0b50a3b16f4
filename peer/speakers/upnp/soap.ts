// Calls an action of a UPnP service, and turns each kind of failure into a message for the listener.
import { PeerError } from '../../../lib/errors.ts';
import { RENDERER_COMMAND_TIMEOUT_MS, RENDERER_TIMEOUT_MS, RENDERER_VOLUME_TIMEOUT_MS } from '../../../lib/limits.ts';
import { type Problem, RendererError } from '../problem.ts';
import { badResponse, type HttpResponse, send, type Target } from './http.ts';
import { descendants, type Element, escapeXml, parseXml, textOf } from './xml.ts';

export interface Service {
  /** Includes the version, as in urn:schemas-upnp-org:service:AVTransport:2. */
  readonly type: string;
  readonly controlUrl: string;
  readonly descriptionUrl: string | undefined;
}

export interface SoapTarget extends Target {
  readonly isSonos: boolean;
}

/** UPnP requires arguments in the order in which its specification lists them. */
export type Arguments = Readonly<Record<string, string | number>>;

/** Returns an output argument by name; empty if the device left it out. */
export type Results = (name: string) => string;

/** Explanations for the listener, by UPnP error code. */
const REASONS: Readonly<Record<string, string>> = {
  401: "it doesn't support that",
  602: "it doesn't support that",
  701: "it can't do that right now",
  704: "it can't play this format",
  705: 'its controls are locked',
  710: "it can't seek",
  711: "it can't seek to that position",
  714: "it can't play this format",
  715: "it's busy",
  716: "it couldn't load the song from your computer",
};

const PROBLEMS: Readonly<Record<string, Problem['code']>> = {
  701: 'busy',
  704: 'format',
  705: 'busy',
  714: 'format',
  715: 'busy',
};

/** Devices often return other apps' metadata unescaped or cut short. Nothing here reads it, so it isn't parsed. */
const METADATA = /<((?:Track|CurrentURI|NextURI)MetaData)>[^]*?(?:<\/\1>|$)/g;

function envelope(service: Service, action: string, args: Arguments): string {
  const values = Object.entries(args).map(([name, value]) => `<${name}>${escapeXml(String(value))}</${name}>`);
  return (
    '<?xml version="1.0" encoding="utf-8"?>' +
    '<s:Envelope xmlns:s="http://schemas.xmlsoap.org/soap/envelope/"' +
    ' s:encodingStyle="http://schemas.xmlsoap.org/soap/encoding/">' +
    `<s:Body><u:${action} xmlns:u="${service.type}">${values.join('')}</u:${action}></s:Body></s:Envelope>`
  );
}

function forbidden({ name, isSonos }: SoapTarget): PeerError {
  const advice = isSonos
    ? 'In the Sonos app, turn on UPnP under Account > Privacy and Security.'
    : 'Allow your computers in its network or DLNA settings.';
  const why = `${name} doesn't allow remote control. ${advice}`;
  return new RendererError('FORBIDDEN', { why, code: isSonos ? 'sonosUpnpOff' : 'forbidden' });
}

function refused(target: SoapTarget, action: string, fault: Element): PeerError {
  const code = /^\d{1,4}$/.exec(textOf(descendants(fault, 'UPnPError')[0], 'errorCode'))?.[0];
  // UPnP error 606 is "Action not authorized".
  if (code === '606') return forbidden(target);
  const reason = REASONS[code ?? ''];
  const details = code === undefined ? action : `${action}, UPnP error ${code}`;
  const why = `${target.name} refused a command${reason ? `: ${reason}` : ''} (${details}).`;
  return new RendererError('UNSUPPORTED', { why, code: PROBLEMS[code ?? ''] });
}

export async function readResults(target: SoapTarget, action: string, response: HttpResponse): Promise<Results> {
  const { status, text } = response;
  if (status === 401 || status === 403) throw forbidden(target);
  if (status !== 200 && !text.includes('Fault')) throw badResponse(target, `HTTP status ${status}`);

  const root = await parseXml(target, text.replace(METADATA, ''));
  const [fault] = descendants(root, 'Fault');
  if (fault !== undefined) throw refused(target, action, fault);

  const [results] = descendants(root, `${action}Response`);
  if (results === undefined) throw badResponse(target, `no result for ${action}`);
  return (name) => textOf(results, name);
}

function timeoutMsOf(action: string): number {
  if (action.startsWith('Get')) return RENDERER_TIMEOUT_MS;
  return /(Volume|Mute)$/.test(action) ? RENDERER_VOLUME_TIMEOUT_MS : RENDERER_COMMAND_TIMEOUT_MS;
}

export async function call(target: SoapTarget, service: Service, action: string, args: Arguments): Promise<Results> {
  const response = await send(target, service.controlUrl, {
    headers: { 'Content-Type': 'text/xml; charset="utf-8"', SOAPACTION: `"${service.type}#${action}"` },
    body: envelope(service, action, args),
    timeoutMs: timeoutMsOf(action),
  });
  return readResults(target, action, response);
}

/** For `catch`: turns a refusal into undefined, so that the caller can do without an optional action. */
export function ignoreRefusal(error: unknown): undefined {
  if (error instanceof PeerError && error.code === 'UNSUPPORTED') return undefined;
  throw error;
}
