// The problems that this browser's user may see. Restore offers have a card of their own.
import { computed } from '@preact/signals';
import { problemsOf } from '../../lib/problems/problems.ts';
import { isGuest, profiles, session } from '../api/session.ts';
import { status } from '../api/status.ts';

export const problems = computed(() => {
  if (!status.value) return [];
  const all = problemsOf(status.value, { profiles: session.value?.user?.rank === 'owner' ? profiles.value : [] });
  // Urgent problems are about who has access, which guests aren't told.
  return isGuest.value ? all.filter(({ severity }) => severity !== 'urgent') : all;
});
