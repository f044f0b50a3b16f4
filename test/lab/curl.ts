// HTTP requests from one lab host to another, as a phone or a stranger would send them.
import type { Host } from './lab.ts';
import { PATIENCE_MS } from './patience.ts';

export interface Fetched {
  /** 0 if there was no response. */
  readonly status: number;
  readonly headers: string;
  readonly body: string;
}

export async function curl(from: Host, url: string, ...options: readonly string[]): Promise<Fetched> {
  const { stdout } = await from.exec('curl', [
    '--silent',
    '--include',
    '--globoff',
    '--max-time',
    String(PATIENCE_MS / 1_000),
    ...options,
    url,
  ]);
  const [headers = '', ...body] = stdout.split('\r\n\r\n');
  return { status: Number(headers.split(' ')[1] ?? 0), headers, body: body.join('\r\n\r\n') };
}
