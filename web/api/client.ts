// Questions to the house, in JSON.
import { common } from '../i18n/common.ts';
import { ask, NoAnswer } from './machines.ts';

/** A refusal, with the code and the sentence of the machine that refused. */
export class Refusal extends Error {
  override readonly name = 'Refusal';
  readonly status: number;
  readonly code: string;

  constructor(status: number, code: string, message: string) {
    super(message);
    this.status = status;
    this.code = code;
  }
}

/** Whether an address leads nowhere: to something that is gone, or that never was. */
export const isGone = (error: Error | undefined): boolean =>
  error instanceof Refusal && (error.code === 'NOT_FOUND' || error.code === 'BAD_USAGE');

/** Sentence that tells somebody about an error. */
export function reasonOf(error: unknown): string {
  if (error instanceof Refusal) return error.message;
  return error instanceof NoAnswer ? common.nobodyAnswered : common.wentWrong;
}

type Values = Readonly<Record<string, string | number | boolean | null | undefined>>;

/** Path with a query, without the values that are absent. */
export function pathOf(path: string, query: Values = {}): string {
  const wanted = Object.entries(query).flatMap(([name, value]) => (value == null ? [] : [[name, String(value)]]));
  return wanted.length === 0 ? path : `${path}?${new URLSearchParams(wanted)}`;
}

interface Said {
  readonly error?: { readonly code: string; readonly message: string };
}

/** Reads why a machine refused. */
export async function refusalOf(answer: Response): Promise<Refusal> {
  const said = (await answer.json().catch(() => undefined)) as Said | undefined;
  return new Refusal(answer.status, said?.error?.code ?? 'INTERNAL', said?.error?.message ?? answer.statusText);
}

async function read<T>(answer: Response): Promise<T> {
  if (!answer.ok) throw await refusalOf(answer);
  return (await answer.json()) as T;
}

export const get = async <T>(path: string, query?: Values, signal?: AbortSignal): Promise<T> =>
  read(await ask(pathOf(path, query), { signal }));

/** Changes something. */
export const post = async <T>(path: string, body: object = {}): Promise<T> =>
  read(
    await ask(path, { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) }),
  );

/** The most songs that one request may name. */
export const SONGS_MAX = 400;

/** Groups of ids that are small enough for one request each. */
export const inGroups = (ids: readonly string[]): string[][] =>
  Array.from({ length: Math.ceil(ids.length / SONGS_MAX) }, (_, i) => ids.slice(i * SONGS_MAX, (i + 1) * SONGS_MAX));

/** Content of a file in base64, which JSON can hold. */
export const base64Of = (file: Blob): Promise<string> =>
  new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(String(reader.result).replace(/^[^,]*,/, ''));
    reader.onerror = () => reject(reader.error ?? new Error('the file cannot be read'));
    reader.readAsDataURL(file);
  });
