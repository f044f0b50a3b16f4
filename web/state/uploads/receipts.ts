// The uploads that this browser has started, remembered so that their results can be shown after a reload.
import { computed, signal } from '@preact/signals';
import { localChange } from '../../api/local-change.ts';
import { permanentName } from '../../api/session.ts';
import { store, storedJson } from '../../api/stored.ts';

export interface Receipt {
  readonly id: string;
  readonly name: string;
  readonly profile: string;
}

const STORED = 'uploads';
/** The page polls each of them while its copies are being made. */
const RECEIPTS_MAX = 10;

const read = (): readonly Receipt[] => storedJson(STORED) ?? [];
const all = signal(read());
addEventListener('storage', ({ key }) => key === STORED && (all.value = read()));

/** The listener's own, newest first. */
export const receipts = computed(() => all.value.filter(({ profile }) => profile === permanentName.value));

const without = (id: string | undefined): Receipt[] => all.peek().filter((receipt) => receipt.id !== id);

function save(list: readonly Receipt[]): void {
  all.value = list.slice(0, RECEIPTS_MAX);
  store(STORED, JSON.stringify(all.peek()));
}

export const keepReceipt = (receipt: Receipt): void => save([receipt, ...without(receipt.id)]);
export const dropReceipt = localChange((id: string | undefined): void => save(without(id)));
