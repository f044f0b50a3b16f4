// Reads the system's table of network interfaces. Each reading blocks the process, on Windows for about 3 ms.
import { type NetworkInterfaceInfo, networkInterfaces } from 'node:os';
import { type InterfaceKind, kindOfInterface } from './interface-kind.ts';

export type ReadInterfaces = typeof networkInterfaces;
type InterfaceTable = ReturnType<ReadInterfaces>;

/** Lets code that runs in one go, such as the checks of `everySecond`, share a reading. It is never kept for later, because
 *  trust in a LAN depends on noticing a move at once. A reading that equals the last one returns the same object. */
export function sharedReading(read: ReadInterfaces): ReadInterfaces {
  let table: InterfaceTable = {};
  let tableText = '';
  let isFresh = false;
  const expire = (): void => void (isFresh = false);

  return () => {
    if (isFresh) return table;
    const latest = read();
    const text = JSON.stringify(latest);
    if (text !== tableText) table = latest;
    tableText = text;
    isFresh = true;
    // This costs a fraction of `queueMicrotask`, which Node wraps in an async resource.
    void Promise.resolve().then(expire);
    return table;
  };
}

export const readInterfaces: ReadInterfaces = sharedReading(networkInterfaces);

/** For polls, which nearly always find what they found before. The result reads the table at each call, but only runs
 *  `derive` when that has returned another object. @param derive has to handle a `read` that throws */
export function perTable<T>(derive: (read: ReadInterfaces) => T, read: ReadInterfaces = readInterfaces): () => T {
  let last: { readonly table: InterfaceTable; readonly result: T } | undefined;
  return () => {
    let table: InterfaceTable;
    try {
      table = read();
    } catch {
      return derive(read);
    }
    if (last?.table !== table) last = { table, result: derive(() => table) };
    return last.result;
  };
}

const RANKS: Readonly<Record<InterfaceKind, number>> = { lan: 0, vpn: 1, inside: 2 };

/** Systems list interfaces by age, so a list that is cut in their order could hold nothing but container networks. */
export function lanFirst(table: InterfaceTable): [name: string, entries: NetworkInterfaceInfo[] | undefined][] {
  const rankOf = (name: string): number => RANKS[kindOfInterface({ name })];
  return Object.entries(table).sort(([a], [b]) => rankOf(a) - rankOf(b));
}

/** wg-quick names a tunnel after its configuration file, so it may only be recognisable by having no MAC address.
 *  That says nothing on a system that hides all of them. */
export function tunnelsByMac(table: InterfaceTable): ReadonlySet<string> {
  const names = Object.keys(table);
  const withoutMac = names.filter((name) => !table[name]?.some(({ mac }) => /[1-9a-f]/i.test(mac)));
  return new Set(withoutMac.length < names.length ? withoutMac : []);
}
