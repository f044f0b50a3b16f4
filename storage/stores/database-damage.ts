// Notices that a database is damaged. LevelDB only finds a damaged table when it reads that part, which can happen at
// any time and in any module, so the reads are watched here instead of at each caller.
import { codeOf, messageOf, PeerError } from '../../lib/errors.ts';

/** The message is what was wrong, such as LevelDB's own words. */
export class DatabaseDamage extends Error {}

/** How LevelDB reports a table that was cut short, or that lies on a bad sector. */
const UNREADABLE_TABLE = /\.ldb: (?:Invalid argument|Input\/output error)/;

/** @returns what is wrong with the database, if that is the cause of this error */
export function damageBehind(error: unknown): string | undefined {
  for (let cause = error; cause; cause = (cause as Error).cause) {
    const code = codeOf(cause);
    const message = messageOf(cause);
    if (cause instanceof DatabaseDamage || code === 'LEVEL_CORRUPTION') return message;
    if (code === 'LEVEL_IO_ERROR' && UNREADABLE_TABLE.test(message)) return message;
  }
  return undefined;
}

/** LevelDB doesn't verify checksums when it reads a table, so damage can also show as a row that makes no sense. */
export const invalidRow = (cause: unknown): PeerError =>
  new PeerError('BAD_OPERATION', messageOf(cause), {
    cause: new DatabaseDamage('it holds an invalid record', { cause }),
  });

const listeners = new WeakMap<object, (damage: string) => void>();

/** Tells the database's listener about an error, if damage caused it. */
export function reportIfDamage(database: object, error: unknown): void {
  const damage = damageBehind(error);
  if (damage !== undefined) listeners.get(database)?.(damage);
}

type Methods<Result> = Record<string, (...args: unknown[]) => Result>;

function afterEachCall<Result>(target: object, names: readonly string[], watch: (result: Result) => unknown): void {
  const methods = target as Methods<Result>;
  for (const name of names) {
    const method = methods[name] as Methods<Result>[string];
    methods[name] = (...args) => {
      const result = method.apply(target, args);
      watch(result);
      return result;
    };
  }
}

/** Calls `listener` whenever a read or write fails because of damage. The caller still gets its error. */
export function watchForDamage(database: object, listener: (damage: string) => void): void {
  listeners.set(database, listener);
  const report = (error: unknown): void => reportIfDamage(database, error);
  const watchRead = (read: Promise<unknown>): unknown => read.catch(report);
  // Every read of a Level database and its sections ends in one of these methods, which abstract-level documents.
  afterEachCall(database, ['_get', '_getMany'], watchRead);
  afterEachCall(database, ['_iterator'], (rows: object) => afterEachCall(rows, ['_next', '_nextv'], watchRead));
}
