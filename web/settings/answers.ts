// The JSON that peers answer with in the settings. These are types only.
export type { AppPasswordJson as AppPassword, UserJson as User } from '../../peer/http/routes/users.ts';
export type { FileProblem, NetworkJson as Network } from '../../peer/http/schemas.ts';
