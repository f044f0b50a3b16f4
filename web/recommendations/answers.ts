// Answers of peers about what to hear next, as types only.
import { MixesJson } from '../../lib/api/recommendations.ts';

export type {
  ChartsJson as Charts,
  HistoryJson as History,
  MixesJson as Mixes,
  MixJson as MixPage,
  ReasonJson as Reason,
  SuggestionJson as Suggestion,
} from '../../peer/http/suggestion-schemas.ts';

export type Mix = MixesJson['mixes'][number];
