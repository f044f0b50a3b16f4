// Decides whether the home page shows the welcome page.
import { computed, effect, signal } from '@preact/signals';
import { ALLOWED_PHONE } from '../../lib/text/http-address.ts';
import { isNewBrowser, session } from '../api/session.ts';
import { status } from '../api/status.ts';
import { store, stored } from '../api/stored.ts';

const STORED = 'welcome';

/** Stored, so that a reload in the middle of the setup returns to it. */
const stage = signal(stored(STORED));

function setStage(next: 'started' | 'done'): void {
  stage.value = next;
  store(STORED, next);
}

// This page was opened with the code of "Allow another device", so the browser that showed it has done the setup.
if (location.hash === ALLOWED_PHONE) setStage('done');

const isEmpty = computed(() => status.value?.catalog.songs === 0 && status.value.catalog.indexingPercent == null);

// Whoever sets up a computer keeps the page until they leave it, although songs appear during the scan.
effect(() => {
  const isNew = isEmpty.value || (session.value?.open && isNewBrowser);
  if (session.value?.machine && isNew && stage.peek() === null) setStage('started');
});

export const isFirstRun = computed(() => isEmpty.value || stage.value === 'started');

export function finishFirstRun(): void {
  setStage('done');
  scrollTo(0, 0);
}
