// Says which computer has kept songs from moving into or out of the trash, and why.
import type { TrashOutcomeJson } from '../../../lib/api/trash-outcome.ts';
import { entryFor } from '../../../lib/api/later-values.ts';
import { ExplainedError } from '../../components/error-message.ts';
import { recovery as words } from '../../locales/later-texts.ts';

export function unlessStopped(outcome: TrashOutcomeJson): TrashOutcomeJson {
  const { obstacle } = outcome;
  if (!obstacle) return outcome;
  const textOf = entryFor(words.obstacles, obstacle.reason) ?? words.obstacles.failed;
  throw new ExplainedError(textOf(obstacle.computer));
}
