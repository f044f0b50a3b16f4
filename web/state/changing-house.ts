// Whether a dialog is changing the house. Joining one, or making it private, only logs in as its last step, and the
// page shouldn't warn about the state in between.
import { signal } from '@preact/signals';

export const isChangingHouse = signal(false);
